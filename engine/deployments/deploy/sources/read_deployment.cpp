// Runs all deployment sources over the input files and post-processes their result.

#include "base/i18n.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/kubernetes/manifest.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/readers.h"
#include "deploy/sources/rendering.h"
#include "deploy/sources/source.h"
#include "host/standard_input.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace halab::deploy {

namespace {

bool isYaml(std::string_view name)
{
    return name.ends_with(".yml") || name.ends_with(".yaml") || name == standardInputName;
}

/// Returns true if the file name or the top-level keys suggest a supported deployment format.
bool looksLikeDeploymentFile(std::string_view name, std::string_view text)
{
    const auto hasTopLevelKey = [&](const std::string& key) {
        return text.starts_with(key) || text.contains("\n" + key);
    };
    const auto contains = [&](std::string_view word) { return text.contains(word); };
    const auto fileName = fileNameOf(name);
    const bool isValues = contains("prometheusSpec") || contains("alertmanagerSpec") ||
        hasTopLevelKey("serverFiles:") ||
        (fileName.contains("values") &&
            (hasTopLevelKey("alertmanager:") || (hasTopLevelKey("config:") && contains("receivers:"))));
    return isValues || fileName.contains("compose") || fileName.starts_with("kustomization.") ||
        hasTopLevelKey("scrape_configs:") || hasTopLevelKey("rule_files:") ||
        (hasTopLevelKey("route:") && hasTopLevelKey("receivers:")) ||
        ((hasTopLevelKey("services:") || (hasTopLevelKey("apiVersion:") && !kubernetes::containsOnlyCrds(text))) &&
            mentionsServers(text));
}

/// Reports YAML syntax errors in the deployment files and the servers' configuration files. A template need not be
/// valid YAML, so it counts as missing information (a Gap) instead of an error.
void reportInvalidYaml(DeploymentInput& input)
{
    std::set<std::pair<std::string, int>> reported;
    for (const Error& error : input.errors)
        reported.emplace(error.file, error.line);
    const auto report = [&](const SourceDocument& document, bool isMounted) {
        auto syntaxError = document.known && document.root == nullptr ? findYamlError(document) : std::nullopt;
        if (!syntaxError || !reported.emplace(syntaxError->file, syntaxError->line).second)
            return;
        if (!document.text.contains("{{") && !document.text.contains("{%"))
            input.errors.push_back(std::move(*syntaxError));
        else if (!isMounted)
            input.deployment.gaps.push_back({.reason = Gap::Reason::Unreadable,
                .location = {.file = syntaxError->file, .line = syntaxError->line},
                .text = I18n::tr(
                    "This is not valid YAML, so it was not read. If it is a template, check what is made of it.")});
    };
    for (const auto& [name, text] : input.files)
        if (isYaml(name) && !input.usedFiles.contains(name) && looksLikeDeploymentFile(name, text))
            for (const SourceDocument& document : documentsOf(input, name))
                report(document, false);
    for (const DeployedServer& server : input.deployment.servers)
        for (const ServerFile& file : server.files)
            if (server.kind != ServerKind::Other && isYaml(file.path))
                report(file.document, true);
}

/// Returns true if an unrecognized container has a name such as "prometheus" or "alertmanager-2".
bool isNamedLikeServer(const DeployedServer& server)
{
    std::string name = server.name.substr(0, server.name.find("-pod-"));
    std::erase_if(name, [](char c) { return c < 'a' || c > 'z'; });
    return name == "prometheus" || name == "alertmanager";
}

/// Records the missing information that can occur with any deployment format: unrecognized containers, unknown releases
/// and unknown environment variables.
void addCommonGaps(Deployment& deployment)
{
    for (DeployedServer& server : deployment.servers) {
        if (server.kind == ServerKind::Other) {
            if (std::ranges::any_of(server.flags, namesAlertmanagers))
                deployment.gaps.push_back(otherSenderGap(server.name, server.location));
            else if (isNamedLikeServer(server))
                deployment.gaps.push_back({.reason = Gap::Reason::Skipped,
                    .location = server.location,
                    .text =
                        formatText(I18n::tr("%1 was not judged. Neither its image nor its command shows that it is a "
                                            "Prometheus or an Alertmanager."),
                            {server.name})});
            continue;
        }
        validateRelease(server);
        if (!server.isEnvironmentKnown && server.areNamesKnown &&
            !std::ranges::contains(server.gaps, ServerAspect::Environment, &Gap::aspect))
            server.gaps.push_back({.reason = Gap::Reason::Unknown,
                .aspect = ServerAspect::Environment,
                .location = server.location,
                .text = I18n::tr("Some of its variables come from what is not among the files.")});
    }
}

/// Returns a label for the server's machine, taken from the folder ("mon1" for "mon1/compose.yaml") or the file
/// ("vm1.sh") that defines it.
std::string machineLabel(const DeployedServer& server, bool usesFileName)
{
    const std::string folder = usesFileName ? std::string() : stripGenericFolders(folderOf(server.location.file));
    return std::string(fileNameOf(folder.empty() ? server.location.file : folder));
}

/// Appends " on <qualifier>" to duplicate server names, so that findings and exports can tell the servers apart. For
/// example, each machine or variant may have its own "prometheus". The names stay unchanged if no folder, file or site
/// distinguishes the servers.
void disambiguateServerNames(DeploymentInput& input)
{
    std::map<std::string, std::vector<DeployedServer*>> byName;
    for (DeployedServer& server : input.deployment.servers)
        if (server.kind != ServerKind::Other)
            byName[server.name].push_back(&server);
    const std::array<std::function<std::string(const DeployedServer&)>, 4> qualifiers{
        [](const DeployedServer& server) { return machineLabel(server, false); },
        [](const DeployedServer& server) { return machineLabel(server, true); },
        [&](const DeployedServer& server) { return entryFileOf(input, server); },
        [](const DeployedServer& server) { return server.site; }};
    for (const auto& entry : byName) {
        const auto& servers = entry.second;
        const auto qualifier = std::ranges::find_if(qualifiers, [&](const auto& candidate) {
            std::set<std::string> seen;
            return std::ranges::all_of(
                servers, [&](const DeployedServer* server) { return seen.insert(candidate(*server)).second; });
        });
        if (servers.size() < 2 || qualifier == qualifiers.end())
            continue;
        for (DeployedServer* server : servers) {
            server->qualifyName(" on " + (*qualifier)(*server));
            for (ServiceFrontend& frontend : input.deployment.frontends)
                if (frontend.site == server->site)
                    std::ranges::replace(frontend.servers, entry.first, server->name);
        }
    }
}

} // namespace

