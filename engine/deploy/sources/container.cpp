#include "deploy/sources/container.h"

#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/proxies.h"
#include "deploy/sources/shell/started.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy {

namespace {

/// Default settings of an official Prometheus or Alertmanager image.
struct Usual {
    Kind kind;
    std::string_view home; ///< The image also declares an anonymous volume here.
    std::string_view configuration;
    /// Name of the flag that sets the data directory.
    std::string_view dataFlag;
};

constexpr std::array usuals{
    Usual{Kind::Prometheus, "/prometheus", "/etc/prometheus/prometheus.yml", "storage.tsdb.path"},
    Usual{Kind::Alertmanager, "/alertmanager", "/etc/alertmanager/alertmanager.yml", "storage.path"}};

const Usual* usualOf(Kind kind)
{
    const auto* const found = std::ranges::find(usuals, kind, &Usual::kind);
    return found == usuals.end() ? nullptr : found;
}

/// Adds the input file `name` to `server` at `path` and marks it as used.
void addFile(
    Reading& reading, Server& server, const std::string& name, std::string path, const Volume& volume, bool isAlone)
{
    reading.used.insert(name);
    server.files.push_back({.path = std::move(path),
        .document = documentOf(reading, name),
        .isMountedAlone = isAlone,
        .mount = volume.place});
}

/// Adds a mounted path whose content is not available.
void addUnknown(Server& server, const Volume& volume, std::string path)
{
    Document unknown;
    unknown.place = volume.place;
    unknown.known = false;
    server.files.push_back(
        {.path = std::move(path), .document = std::move(unknown), .isMountedAlone = false, .mount = volume.place});
}

/// Adds the input files under the volume's source folder to `server`. Returns false if there are none.
bool addFolder(Reading& reading, Server& server, const Volume& volume)
{
    const std::string folder = volume.source.value.empty() ? "" : volume.source.value + "/";
    const auto pathOf = [&](const std::string& name) {
        return pathFrom(volume.target, std::string_view(name).substr(folder.size()));
    };
    /// Configurations are small, but users may mount a whole project.
    constexpr std::size_t bytesMax = 8 * 1024 * 1024;
    std::size_t bytes = 0;
    bool isFound = false;
    for (auto it = reading.files.lower_bound(folder); it != reading.files.end(); ++it) {
        if (!it->first.starts_with(folder))
            break;
        isFound = true;
        bytes += it->second.size() + sizeof(File);
        if (bytes > bytesMax) {
            addUnknown(server, volume, volume.target);
            server.gaps.push_back({.why = Gap::Why::CutOff,
                .place = volume.place,
                .text = filled(Words::tr("HA Lab reads only 8 MiB of this folder, and stopped at %1."), {it->first})});
            break;
        }
        addFile(reading, server, it->first, pathOf(it->first), volume, false);
    }
    for (auto it = reading.unread.lower_bound(folder); it != reading.unread.end(); ++it) {
        if (!it->starts_with(folder))
            break;
        addUnknown(server, volume, pathOf(*it));
    }
    return isFound;
}

/// Returns true if `path` is the mount point `target` or lies inside it.
bool covers(const std::string& target, const std::string& path)
{
    const std::string folder = tidyPath(target);
    return folder == path || !below(folder, path).empty();
}

/// Returns the input path that is probably copied to the volume's source, or an empty string. Files mounted from
/// elsewhere on the host ("~/monitoring/prometheus", "${HOME}/alertmanager.yml") are often stored next to the file that
/// mounts them.
std::string copyOf(const Reading& reading, const Container& container, const Volume& volume, const Server& server)
{
    std::string_view source = volume.source.value;
    const std::string folder = folderOf(container.place.file);
    const bool isElsewhere = source.starts_with('/') || source.starts_with('~') || !volume.source.known;
    if (!isElsewhere || (!folder.empty() && !below(folder, source).empty()) ||
        covers(volume.target, server.data.path)) // the data directory starts empty
        return {};
    const Text* given = server.flag("config.file");
    const std::string configuration(
        given == nullptr ? std::string_view() : below(tidyPath(volume.target), given->value));
    for (auto slash = source.find('/'); slash != std::string_view::npos; slash = source.find('/')) {
        source.remove_prefix(slash + 1);
        std::string name = pathFrom(folder, source);
        const bool hasConfiguration = configuration.empty() || reading.files.contains(pathFrom(name, configuration));
        if (!source.empty() && source.find("${") == std::string_view::npos && isAtHand(reading, name) &&
            hasConfiguration)
            return name;
    }
    return {};
}

void addMounts(Reading& reading, const Container& container, Server& server)
{
    for (Volume volume : container.volumes) {
        if (volume.document) {
            server.files.push_back(
                {.path = volume.target, .document = *volume.document, .isMountedAlone = false, .mount = volume.place});
            continue;
        }
        if (volume.type == Volume::Type::Folder && !isAtHand(reading, volume.source.value))
            if (auto copy = copyOf(reading, container, volume, server); !copy.empty()) {
                server.gaps.push_back(assumedCopy(volume.source.value, copy, volume.place));
                volume.source = {.value = std::move(copy), .place = volume.source.place};
            }
        const bool isOfTheMachine = volume.type == Volume::Type::Folder && volume.source.known;
        if (isOfTheMachine && reading.files.contains(volume.source.value))
            addFile(reading, server, volume.source.value, volume.target, volume, !volume.isCopied);
        else if (!(isOfTheMachine && addFolder(reading, server, volume)) &&
            (volume.type == Volume::Type::Folder || !covers(volume.target, server.data.path)))
            addUnknown(server, volume, volume.target);
    }
}

/// Returns the storage that backs the data directory `path`. `imageVolume` is the path of the image's anonymous volume,
/// or empty if unknown.
Storage storageOf(const Container& container, std::string path, std::string_view imagesVolume)
{
    const Volume* holder = nullptr;
    for (const Volume& volume : container.volumes)
        if (!volume.isCopied && covers(volume.target, path) &&
            (holder == nullptr || volume.target.size() > holder->target.size()))
            holder = &volume;
    Storage out;
    out.place = holder == nullptr ? container.place : holder->place;
    const std::string itsOwn = container.machine + "|" + container.site + "|" + container.name;
    if (holder == nullptr || holder->type == Volume::Type::Anonymous || holder->type == Volume::Type::Memory) {
        out.identity = itsOwn;
        out.outlivesServer = Answer::No;
        const bool isInVolume = holder != nullptr ? holder->type == Volume::Type::Anonymous
                                                  : !imagesVolume.empty() && covers(std::string(imagesVolume), path);
        out.isCarriedOver = container.carriesVolumesOver && isInVolume;
        out.isNetworkFileSystem = Answer::No;
    } else {
        const std::string rest(below(holder->target, path));
        const bool isEverywhere = holder->isNetworkFileSystem == Answer::Yes;
        if (holder->source.known)
            out.identity = (isEverywhere ? "" : container.machine + container.nodes) +
                (holder->type == Volume::Type::Named ? "|volume " : "|folder ") + holder->source.value +
                (rest.empty() ? "" : "/" + rest);
        out.outlivesServer = Answer::Yes;
        out.isNetworkFileSystem = holder->isNetworkFileSystem;
    }
    out.path = std::move(path);
    return out;
}

/// Adds the flags of the image's default command.
void addUsualFlags(const Usual& usual, Server& server)
{
    const auto add = [&](std::string_view name, std::string_view value) {
        server.flags.push_back({.name = std::string(name),
            .value = {.value = std::string(value), .place = server.place, .from = Origin::Default}});
    };
    add("config.file", usual.configuration);
    add(usual.dataFlag, usual.home);
}

} // namespace

