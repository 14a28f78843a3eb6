// `halab-window`: the window. People start it as `halab`, which becomes this program when it is asked for a window, or
// for a report or a PNG, which only this one can draw.

#include "common/terminal.h"
#include "gui/learn/report/write_reports.h"
#include "gui/views/topology/topology_export.h"
#include "gui/shell/run_window.h"

int main(int argc, char** argv)
{
    const halab::app::Arguments arguments(argv + 1, argv + argc);
    if (arguments.empty() || (arguments.front() != "report" && arguments.front() != "draw"))
        return halab::app::runWindow(arguments);
    halab::app::terminal::initialize();
    const auto command = arguments.front() == "draw" ? halab::app::runDrawCommandWithFonts : halab::app::writeReports;
    return halab::app::terminal::finish(command({arguments.begin() + 1, arguments.end()}));
}
