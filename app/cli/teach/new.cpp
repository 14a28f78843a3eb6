// halab new NAME|FOLDER: writes a small working lab as a starting point.

#include "base/flags.h"
#include "base/shell_quote.h"
#include "cli/commands.h"
#include "common/command_line.h"
#include "common/labs/new_lab.h"
#include "common/terminal.h"

#include <QDir>

namespace halab::app {

int newLab(const Arguments& arguments)
{
    std::vector<std::string> names;
    Flags flags("halab new",
        "Writes a small lab that works, for you to change: an app, a Prometheus, two Alertmanagers, an action and a "
        "question. It never overwrites files. Exit code: 0 written, 1 not written, 2 wrong use.");
    flags.arguments("NAME", names,
        "The name of the lab, such as first-steps. It is written to your folder of own labs, and appears on the start "
        "page. To write it somewhere else, give a path with a slash: ./first-steps.");
    if (const auto code = parseOrPrintUsage("halab new", flags, arguments))
        return *code;
    if (names.size() != 1)
        return reportCommandError("halab new", "give one name or folder, such as: halab new first-steps");
    const auto& name = names.front();
    const bool isPath = name == "." || name.contains('/');
    const auto folder = isPath ? Result<std::string>(QDir(QString::fromStdString(name)).absolutePath().toStdString())
                               : folderForNewLab(name);
    if (!folder)
        return reportCommandError("halab new", folder.error().toString());
    if (const auto written = writeNewLab(*folder); !written)
        return reportCommandError("halab new", "the lab was not written: " + written.error().toString(), 1);
    const auto quotedName = quotedForShell(name);
    terminal::line("Wrote a new lab to " + *folder);
    terminal::line("Edit its lab.yaml, then:");
    terminal::line("  halab lint " + quotedName + "     finds mistakes");
    terminal::line("  halab grade " + quotedName + "    checks that its solution works");
    terminal::line(isPath ? "  halab " + quotedName + "          opens it in the window"
                          : "It is on the start page of halab, under “Your own labs”.");
    return 0;
}

} // namespace halab::app
