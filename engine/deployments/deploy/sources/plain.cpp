// Reads standalone configurations: a folder with a prometheus.yml, its rules or an alertmanager.yml. The servers'
// flags, replica counts and host names are unknown.

#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/sources/container.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/readers.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::deploy {

namespace {

bool mayBeConfiguration(const std::string& text)
{
    return text.contains("scrape_configs") || text.contains("rule_files") || text.contains("alertmanagers") ||
        text.contains("receivers");
}

std::string_view programName(ServerKind kind) { return kind == ServerKind::Prometheus ? "prometheus" : "alertmanager"; }

/// Names a server after its configuration path: "prometheus-1" for "prometheus-1.yml" or
/// "prometheus-1/prometheus.yml", "prometheus on mon1" for "mon1/etc/prometheus/prometheus.yml". The folder is only
/// used if there are several servers of that kind.
void nameServerAfterPath(DeployedServer& server, const std::string& file, bool isOnlyOfKind)
{
    const auto fileName = fileNameOf(file);
    const std::string_view program = programName(server.kind);
    server.name =
        !file.ends_with(".yml") && !file.ends_with(".yaml") ? program : fileName.substr(0, fileName.rfind('.'));
    if (server.name != program && server.name != "config")
        return;
    const std::string folder = isOnlyOfKind ? std::string() : stripGenericFolders(folderOf(file));
    const std::string folderName(fileNameOf(folder));
    server.name = !folder.empty() && folder == folderOf(file) ? folderName : std::string(program);
    if (!folder.empty() && folder != folderOf(file))
        server.qualifyName(" on " + folderName);
}

/// Uses `file` as the content of unresolved mounts that have the same file name. Returns true if such a mount exists.
/// Only servers of `kind` that are defined in the folder of `file` are considered. Compose files often mount the host's
/// "/etc/prometheus/prometheus.yml", and users keep a copy next to the compose file.
bool attachToUnresolvedMounts(DeploymentInput& input, const std::string& file, ServerKind kind)
{
    const std::string* site = nullptr;
    for (DeployedServer& server : input.deployment.servers) {
        if (server.kind != kind || folderOf(server.location.file) != folderOf(file) ||
            (site != nullptr && *site != server.site))
            continue;
        const auto mounted = std::ranges::find_if(server.files, [&](const ServerFile& serverFile) {
            return !serverFile.document.known && fileNameOf(serverFile.path) == fileNameOf(file);
        });
        if (mounted == server.files.end())
            continue;
        site = &server.site;
        server.gaps.push_back(assumedCopyGap(mounted->path, file, mounted->mountLocation));
        mounted->document = documentOf(input, file);
        mounted->isMountedAlone = true;
    }
    return site != nullptr;
}

/// Marks a rule file as unknown rather than missing if a file of the same name exists elsewhere in the input. An image
/// build or an installer may copy that file into place.
void addRelocatedRuleFiles(const std::set<std::string_view>& inputFileNames, const yaml::Node* configuration,
    const std::string& configFolder, DeployedServer& server)
{
    for (const auto& rule : itemsOf(memberOf(configuration, "rule_files"))) {
        const std::string path = resolvePath(configFolder, rule.scalar);
        if (server.file(path) == nullptr && inputFileNames.contains(fileNameOf(rule.scalar)))
            server.files.push_back(unknownFile(path));
    }
}

/// Returns true if the unmounted configuration `file` is a leftover or a sample in a stack that is complete without it.
bool isStrayConfiguration(const DeploymentInput& input, const std::string& file)
{
    const auto hasConfiguredServer = [&](ServerKind kind) {
        return std::ranges::any_of(input.deployment.serversOfKind(kind), [&](const DeployedServer* server) {
            const auto isConfiguration = [&](const ServerFile& mounted) {
                return kindOfConfiguration(mounted.document.root.get()) == kind;
            };
            return (server->isOperatorManaged || std::ranges::any_of(server->files, isConfiguration)) &&
                !isSamplePath(input.files, server->location.file) &&
                (isSamplePath(input.files, file) || !relativeToFolder(folderOf(server->location.file), file).empty());
        });
    };
    return !input.individualFiles.contains(file) && hasConfiguredServer(ServerKind::Prometheus) &&
        hasConfiguredServer(ServerKind::Alertmanager);
}

/// Adds a server for the configuration `file`. `remainingBytes` is the file size budget shared by all such servers,
/// because a folder may hold many configurations.
void addStandaloneServer(DeploymentInput& input, const std::string& file, ServerKind kind, bool isOnlyOfKind,
    const std::set<std::string_view>& inputFileNames, std::size_t& remainingBytes)
{
    const std::string folder = folderOf(file);
    const std::string_view program = programName(kind);
    const std::string configFolder = "/etc/" + std::string(program);
    DeployedServer server;
    server.kind = kind;
    nameServerAfterPath(server, file, isOnlyOfKind);
    if (input.deployment.server(server.name) != nullptr && !folder.empty()) {
        server.name = server.unqualifiedName = program;
        server.qualifyName(" on " + std::string(fileNameOf(folder)));
    }
    if (input.deployment.server(server.name) != nullptr)
        server.name = server.unqualifiedName = file;
    server.location = {.file = file};
    server.flags.push_back({.name = "config.file",
        .value = {.value = resolvePath(configFolder, fileNameOf(file)), .location = server.location}});
    server.gaps.push_back({.reason = Gap::Reason::Unknown,
        .aspect = ServerAspect::Flags,
        .location = server.location,
        .text = I18n::tr("Only the configuration was read. Nothing that was read says how it is started, or by which "
                         "names others reach it."),
        .impact = AlertingImpact::Delivery,
        .missingInput = formatText(I18n::tr("the file that starts %1"), {server.name})});
    server.areFlagsKnown = false;
    server.isEnvironmentKnown = false;
    server.areFilesKnown = false;
    server.areNamesKnown = false;
    server.site = standaloneSite;
    bool isFolderComplete = !input.individualFiles.contains(file);
    for (auto it = input.files.lower_bound(folder); it != input.files.end(); ++it) {
        if (!it->first.starts_with(folder))
            break;
        const std::size_t bytes = it->second.size() + sizeof(ServerFile);
        const bool isConfigFile = it->first == file;
        isFolderComplete = isFolderComplete && (bytes <= remainingBytes || isConfigFile);
        if (bytes > remainingBytes && !isConfigFile)
            continue;
        remainingBytes -= std::min(bytes, remainingBytes);
        if (const auto name = relativeToFolder(folder, it->first); !name.empty())
            server.files.push_back({.path = resolvePath(configFolder, name),
                .document = documentOf(input, it->first),
                .mountLocation = {}});
    }
    for (const std::string& name : input.unread)
        if (const auto path = relativeToFolder(folder, name); !path.empty())
            server.files.push_back(unknownFile(resolvePath(configFolder, path)));
    if (!isFolderComplete && !input.individualFiles.contains(file))
        server.gaps.push_back({.reason = Gap::Reason::Truncated,
            .location = server.location,
            .text = I18n::tr(
                "Not all files beside it were read. HA Lab reads 64 MiB for all such configurations together.")});
    if (!isFolderComplete)
        server.files.push_back(unknownFile(configFolder));
    addRelocatedRuleFiles(inputFileNames, documentsOf(input, file).front().root.get(), configFolder, server);
    markReplicaCountUnknown(input.deployment, server);
    input.deployment.servers.push_back(std::move(server));
}

} // namespace

