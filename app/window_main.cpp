// `halab-window`: the window. People start it as `halab`, which becomes this program when it is asked for a window, or
// for a report, slides or a PNG, which only this one can draw.

#include "common/terminal.h"
#include "gui/learn/report/write_reports.h"
#include "gui/teach/present/save_slides.h"
#include "gui/views/topology/topology_export.h"
#include "gui/shell/run_window.h"
#include "lint/lab_linter.h"

int main(int argc, char** argv)
{
    halab::lint::passLinterToLabs();
    const halab::app::Arguments arguments(argv + 1, argv + argc);
    const auto name = arguments.empty() ? std::string() : arguments.front();
    const auto command = name == "draw" ? halab::app::runDrawCommandWithFonts
        : name == "report"              ? halab::app::writeReports
        : name == "slides"              ? halab::app::writeSlides
                                        : nullptr;
    if (!command)
        return halab::app::runWindow(arguments);
    halab::app::terminal::initialize();
    return halab::app::terminal::finish(command({arguments.begin() + 1, arguments.end()}));
}