bool isAtHand(const Reading& reading, const std::string& name)
{
    const auto first = reading.files.lower_bound(name);
    return !name.empty() && first != reading.files.end() &&
        (first->first == name || !below(name, first->first).empty());
}

std::vector<Published> gossipWays(const Server& server)
{
    const Text* listens = server.flag("cluster.listen-address");
    const std::string address = listens == nullptr ? ":9094" : listens->value;
    const std::string port = address.substr(address.rfind(':') + 1);
    std::vector<Published> out;
    for (const Published& one : server.published)
        if ((one.port == 0 || std::to_string(one.port) == port) && !one.address.starts_with("127."))
            out.push_back(one);
    if (out.empty()) // the gossip port is unreachable
        out.push_back({.port = 9094, .address = {}, .tcp = false, .place = server.place});
    return out;
}

Gap assumedCopy(const std::string& path, const std::string& name, const Place& place)
{
    return {.why = Gap::Why::Assumed,
        .aspect = Aspect::Configuration,
        .place = place,
        .text = filled(Words::tr("%1 is not among the files. HA Lab assumes that it is a copy of %2."), {path, name})};
}

Gap missingVariables(const Text& file)
{
    return {.why = Gap::Why::Unknown,
        .aspect = Aspect::Environment,
        .place = file.place,
        .text = filled(Words::tr("The variables in %1 are not among the files."), {file.value})};
}

