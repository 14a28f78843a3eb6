#include "deploy/sources/container.h"

#include "base/i18n.h"
#include "deploy/paths.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/proxies.h"
#include "deploy/sources/shell/shell_wrapper.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy {

namespace {

/// Default settings of an official Prometheus or Alertmanager image.
struct ImageDefaults {
    ServerKind kind;
    /// The image's working directory. The image also declares an anonymous volume at this path.
    std::string_view workingDirectory;
    std::string_view configPath;
    /// Name of the flag that sets the data directory.
    std::string_view dataFlag;
};

constexpr std::array imageDefaults{
    ImageDefaults{ServerKind::Prometheus, "/prometheus", "/etc/prometheus/prometheus.yml", "storage.tsdb.path"},
    ImageDefaults{ServerKind::Alertmanager, "/alertmanager", "/etc/alertmanager/alertmanager.yml", "storage.path"}};

const ImageDefaults* findImageDefaults(ServerKind kind)
{
    const auto* const found = std::ranges::find(imageDefaults, kind, &ImageDefaults::kind);
    return found == imageDefaults.end() ? nullptr : found;
}

/// Adds the input file `name` to `server` at `path` and marks it as used.
void addMountedFile(DeploymentInput& input, DeployedServer& server, const std::string& name, std::string path,
    const ContainerVolume& volume, bool isSingleFileMount)
{
    input.usedFiles.insert(name);
    server.files.push_back({.path = std::move(path),
        .document = documentOf(input, name),
        .isMountedAlone = isSingleFileMount,
        .mountLocation = volume.location});
}

/// Adds the input files under the volume's source folder to `server`. Returns false if there are none.
bool addMountedFolder(DeploymentInput& input, DeployedServer& server, const ContainerVolume& volume)
{
    const std::string folder = volume.source.value.empty() ? "" : volume.source.value + "/";
    const auto pathOf = [&](const std::string& name) {
        return resolvePath(volume.target, std::string_view(name).substr(folder.size()));
    };
    /// Maximum total size of the files taken from one mounted folder. Configurations are small, but users may mount a
    /// whole project.
    constexpr std::size_t bytesMax = 8 * 1024 * 1024;
    std::size_t bytes = 0;
    bool isFound = false;
    for (auto it = input.files.lower_bound(folder); it != input.files.end(); ++it) {
        if (!it->first.starts_with(folder))
            break;
        isFound = true;
        bytes += it->second.size() + sizeof(ServerFile);
        if (bytes > bytesMax) {
            server.files.push_back(unknownFile(volume.target, volume.location));
            server.gaps.push_back({.reason = Gap::Reason::Truncated,
                .location = volume.location,
                .text =
                    formatText(I18n::tr("HA Lab reads only 8 MiB of this folder, and stopped at %1."), {it->first})});
            break;
        }
        addMountedFile(input, server, it->first, pathOf(it->first), volume, false);
    }
    for (auto it = input.unread.lower_bound(folder); it != input.unread.end(); ++it) {
        if (!it->starts_with(folder))
            break;
        server.files.push_back(unknownFile(pathOf(*it), volume.location));
    }
    return isFound;
}

/// Returns true if `path` is the mount point `target` or lies inside it.
bool mountCovers(const std::string& target, const std::string& path)
{
    const std::string folder = normalizePath(target);
    return folder == path || !relativeToFolder(folder, path).empty();
}

/// Finds an input file or folder that is probably a copy of the volume's source. Returns its path, or an empty string.
/// A mount may name a host path outside the input, such as "~/monitoring/prometheus" or "${HOME}/alertmanager.yml".
/// Users often keep a copy next to the file that defines the container.
std::string findLocalCopy(const DeploymentInput& input, const DockerContainer& container, const ContainerVolume& volume,
    const DeployedServer& server)
{
    std::string_view source = volume.source.value;
    const std::string folder = folderOf(container.location.file);
    const bool isElsewhere = source.starts_with('/') || source.starts_with('~') || !volume.source.known;
    if (!isElsewhere || (!folder.empty() && !relativeToFolder(folder, source).empty()) ||
        mountCovers(volume.target, server.storage.path)) // the data directory starts empty
        return {};
    const SourceValue* configFlag = server.flag("config.file");
    const std::string configPath(
        configFlag == nullptr ? std::string_view() : relativeToFolder(normalizePath(volume.target), configFlag->value));
    for (auto slash = source.find('/'); slash != std::string_view::npos; slash = source.find('/')) {
        source.remove_prefix(slash + 1);
        std::string name = resolvePath(folder, source);
        const bool hasConfiguration = configPath.empty() || input.files.contains(resolvePath(name, configPath));
        if (!source.empty() && !source.contains("${") && hasInputPath(input, name) && hasConfiguration)
            return name;
    }
    return {};
}

void addMounts(DeploymentInput& input, const DockerContainer& container, DeployedServer& server)
{
    for (ContainerVolume volume : container.volumes) {
        if (volume.document) {
            server.files.push_back(
                {.path = volume.target, .document = *volume.document, .mountLocation = volume.location});
            continue;
        }
        if (volume.type == ContainerVolume::Type::Bind && !hasInputPath(input, volume.source.value))
            if (auto copy = findLocalCopy(input, container, volume, server); !copy.empty()) {
                server.gaps.push_back(assumedCopyGap(volume.source.value, copy, volume.location));
                volume.source = {.value = std::move(copy), .location = volume.source.location};
            }
        const bool isKnownBindMount = volume.type == ContainerVolume::Type::Bind && volume.source.known;
        if (isKnownBindMount && input.files.contains(volume.source.value))
            addMountedFile(input, server, volume.source.value, volume.target, volume, !volume.isCopied);
        else if (!(isKnownBindMount && addMountedFolder(input, server, volume)) &&
            (volume.type == ContainerVolume::Type::Bind || !mountCovers(volume.target, server.storage.path)))
            server.files.push_back(unknownFile(volume.target, volume.location));
    }
}

/// Returns the storage that backs the data directory `path`. `imageVolume` is the path of the image's anonymous volume,
/// or empty if unknown.
ServerStorage storageOf(const DockerContainer& container, std::string path, std::string_view imageVolume)
{
    const ContainerVolume* dataVolume = nullptr;
    for (const ContainerVolume& volume : container.volumes)
        if (!volume.isCopied && mountCovers(volume.target, path) &&
            (dataVolume == nullptr || volume.target.size() > dataVolume->target.size()))
            dataVolume = &volume;
    ServerStorage out;
    out.location = dataVolume == nullptr ? container.location : dataVolume->location;
    const std::string containerIdentity = container.machine + "|" + container.site + "|" + container.name;
    if (dataVolume == nullptr || dataVolume->type == ContainerVolume::Type::Anonymous ||
        dataVolume->type == ContainerVolume::Type::Tmpfs) {
        out.identity = containerIdentity;
        out.outlivesServer = Tristate::No;
        const bool isInVolume = dataVolume != nullptr
            ? dataVolume->type == ContainerVolume::Type::Anonymous
            : !imageVolume.empty() && mountCovers(std::string(imageVolume), path);
        out.isAnonymousVolume = container.reusesAnonymousVolumes && isInVolume;
        out.isNetworkFileSystem = Tristate::No;
    } else {
        const std::string rest(relativeToFolder(dataVolume->target, path));
        const bool isSharedAcrossMachines = dataVolume->isNetworkFileSystem == Tristate::Yes;
        if (dataVolume->source.known)
            out.identity = (isSharedAcrossMachines ? "" : container.machine + container.nodeConstraints) +
                (dataVolume->type == ContainerVolume::Type::Named ? "|volume " : "|folder ") +
                dataVolume->source.value + (rest.empty() ? "" : "/" + rest);
        out.outlivesServer = Tristate::Yes;
        out.isNetworkFileSystem = dataVolume->isNetworkFileSystem;
    }
    out.path = std::move(path);
    return out;
}

/// Adds the flags of the image's default command.
void addDefaultFlags(const ImageDefaults& defaults, DeployedServer& server)
{
    const auto add = [&](std::string_view name, std::string_view value) {
        server.flags.push_back({.name = std::string(name),
            .value = {
                .value = std::string(value), .location = server.location, .originIfKnown = ValueOrigin::Default}});
    };
    add("config.file", defaults.configPath);
    add(defaults.dataFlag, defaults.workingDirectory);
}

/// Makes a relative --config.file absolute if the file is mounted below the working directory of an official image.
void resolveRelativeConfigFlag(DeployedServer& server)
{
    const ImageDefaults* defaults = findImageDefaults(server.kind);
    if (defaults == nullptr || !isOfficialImage(server.image))
        return;
    for (ServerFlag& flag : server.flags) {
        if (flag.name != "config.file" || flag.value.value.starts_with('/'))
            continue;
        if (const ServerFile* file = server.file(resolvePath(defaults->workingDirectory, flag.value.value)))
            flag.value.value = file->path;
    }
}

} // namespace