void readStandaloneConfigs(DeploymentInput& input)
{
    std::vector<std::pair<std::string, ServerKind>> found;
    for (const auto& [name, text] : input.files) {
        if (input.usedFiles.contains(name) || !mayHoldYaml(input, name) || !mayBeConfiguration(text))
            continue;
        const auto& documents = documentsOf(input, name);
        const ServerKind kind =
            documents.empty() ? ServerKind::Other : kindOfConfiguration(documents.front().root.get());
        if (kind == ServerKind::Other)
            continue;
        if (attachToUnresolvedMounts(input, name, kind))
            input.usedFiles.insert(name);
        else if (isStrayConfiguration(input, name))
            input.deployment.gaps.push_back({.reason = Gap::Reason::Skipped,
                .location = {.file = name},
                .text =
                    I18n::tr("No server uses this configuration, so it is left out. To check it, name this file.")});
        else
            found.emplace_back(name, kind);
    }
    std::set<std::string_view> inputFileNames;
    for (const auto& [name, text] : input.files)
        if (!found.empty())
            inputFileNames.insert(fileNameOf(name));
    std::size_t remainingBytes = 64 * 1024 * 1024;
    const auto countOf = [&](ServerKind kind) {
        return std::ranges::count(found, kind, &std::pair<std::string, ServerKind>::second);
    };
    const bool isOnePrometheus = countOf(ServerKind::Prometheus) == 1,
               isOneAlertmanager = countOf(ServerKind::Alertmanager) == 1;
    for (const auto& [name, kind] : found) {
        input.usedFiles.insert(name);
        addStandaloneServer(input, name, kind, kind == ServerKind::Prometheus ? isOnePrometheus : isOneAlertmanager,
            inputFileNames, remainingBytes);
    }
    if (!found.empty())
        input.deployment.sitesWithExternalNames.emplace_back(standaloneSite);
}

} // namespace halab::deploy
