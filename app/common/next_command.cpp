#include "common/next_command.h"

#include "base/letters.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "common/deployment_files.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/scraps.h"
#include "explain/logs/file_names.h"
#include "explain/logs/files.h"
#include "host/standard_input.h"
#include "host/world.h"
#include "pairing/pair.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <map>

namespace halab::app {

namespace {

bool hasTopLevelKey(const std::string& text, const std::string& key)
{
    return text.starts_with(key + ":") || text.contains("\n" + key + ":");
}

/// Returns the command that takes such a file by itself, or nullptr. `text` is empty if it was not read.
const char* commandForFile(const std::string& name, const std::string& text)
{
    if (name.ends_with(".halab"))
        return "halab replay";
    if (hasTopLevelKey(text, "tests") && hasTopLevelKey(text, "config_file"))
        return "halab test notifications";
    if (hasTopLevelKey(text, "tests") && hasTopLevelKey(text, "rule_files"))
        return "halab test rules";
    const bool isLog = text.empty() ? explain::isNamedLikeALog(name) : explain::looksLikeServerLog(text);
    return isLog ? "halab explain" : nullptr;
}

std::string formatCommandForFiles(const std::map<std::string, std::string>& files, std::string_view refusingCommand)
{
    constexpr std::size_t inspectedFilesMax = 50, namedFilesMax = 6;
    std::string command;
    std::vector<std::string> names;
    for (const auto& [name, text] : files) {
        const char* found = files.size() > inspectedFilesMax ? nullptr : commandForFile(name, text);
        if (found == nullptr || found == refusingCommand ||
            (!command.empty() && (command != found || name.ends_with(".halab"))))
            continue;
        command = found;
        if (names.size() < namedFilesMax)
            names.push_back(name == standardInputName ? "-" : quotedForShell(name));
    }
    return command.empty() ? command : command + " " + joined(names, " ");
}

bool hasServers(const deploy::DeploymentInput& input)
{
    return std::ranges::any_of(
        input.deployment.servers, [](const auto& server) { return server.kind != deploy::ServerKind::Other; });
}

/// Returns a command such as "halab explain am.log", or an empty string if there is none but `refusingCommand`.
std::string findCommandFor(const deploy::DeploymentInput& input, std::string_view refusingCommand)
{
    std::map<std::string, std::string> named, all = input.files;
    for (const std::string& name : input.unread)
        all[name];
    for (const auto& [name, text] : all)
        if (input.individualFiles.contains(name) && commandForFile(name, text) != nullptr)
            named[name] = text;
    if (named.empty() && (hasServers(input) || !deploy::findScraps(input).empty()))
        return refusingCommand == "halab check" ? std::string() : "halab check " + input.options.arguments;
    return formatCommandForFiles(named.empty() ? all : named, refusingCommand);
}

std::string formatTryLine(const std::string& command) { return command.empty() ? command : "\nTry: " + command; }

} // namespace

std::string suggestCommandFor(const deploy::DeploymentInput& input, std::string_view refusingCommand)
{
    return formatTryLine(findCommandFor(input, refusingCommand));
}

std::string suggestCommandFor(const std::vector<std::string>& paths, std::string_view refusingCommand)
{
    const auto canBeReadAgain = [](const std::string& path) {
        const QFileInfo info(QString::fromStdString(path));
        return path != "-" && (info.isFile() || info.isDir());
    };
    if (paths.empty() || !std::ranges::all_of(paths, canBeReadAgain))
        return {};
    const auto input = readDeploymentFiles(makeMachineHost()->host().disk(), paths, {});
    std::map<std::string, std::string> unread;
    for (const std::string& path : paths)
        unread[path];
    return formatTryLine(
        input ? findCommandFor(*input, refusingCommand) : formatCommandForFiles(unread, refusingCommand));
}

std::string suggestNextCommand(const deploy::DeploymentInput& input, const Error& error)
{
    const deploy::ReadOptions& options = input.options;
    if (!error.file.empty() || !input.errors.empty())
        return "halab check " + options.arguments;
    if (!options.deploymentName.empty() && error.kind == ErrorKind::NotFound)
        return options.command + " " + options.arguments;
    const auto needsTool = [&](const auto& file) {
        const auto name = fileNameOf(file.first);
        return name == "Chart.yaml" ? deploy::kubernetes::hasServerTemplates(input, folderOf(file.first))
                                    : name.starts_with("kustomization.") && file.second.contains("github.com/");
    };
    if (!options.render && std::ranges::any_of(input.files, needsTool))
        return options.command + " " + options.arguments + " --render";
    const std::string command = findCommandFor(input, options.command);
    return !command.empty() ? command : options.command + " http://PROMETHEUS:9090 http://ALERTMANAGER:9093 --follow";
}

std::string suggestPair(const deploy::DeploymentInput& input)
{
    const auto isUnstarted = [](const deploy::DeployedServer& server) { return server.site == deploy::standaloneSite; };
    if (!pairing::hasSingleServer(input.deployment) || input.files.empty() || input.files.contains(standardInputName) ||
        std::ranges::any_of(input.deployment.servers, isUnstarted))
        return {};
    const std::string folder = folderOf(deploy::rootFolderOf(input.files));
    if (!pairing::planPair(input, {.folder = folder}).problem.empty())
        return {};
    return "To make it a pair in your own files: halab pair " + quotedForShell(folder.empty() ? "." : folder) + "\n";
}

bool isServerLogFile(const std::string& path)
{
    constexpr qint64 sampleBytes = qint64{64} * 1024;
    QFile file(QString::fromStdString(path));
    return explain::isNamedLikeALog(path) ||
        (QFileInfo(file).isFile() && file.open(QIODevice::ReadOnly) &&
            explain::looksLikeServerLog(toUtf8(file.read(sampleBytes).toStdString())));
}

} // namespace halab::app
