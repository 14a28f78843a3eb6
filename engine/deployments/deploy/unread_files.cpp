// Records gaps for input files that could not be read, or that contain placeholders.

#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/source.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace {

/// Returns true if `path` looks like a file that may define a server's start command or environment, such as a YAML
/// file, a script or a systemd unit.
bool mayDescribeDeployment(std::string_view path)
{
    constexpr std::array<std::string_view, 10> suffixes{
        ".yml", ".yaml", ".env", ".sh", ".service", ".conf", ".container", ".network", ".volume", "Dockerfile"};
    return std::ranges::any_of(suffixes, [&](std::string_view suffix) { return path.ends_with(suffix); }) ||
        fileNameOf(path).starts_with(".env") || path.contains("etc/");
}

/// Returns true if `path` is next to the file that defines `server`, or in the same machine's folder tree.
bool isNearServer(const std::string& path, const DeployedServer& server)
{
    return stripGenericFolders(folderOf(path)) == stripGenericFolders(folderOf(server.location.file)) ||
        (server.location.file.contains("etc/") &&
            path.starts_with(server.location.file.substr(0, server.location.file.find("etc/") + 4)));
}

/// Returns true if `path` appears to be a configuration or rule file that a server loads, and was already reported as
/// unreadable. Such a file does not affect how the server is started. The heuristic looks for a server that has both:
/// - An unparsed file with the same name.
/// - A Gap::Reason::Unreadable record for one part of its setup, rather than for ServerAspect::All.
bool isReadByServer(const Deployment& deployment, const std::string& path)
{
    return std::ranges::any_of(deployment.servers, [&](const DeployedServer& server) {
        const auto isServerFileGap = [](const Gap& gap) {
            return gap.reason == Gap::Reason::Unreadable && gap.aspect != ServerAspect::All;
        };
        return std::ranges::any_of(server.gaps, isServerFileGap) &&
            std::ranges::any_of(server.files, [&](const ServerFile& file) {
                return !file.document.root && fileNameOf(file.path) == fileNameOf(path);
            });
    });
}

/// Returns true if `path` is a YAML file that Compose does not load, and that no script or `.env` file names. Such a
/// file cannot change how a server on a machine is started. In Kubernetes, any manifest of a folder may be applied.
bool isStrayYaml(const DeploymentInput& input, const std::string& path)
{
    const auto isYaml = [](std::string_view name) { return name.ends_with(".yml") || name.ends_with(".yaml"); };
    const auto fileName = fileNameOf(path);
    return isYaml(path) && !fileName.contains("compose") && std::ranges::none_of(input.files, [&](const auto& file) {
        return !isYaml(file.first) && file.second.contains(fileName);
    });
}

/// Records an unreadable file as missing information (a Gap) on each server that the file may affect. If no server is
/// affected, the gap goes to the deployment.
void addUnreadableFileGap(DeploymentInput& input, const SourceLocation& location, const std::string& text)
{
    Deployment& deployment = input.deployment;
    const bool mayMatter = mayDescribeDeployment(location.file) && !isReadByServer(deployment, location.file);
    const bool isStray = isStrayYaml(input, location.file);
    Gap gap{.reason = Gap::Reason::Unreadable, .aspect = ServerAspect::All, .location = location, .text = text};
    for (DeployedServer& server : deployment.servers)
        if (server.kind != ServerKind::Other && mayMatter && isNearServer(location.file, server) &&
            (!isStray || server.machine.empty()))
            server.gaps.push_back(gap);
    gap.aspect = ServerAspect::Other;
    const auto isDuplicate = [&](const Gap& existing) {
        return existing.reason == gap.reason && existing.location.file == location.file;
    };
    const auto hasDuplicate = [&](const DeployedServer& server) {
        return std::ranges::any_of(server.gaps, isDuplicate);
    };
    if (std::ranges::none_of(deployment.servers, hasDuplicate) && std::ranges::none_of(deployment.gaps, isDuplicate))
        deployment.gaps.push_back(std::move(gap));
}

/// Appends the records of missing information in `gaps` to `server.gaps`. Skips a record if the server already has one
/// for the same source location.
void addUniqueGaps(DeployedServer& server, const std::vector<Gap>& gaps)
{
    for (const Gap& gap : gaps)
        if (!std::ranges::contains(server.gaps, gap.location, &Gap::location))
            server.gaps.push_back(gap);
}

