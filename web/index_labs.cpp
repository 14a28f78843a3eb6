// A step of the web build, run by Node.js. It writes the index of the built-in labs (lab/loading/course_index.h).
//
//     node index_labs.js LABS_FOLDER LANGUAGE OUTPUT_FILE

#include "base/i18n.h"
#include "host/world.h"
#include "lab/loading/course_index.h"
#include "lint/lab_linter.h"

#include <fstream>
#include <iostream>

int main(int argc, char** argv)
{
    halab::lint::passLinterToLabs();
    if (argc != 4) {
        std::cerr << "usage: index_labs LABS_FOLDER LANGUAGE OUTPUT_FILE\n";
        return 2;
    }
    halab::I18n::setLanguage(argv[2], nullptr);
    const auto machine = halab::makeMachineHost();
    const auto exercises = halab::lab::listLabs(machine->host().disk(), argv[1]);
    std::ofstream file(argv[3]);
    file << halab::lab::formatCourseIndex(exercises) << std::flush;
    if (exercises.empty() || !file) {
        std::cerr << "index_labs: found no lab in " << argv[1] << ", or cannot write " << argv[3] << "\n";
        return 1;
    }
}
