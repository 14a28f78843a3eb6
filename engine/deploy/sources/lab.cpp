#include "deploy/sources/lab.h"

#include "cluster/nodes/release.h"
#include "deploy/paths.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"

#include <optional>
#include <string>
#include <utility>

namespace halab::deploy {

namespace lab_source_detail {

Kind kindFor(lab::NodeKind kind)
{
    if (kind == lab::NodeKind::Prometheus)
        return Kind::Prometheus;
    return kind == lab::NodeKind::Alertmanager ? Kind::Alertmanager : Kind::Other;
}

/// Returns the Prometheus or Alertmanager release that the node emulates, or std::nullopt for other nodes.
std::optional<Version> versionOf(const lab::NodeSpec& node)
{
    if (node.kind == lab::NodeKind::Prometheus)
        return versionOfImage(":" + std::string(lab::prometheusReleaseOf(node).name));
    if (node.kind == lab::NodeKind::Alertmanager)
        return versionOfImage(":" + std::string(lab::alertmanagerReleaseOf(node).name));
    return std::nullopt;
}

/// Parses an argument such as "--cluster.peer=alertmanager-1:9094" or "--web.enable-lifecycle".
Flag flagOf(const std::string& argument, const Place& place)
{
    const auto equals = argument.find('=');
    const auto name = argument.substr(2, equals == std::string::npos ? equals : equals - 2);
    return {.name = name,
        .value = {.value = equals == std::string::npos ? "" : argument.substr(equals + 1), .place = place}};
}

Server serverOf(const lab::NodeSpec& node, const std::string& folder, const lab::Site& site)
{
    const Place place{.file = folder + "/lab.yaml"};
    Server server;
    server.kind = kindFor(node.kind);
    server.name = node.name;
    server.place = place;
    server.version = versionOf(node);
    for (const std::string& argument : node.arguments)
        server.flags.push_back(flagOf(argument, place));
    for (const auto& [name, value] : node.environment)
        server.environment[name] = {.value = value, .place = place};
    server.environment.try_emplace("HOSTNAME", Text{.value = node.name, .place = place}); // as in a container
    for (const auto& [path, text] : node.originalFiles)
        server.files.push_back({.path = path,
            .document = makeDocument(text, {.file = pathFrom(folder, node.sources.at(path)), .line = 1}),
            .mount = place});
    for (const auto& [inside, outside] : node.publish)
        server.published.push_back({.port = inside, .address = "127.0.0.1", .outside = outside, .place = place});
    const Text* data = server.flag(server.kind == Kind::Prometheus ? "storage.tsdb.path" : "storage.path");
    const std::string path = data != nullptr ? data->value : "data";
    server.data = {.path = path,
        .identity = (node.sharesDisk ? "the disk that is shared" : node.name) + "/" + tidyPath(path),
        .outlivesServer = node.hasVolume ? Answer::Yes : Answer::No,
        .place = place};
    server.knowsItsAddress = Answer::Yes;
    server.machine = node.name; // each node is a separate host
    const auto* machine = site.machine(node.machine);
    server.placement = {.machine = node.machine,
        .zone = machine != nullptr ? machine->zone : "",
        .by = Placement::By::Design,
        .mayShare = node.mayShareMachine};
    server.site = folder;
    server.names = {node.name};
    server.isWatched = node.isWatched;
    return server;
}

} // namespace lab_source_detail

Deployment deploymentOf(const std::vector<lab::NodeSpec>& nodes, const std::string& folder, const lab::Site& site)
{
    Deployment out;
    out.isLab = true;
    for (const lab::NodeSpec& node : nodes)
        out.servers.push_back(lab_source_detail::serverOf(node, folder, site));
    readSetups(out);
    return out;
}

} // namespace halab::deploy
