// halab draw PATH --output=FILE: draws the topology of a lab or a deployment, for a runbook or a slide.

#include "cli/operate/draw.h"

#include "base/flags.h"
#include "base/shell_quote.h"
#include "cli/lab_play.h"
#include "cluster/design/mocks.h"
#include "cluster/picture/svg.h"
#include "common/command_line.h"
#include "common/data_folder.h"
#include "common/lab_names.h"
#include "common/language.h"
#include "common/open_cluster.h"
#include "common/output/output_file.h"
#include "common/terminal.h"
#include "convert/design_deployment.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <cstdlib>

namespace halab::app {

namespace {

constexpr char drawDescription[] =
    "Draws a lab, a saved cluster or your own deployment as SVG or PNG: its nodes, machines and zones, and the links "
    "that its files name. No display is needed. Exit code: 0 success, 1 the image lacks a file that cannot be "
    "parsed, 2 the image could not be written.";

int reportDrawError(const std::string& message) { return reportCommandError("halab draw", message, exitUnknown); }

struct DrawnLab {
    lab::Exercise exercise;
    bool lacksBrokenFile = false;
};

Result<DrawnLab> loadLabOrDeployment(const std::vector<std::string>& paths, const DeploymentFileOptions& fileOptions)
{
    if (const auto folder = paths.size() == 1 ? findLab(paths.front()) : fail(ErrorKind::NotFound, {});
        folder || (paths.size() == 1 && !isReadablePath(paths.front()))) {
        HALAB_TRY(folder);
        auto exercise = lab::loadExercise(makeMachineHost()->host().disk(), *folder);
        HALAB_TRY(exercise);
        if (exercise->isCluster())
            exercise->nodes = lab::withMocks(std::move(exercise->nodes), exercise->site);
        return DrawnLab{.exercise = std::move(*exercise)};
    }
    const auto cluster = readAsCluster(paths, fileOptions);
    HALAB_TRY(cluster);
    auto exercise = convert::loadLabFromFiles(cluster->files);
    HALAB_TRY(exercise);
    for (const convert::ClusterNote& note : cluster->notes)
        if (note.kind == convert::ClusterNote::Kind::OtherDeployment)
            terminal::errorPage(note.text + "\n");
        else if (note.kind == convert::ClusterNote::Kind::Broken)
            terminal::error("halab draw", note.text);
    return DrawnLab{.exercise = std::move(*exercise), .lacksBrokenFile = cluster->lacksBrokenFile};
}

} // namespace

int drawDiagram(const Arguments& arguments, const PngRenderer& renderPng)
{
    std::vector<std::string> paths;
    std::string outputPath, title, theme = "light", language = "en";
    Flags flags("halab draw", drawDescription);
    flags.string("output", outputPath, "The file to write. Its name must end with .svg or .png. Alias: --to.");
    flags.string("title", title, "A heading above the image.");
    flags.choice("theme", theme, {"light", "dark"}, "The colours.");
    flags.choice("language", language, languageCodes(), "Language of the words in the image.");
    DeploymentFileOptions fileOptions;
    fileOptions.registerFlags(flags);
    flags.arguments("PATH", paths,
        "The name of a lab, its folder or its lab.yaml. Or files and folders that describe your own cluster.");
    addLabCompletions(flags, paths, arguments);
    if (const auto code = parseOrPrintUsage("halab draw", flags, arguments, {{"--to", "--output"}}))
        return *code;
    const auto endsWith = [&](const char* suffix) {
        return QString::fromStdString(outputPath).endsWith(QLatin1String(suffix), Qt::CaseInsensitive);
    };
    if (paths.empty())
        return reportDrawError("name a PATH, try --help");
    if (!endsWith(".svg") && !endsWith(".png"))
        return reportDrawError("--output must name a file that ends with .svg or .png");
    const auto outputKind = endsWith(".png") ? OutputKind::Png : OutputKind::Svg;
    if (const auto status = checkOutputFile(outputPath, outputKind); !status)
        return reportDrawError(status.error().toString());
    if (endsWith(".png") && !renderPng) {
        ::setenv("QT_QPA_PLATFORM", "offscreen", 1);
        auto windowArguments = arguments;
        windowArguments.insert(windowArguments.begin(), "draw");
        openWindow(windowArguments); // Returns only on failure, after printing the error.
        return exitUnknown;
    }
    if (language != "en")
        applyLanguage(resolveLanguage(QString::fromStdString(language)));
    fileOptions.command = "halab draw --output=" + quotedForShell(outputPath);
    const auto drawn = loadLabOrDeployment(paths, fileOptions);
    if (!drawn)
        return reportDrawError(drawn.error().toString());
    const auto sheet = lab::picture::buildDiagramSheet(lab::staticSnapshotOf(drawn->exercise), title);
    const auto bytes =
        endsWith(".png") ? renderPng(sheet, theme == "dark") : lab::picture::renderSvg(sheet, theme == "dark");
    if (!bytes)
        return reportDrawError(bytes.error().toString());
    if (const auto status = writeOutputFile(outputPath, outputKind, *bytes); !status)
        return reportDrawError(status.error().toString());
    terminal::verbatimLine(outputPath);
    return drawn->lacksBrokenFile ? exitFail : exitPass;
}

} // namespace halab::app