void addUncounted(Deployment& deployment, Server& server)
{
    Resource resource;
    resource.name = server.name;
    resource.site = server.site;
    resource.kind = server.kind;
    resource.place = server.place;
    server.resource = resource.name;
    deployment.resources.push_back(std::move(resource));
}

Server makeServer(Reading& reading, const Container& container)
{
    std::vector<Text> command = container.entrypoint.value_or(std::vector<Text>{});
    if (container.arguments)
        command.insert(command.end(), container.arguments->begin(), container.arguments->end());
    command = shell::startedBy(std::move(command));

    Server server;
    server.kind = kindOf(container.image.value, command);
    server.name = container.name;
    server.place = container.place;
    server.image = container.image.value;
    if (container.image.known)
        server.version = versionOfImage(container.image.value);
    server.environment = container.environment;
    server.isEnvironmentKnown = container.isEnvironmentKnown;
    server.published = container.published;
    server.knowsItsAddress = container.knowsItsAddress;
    server.isBehindPorts = container.isBehindPorts;
    server.machine = container.machine;
    server.placeAsWritten();
    server.site = container.site;
    server.names = container.names;
    server.gaps = container.gaps;
    for (const Published& port : server.published)
        if (port.port == 0)
            server.gaps.push_back({.why = Gap::Why::Assumed,
                .aspect = Aspect::Network,
                .place = port.place,
                .text = Words::tr(
                    "This port has no value here, or is a range of more than 100. HA Lab assumes that it is open.")});

    server.flags = readFlags(command);
    server.getsFlags = startsProgram(command);
    // The entrypoint of a custom image may add flags.
    const bool isProgramAlone = server.getsFlags && (container.entrypoint || startsPlainly(server.image));
    server.areFlagsKnown = isProgramAlone && areAllKnown(command);
    noteStart(server, container.entrypoint.has_value());
    server.areFilesKnown = isOfficial(server.image);
    if (const Usual* usual = usualOf(server.kind)) {
        if (command.empty() && server.areFilesKnown)
            addUsualFlags(*usual, server);
        else if (!container.arguments && !container.entrypoint)
            server.areFlagsKnown = false;
        if (server.areFlagsKnown && server.flag("config.file") == nullptr)
            server.gaps.push_back({.why = Gap::Why::Assumed,
                .aspect = Aspect::Configuration,
                .place = server.place,
                .text = filled(Words::tr("The command has no --config.file, so the program looks in its working "
                                         "folder, and may not start. HA Lab assumes that it finds %1."),
                    {fileNameOf(usual->configuration)})});
        const Text* folder = server.flag(usual->dataFlag);
        const std::string path = folder == nullptr ? "data" : folder->value;
        if ((folder != nullptr && folder->known && path.starts_with('/')) || server.areFilesKnown)
            server.data = storageOf(
                container, pathFrom(usual->home, path), isOfficial(server.image) ? usual->home : std::string_view());
        if (folder != nullptr && !folder->known)
            server.data = {.path = {}, .identity = {}, .place = folder->place};
    }
    // Skip the mounts of other programs: they are irrelevant and may cover the user's whole folder.
    if (server.kind != Kind::Other || isProxy(server.image))
        addMounts(reading, container, server);
    return server;
}

} // namespace halab::deploy
