// halab draw PATH --to=FILE: draws the topology of a lab or a deployment, for a runbook or a slide.

#include "cli/draw.h"

#include "base/flags.h"
#include "cli/lab_play.h"
#include "cluster/picture/svg.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/language.h"
#include "common/open_cluster.h"
#include "common/report_file.h"
#include "common/terminal.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QFileInfo>

#include <cstdlib>

namespace halab::app {

namespace draw_detail {

constexpr char about[] =
    "Draws a lab, a saved cluster or your own deployment as SVG or PNG: its nodes, machines and zones, and the links "
    "that its files name. No display is needed. Exit code: 0 success, 2 the picture could not be written.";

int complain(const std::string& message)
{
    terminal::error("halab draw", message);
    return exitUnknown;
}

Result<lab::Exercise> open(const std::vector<std::string>& paths)
{
    auto folder = paths.size() == 1 ? findLab(paths.front()) : fail(ErrorKind::NotFound, {});
    if (!folder && (paths.size() > 1 || QFileInfo::exists(QString::fromStdString(paths.front()))))
        folder = openAsCluster(paths);
    HALAB_TRY(folder);
    return lab::loadExercise(makeMachineHost()->host().disk(), *folder);
}

} // namespace draw_detail

int drawPicture(const Arguments& arguments, const PaintPng& png)
{
    using draw_detail::complain;
    std::vector<std::string> paths;
    std::string to, title, theme = "light", language = "en";
    Flags flags("halab draw", draw_detail::about);
    flags.string("to", to, "The file to write. Its name must end with .svg or .png.");
    flags.string("title", title, "A heading above the picture.");
    flags.choice("theme", theme, {"light", "dark"}, "The colours.");
    flags.choice("language", language, languageCodes(), "Language of the words in the picture.");
    flags.arguments("PATH", paths,
        "The name of a lab, its folder or its lab.yaml. Or files and folders that describe your own cluster.");
    offerLabs(flags, paths);
    if (const auto status = flags.parse(arguments); !status)
        return complain(status.error().toString() + ", try --help");
    if (flags.helpWanted()) {
        terminal::page(flags.help());
        return exitPass;
    }
    const auto endsWith = [&](const char* ending) {
        return QString::fromStdString(to).endsWith(QLatin1String(ending), Qt::CaseInsensitive);
    };
    if (paths.empty())
        return complain("name a PATH, try --help");
    if (!endsWith(".svg") && !endsWith(".png"))
        return complain("--to must name a file that ends with .svg or .png");
    if (const auto status = checkReportFile(to); !status)
        return complain(status.error().toString());
    if (endsWith(".png") && !png) {
        ::setenv("QT_QPA_PLATFORM", "offscreen", 1);
        auto words = arguments;
        words.insert(words.begin(), "draw");
        openWindow(words); // Returns only on failure, after printing the error.
        return exitUnknown;
    }
    if (language != "en")
        speak(languageFor(QString::fromStdString(language)));
    const auto exercise = draw_detail::open(paths);
    if (!exercise)
        return complain(exercise.error().toString());
    const auto sheet = lab::picture::sheetOf(lab::stillSnapshot(*exercise), title);
    const auto bytes = endsWith(".png") ? png(sheet, theme == "dark") : lab::picture::svgOf(sheet, theme == "dark");
    if (!bytes)
        return complain(bytes.error().toString());
    if (const auto status = writeReportFile(to, *bytes); !status)
        return complain(status.error().toString());
    terminal::line(to);
    return exitPass;
}

} // namespace halab::app