bool hasInputPath(const DeploymentInput& input, const std::string& name)
{
    const auto first = input.files.lower_bound(name);
    return !name.empty() && first != input.files.end() &&
        (first->first == name || !relativeToFolder(name, first->first).empty());
}

std::vector<PublishedPort> findGossipPorts(const DeployedServer& server)
{
    const SourceValue* listenFlag = server.flag("cluster.listen-address");
    const std::string address = listenFlag == nullptr ? ":9094" : listenFlag->value;
    const std::string port = address.substr(address.rfind(':') + 1);
    std::vector<PublishedPort> out;
    for (const PublishedPort& mapping : server.publishedPorts)
        if ((mapping.port == 0 || std::to_string(mapping.port) == port) && !mapping.address.starts_with("127."))
            out.push_back(mapping);
    if (out.empty()) // the gossip port is unreachable
        out.push_back({.port = 9094, .address = {}, .tcp = false, .location = server.location});
    return out;
}

Gap assumedCopyGap(const std::string& hostPath, const std::string& inputPath, const SourceLocation& location)
{
    return {.reason = Gap::Reason::Assumed,
        .aspect = ServerAspect::Configuration,
        .location = location,
        .text = formatText(
            I18n::tr("%1 is not among the files. HA Lab assumes that it is a copy of %2."), {hostPath, inputPath})};
}

