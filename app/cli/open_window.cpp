// Becomes halab-window, which stands beside this program.
//
// The window is a program of its own because the libraries it needs (Widgets, Charts and the forty that come with
// them) would make every node that runs on its own start twice as slowly and take twice the memory.

#include "cli/commands.h"
#include "common/data_folder.h"
#include "common/terminal.h"

#include <cerrno>
#include <cstring>
#include <unistd.h>

namespace halab::app {

int openWindow(const Arguments& arguments)
{
    auto program = programFolder() + "/halab-window";
    std::vector<char*> words{program.data()};
    auto copies = arguments;
    for (auto& word : copies)
        words.push_back(word.data());
    words.push_back(nullptr);
    ::execv(program.c_str(), words.data());
    terminal::error("halab", "cannot open the window: " + program + ": " + std::strerror(errno));
    return 1;
}

} // namespace halab::app