bool mayHoldYaml(const DeploymentInput& input, const std::string& name)
{
    return isYaml(name) || input.individualFiles.contains(name);
}

const std::string& entryFileOf(const DeploymentInput& input, const DeployedServer& server)
{
    const auto variant = input.variants.find(server.site);
    return variant == input.variants.end() || variant->second.file.empty() ? server.location.file
                                                                           : variant->second.file;
}

DeploymentInput readDeployment(InputFiles files)
{
    DeploymentInput input;
    std::map<std::string, std::string> pairFiles; // no reader may take them for a part of the deployment
    for (const auto& [path, text] : files.texts)
        if (isPairFile(files.texts, path))
            pairFiles[path] = text;
    input.files = std::move(files.texts);
    std::erase_if(input.files, [&](const auto& file) { return pairFiles.contains(file.first); });
    input.unread = std::move(files.unread);
    input.individualFiles = std::move(files.individualFiles);
    input.deployment.gaps = std::move(files.gaps);
    input.options = std::move(files.options);
    readKubernetes(input);
    readCompose(input);
    readDocker(input);
    readDebian(input);
    readStandaloneConfigs(input); // last, because deployments in the other formats may mount these files
    disambiguateServerNames(input);
    addCommonGaps(input.deployment);
    readSetups(input.deployment);
    reportInvalidYaml(input);
    reportUnsupportedTools(input);
    addUnreadFileGaps(input);
    input.files.merge(pairFiles);
    return input;
}

DeploymentInput readDeployment(std::map<std::string, std::string> texts)
{
    return readDeployment(InputFiles{.texts = std::move(texts), .unread = {}, .individualFiles = {}});
}

DeploymentInput rereadDeployment(const DeploymentInput& input, std::map<std::string, std::string> texts)
{
    return readDeployment(InputFiles{.texts = std::move(texts),
        .unread = input.unread,
        .individualFiles = input.individualFiles,
        .options = input.options});
}

} // namespace halab::deploy