/// Records the placeholders in each compose service as missing information (a Gap) on the servers that the service
/// defines.
void addServicePlaceholderGaps(
    const SourceDocument& document, const yaml::Node& services, const std::vector<DeployedServer*>& nearbyServers)
{
    for (const auto& member : services.members) {
        const SourceDocument service{.text = {}, .location = document.location, .root = {document.root, &member.value}};
        for (DeployedServer* server : nearbyServers)
            if (std::ranges::contains(server->names, member.key.text()) ||
                server->name.starts_with(member.key.scalar + "-"))
                addUniqueGaps(*server, findPlaceholderGaps(service, FileRole::ComposeService));
    }
}

/// Finds unexpanded template placeholders in a Kubernetes manifest or in Helm values. Records them as missing
/// information (a Gap) on each server that the document defines or may affect.
void addManifestPlaceholderGaps(const SourceDocument& document, const std::vector<DeployedServer*>& nearbyServers)
{
    const auto gaps = findPlaceholderGaps(document, FileRole::Manifest);
    const SourceValue kind = scalarOf(memberOf(document.root.get(), "kind"), {});
    const bool mayAffectPods = !kind.known || kind.value == "Service" || kind.value == "PodDisruptionBudget";
    const auto lastLine = document.location.line + std::ranges::count(document.text, '\n');
    const bool mentionsServer = std::ranges::any_of(nearbyServers, [&](const DeployedServer* server) {
        return document.text.contains(server->name.substr(0, server->name.find('-')));
    });
    for (DeployedServer* server : nearbyServers) {
        const SourceLocation& location = server->location;
        const bool definesServer = location.file == document.location.file && location.line >= document.location.line &&
            location.line < lastLine;
        if (definesServer || kind.value == "NetworkPolicy" || (mayAffectPods && mentionsServer))
            addUniqueGaps(*server, gaps);
    }
}

/// Records the placeholders in all compose files, manifests and Helm values as missing information (a Gap) on the
/// affected servers.
void addPlaceholderGaps(DeploymentInput& input)
{
    for (const auto& entry : input.documents) {
        std::vector<DeployedServer*> nearbyServers;
        for (DeployedServer& server : input.deployment.servers)
            if (server.kind != ServerKind::Other && isNearServer(entry.first, server))
                nearbyServers.push_back(&server);
        if (nearbyServers.empty())
            continue;
        const auto isKubernetesDocument = [&](const SourceDocument& document) { // a manifest, or the values of a chart
            return memberOf(document.root.get(), "apiVersion") != nullptr ||
                std::ranges::any_of(input.deployment.resources, [&](const WorkloadResource& resource) {
                    return resource.isKubernetes && resource.location.file == entry.first;
                });
        };
        for (const SourceDocument& document : entry.second) {
            if (const auto* services = memberOf(document.root.get(), "services"))
                addServicePlaceholderGaps(document, *services, nearbyServers);
            else if (isKubernetesDocument(document))
                addManifestPlaceholderGaps(document, nearbyServers);
        }
    }
}

} // namespace

void addUnreadFileGaps(DeploymentInput& input)
{
    constexpr std::size_t reportedFilesMax = 100;
    addPlaceholderGaps(input);
    std::size_t count = 0;
    for (const Error& error : input.errors)
        if (++count <= reportedFilesMax)
            addUnreadableFileGap(input, {.file = error.file, .line = error.line, .column = error.column},
                formatText(I18n::tr("This file could not be read: %1."), {error.message}));
    for (const std::string& name : input.unread) {
        // A link to a folder has no extension. Neither do TSDB files, but these contain digits or are called "index".
        const auto fileName = fileNameOf(name);
        const bool mayBeFolder = fileName.find_first_of(".0123456789") == std::string_view::npos && fileName != "index";
        if ((mayDescribeDeployment(name) || mayBeFolder) && ++count <= reportedFilesMax)
            addUnreadableFileGap(input, {.file = name},
                I18n::tr("This file was not read. It is protected, binary, larger than 16 MiB, or behind a link that "
                         "leads out of the folder."));
    }
    if (count > reportedFilesMax)
        input.deployment.gaps.push_back({.reason = Gap::Reason::Truncated,
            .aspect = ServerAspect::All,
            .location = {},
            .text = formatText(
                I18n::tr("Further files that were not read: %1."), {std::to_string(count - reportedFilesMax)})});
}

} // namespace halab::deploy