Gap missingEnvFileGap(const SourceValue& file)
{
    return {.reason = Gap::Reason::Unknown,
        .aspect = ServerAspect::Environment,
        .location = file.location,
        .text = formatText(I18n::tr("The variables in %1 are not among the files."), {file.value})};
}

void markReplicaCountUnknown(Deployment& deployment, DeployedServer& server)
{
    WorkloadResource resource;
    resource.name = server.name;
    resource.site = server.site;
    resource.kind = server.kind;
    resource.location = server.location;
    server.resource = resource.name;
    deployment.resources.push_back(std::move(resource));
}

DeployedServer makeServer(DeploymentInput& input, const DockerContainer& container)
{
    std::vector<SourceValue> command = container.entrypoint.value_or(std::vector<SourceValue>{});
    if (container.arguments)
        command.append_range(*container.arguments);
    const bool hasNoWrapper = beginsWithServer(command);
    command = shell::unwrapShellCommand(std::move(command));

    DeployedServer server;
    server.kind = detectServerKind(container.image.value, command);
    server.name = container.name;
    server.location = container.location;
    server.image = container.image.value;
    if (container.image.known)
        server.version = versionOfImage(container.image.value);
    server.environment = container.environment;
    server.isEnvironmentKnown = container.isEnvironmentKnown;
    server.publishedPorts = container.publishedPorts;
    server.detectsOwnAddress = container.detectsOwnAddress;
    server.needsPublishedPorts = container.needsPublishedPorts;
    server.mayHaveSidecars = container.mayHaveSidecars;
    server.machine = container.machine;
    server.setPlacementFromFiles();
    server.site = container.site;
    server.names = container.names;
    server.platform = container.platform;
    server.gaps = container.gaps;
    for (const PublishedPort& port : server.publishedPorts)
        if (port.port == 0)
            server.gaps.push_back({.reason = Gap::Reason::Assumed,
                .aspect = ServerAspect::Network,
                .location = port.location,
                .text = I18n::tr(
                    "This port has no value here, or is a range of more than 100. HA Lab assumes that it is open.")});

    server.flags = readFlags(command);
    server.receivesFlagsDirectly = startsServerDirectly(command);
    // The entrypoint of a custom image may add flags.
    const bool runsProgramDirectly =
        server.receivesFlagsDirectly && (container.entrypoint || hasDirectEntrypoint(server.image));
    server.isMainProcess = runsProgramDirectly && hasNoWrapper;
    server.areFlagsKnown = runsProgramDirectly && areAllFlagsKnown(command);
    addStartupGaps(server, container.entrypoint.has_value());
    server.areFilesKnown = isOfficialImage(server.image);
    if (const ImageDefaults* defaults = findImageDefaults(server.kind)) {
        if (command.empty() && server.areFilesKnown)
            addDefaultFlags(*defaults, server);
        else if (!container.arguments && !container.entrypoint)
            server.areFlagsKnown = false;
        if (server.areFlagsKnown && server.flag("config.file") == nullptr)
            server.gaps.push_back({.reason = Gap::Reason::Assumed,
                .aspect = ServerAspect::Configuration,
                .location = server.location,
                .text = formatText(I18n::tr("The command has no --config.file, so the program looks in its working "
                                            "folder, and may not start. HA Lab assumes that it finds %1."),
                    {fileNameOf(defaults->configPath)})});
        const SourceValue* folder = server.flag(defaults->dataFlag);
        const std::string path = folder == nullptr ? "data" : folder->value;
        if ((folder != nullptr && folder->known && path.starts_with('/')) || server.areFilesKnown)
            server.storage = storageOf(container, resolvePath(defaults->workingDirectory, path),
                isOfficialImage(server.image) ? defaults->workingDirectory : std::string_view());
        if (folder != nullptr && !folder->known)
            server.storage = {.path = {}, .identity = {}, .location = folder->location};
    }
    // Skip the mounts of other programs: they are irrelevant and may cover the user's whole folder.
    if (server.kind != ServerKind::Other || isProxyImage(server.image))
        addMounts(input, container, server);
    resolveRelativeConfigFlag(server);
    return server;
}

} // namespace halab::deploy
