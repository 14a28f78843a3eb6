#include "common/deployment_files.h"

#include "base/shell_quote.h"
#include "base/text.h"
#include "common/render_tools.h"
#include "deploy/sources/rendering.h"
#include "host/standard_input.h"

#include <QFileInfo>

#include <algorithm>
#include <map>
#include <memory>
#include <utility>

namespace halab::app {

void DeploymentFileOptions::registerRenderFlag(Flags& flags)
{
    flags.boolean("render", rendersWithTools,
        "Run the installed helm, kustomize or docker compose config, and read their output. They may download charts "
        "and bases. Without this flag, no tool is run.");
}

void DeploymentFileOptions::registerFlags(Flags& flags)
{
    registerRenderFlag(flags);
    registerDeploymentFlag(flags);
}

void DeploymentFileOptions::registerDeploymentFlag(Flags& flags)
{
    flags.string("deployment", deploymentName,
        "If the files hold several deployments: the main file of the one to take. Default: the most complete one.");
}

Result<deploy::DeploymentInput> readDeploymentFiles(
    const Disk& disk, const std::vector<std::string>& paths, const DeploymentFileOptions& options)
{
    auto files = deploy::collectFiles(disk, paths);
    HALAB_TRY(files);
    if (const auto piped = files->texts.find(standardInputName); piped != files->texts.end()) {
        if (trimSpace(piped->second).empty())
            return fail(ErrorKind::InvalidInput,
                "standard input is empty\nTry: kustomize build FOLDER | " + options.command + " -");
        piped->second = withRelativeComposePaths(piped->second, {});
    }
    deploy::addReferencedFiles(disk, std::nullopt, *files);
    files->options = {.deploymentName = options.deploymentName,
        .command = options.command,
        .arguments = joined(paths, " ", quotedForShell)};
    const std::string withoutRendering = options.command + " " + files->options.arguments;
    // Trying a repair reads the files again, which should not run the tools again.
    const auto outputs = std::make_shared<std::map<std::string, Result<std::string>>>();
    if (options.rendersWithTools) {
        files->options.arguments += " --render";
        files->options.render = [outputs](const deploy::RenderCommand& command) {
            const auto [entry, isNew] =
                outputs->try_emplace(joined(command.arguments, "\n") + "\n" + command.standardInput);
            if (isNew)
                entry->second = runRenderTool(command);
            return entry->second;
        };
    }
    auto input = deploy::readDeployment(std::move(*files));
    if (!outputs->empty() && std::ranges::none_of(*outputs, [](const auto& entry) { return entry.second.has_value(); }))
        return fail(ErrorKind::Io, joined(input.errors, "\n", &Error::toString) + "\nTry: " + withoutRendering);
    return input;
}

bool isReadablePath(const std::string& path) { return path == "-" || QFileInfo::exists(QString::fromStdString(path)); }

} // namespace halab::app
