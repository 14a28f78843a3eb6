#include "deploy/sources/lab.h"

#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/release.h"
#include "deploy/paths.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"

#include <optional>
#include <string>
#include <utility>

namespace halab::deploy {

namespace {

ServerKind toServerKind(lab::NodeKind kind)
{
    if (kind == lab::NodeKind::Prometheus)
        return ServerKind::Prometheus;
    return kind == lab::NodeKind::Alertmanager ? ServerKind::Alertmanager : ServerKind::Other;
}

/// Returns the Prometheus or Alertmanager release that the node emulates, or std::nullopt for other nodes.
std::optional<Version> emulatedVersion(const lab::NodeSpec& node)
{
    if (node.kind == lab::NodeKind::Prometheus)
        return versionOfImage(":" + std::string(lab::prometheusReleaseOf(node).name));
    if (node.kind == lab::NodeKind::Alertmanager)
        return versionOfImage(":" + std::string(lab::alertmanagerReleaseOf(node).name));
    return std::nullopt;
}

/// Parses an argument such as "--cluster.peer=alertmanager-1:9094" or "--web.enable-lifecycle".
ServerFlag parseNodeFlag(const std::string& argument, const SourceLocation& location)
{
    const auto equals = argument.find('=');
    const auto name = argument.substr(2, equals == std::string::npos ? equals : equals - 2);
    return {.name = name,
        .value = {.value = equals == std::string::npos ? "" : argument.substr(equals + 1), .location = location}};
}

std::optional<ServerAlias> toServerAlias(const lab::NodeSpec& node, const std::string& name)
{
    constexpr auto suffix = kernel::HostAliasTable::machineScopeSuffix;
    auto alias = lab::parseHostAlias(name);
    if (!alias)
        return std::nullopt;
    const bool isScoped = alias->name.ends_with(suffix);
    const bool isOwnPort = alias->port == 0 || alias->port == lab::kindOf(node.kind).secondaryPort;
    return ServerAlias{.host = alias->name.substr(0, alias->name.size() - (isScoped ? suffix.size() : 0)),
        .port = alias->port,
        .serverPort = alias->inside != 0 ? alias->inside
            : isOwnPort                  ? alias->port
                                         : node.webPort,
        .isMachineLocal = isScoped || alias->name == "localhost"};
}

ServiceFrontend makeBalancerFrontend(
    const lab::NodeSpec& balancer, const std::vector<lab::NodeSpec>& nodes, const DeployedServer& server)
{
    ServiceFrontend out{.names = {balancer.name},
        .site = server.site,
        .hasSessionAffinity = Tristate::No,
        .servers = {},
        .ports = {},
        .location = server.location,
        .isProxy = true};
    for (const ServerAlias& alias : server.aliases)
        out.names.push_back(alias.host);
    const lab::NodeNameResolver names(nodes);
    for (const SourceValue* target : server.flagsNamed("target"))
        for (std::string& name : names.resolve(balancer, target->value))
            out.servers.push_back(std::move(name));
    return out;
}

DeployedServer makeLabServer(const lab::NodeSpec& node, const std::string& folder, const lab::Site& site)
{
    const SourceLocation location{.file = folder + "/lab.yaml"};
    DeployedServer server;
    server.kind = toServerKind(node.kind);
    server.name = node.name;
    server.location = location;
    server.version = emulatedVersion(node);
    for (const std::string& argument : node.arguments)
        server.flags.push_back(parseNodeFlag(argument, location));
    for (const auto& [name, value] : node.environment)
        server.environment[name] = {.value = value, .location = location};
    server.environment.try_emplace(
        "HOSTNAME", SourceValue{.value = node.name, .location = location}); // as in a container
    for (const auto& [path, text] : node.originalFiles)
        server.files.push_back({.path = path,
            .document = makeDocument(text, {.file = resolvePath(folder, node.sources.at(path)), .line = 1}),
            .mountLocation = location});
    for (const auto& [nodePort, hostPort] : node.publish)
        server.publishedPorts.push_back(
            {.port = nodePort, .address = "127.0.0.1", .hostPort = hostPort, .location = location});
    const SourceValue* data = server.flag(server.kind == ServerKind::Prometheus ? "storage.tsdb.path" : "storage.path");
    const std::string path = data != nullptr ? data->value : "data";
    server.storage = {.path = path,
        .identity = (node.sharesDisk ? "the disk that is shared" : node.name) + "/" + normalizePath(path),
        .outlivesServer = node.hasVolume ? Tristate::Yes : Tristate::No,
        .location = location};
    server.detectsOwnAddress = Tristate::Yes;
    server.machine = node.name; // each node is a separate host
    const auto* machine = site.machine(node.machine);
    server.placement = {.machine = node.machine,
        .zone = machine != nullptr ? machine->zone : "",
        .source = ServerPlacement::Source::Design,
        .mayShareMachine = node.mayShareMachine,
        .address = lab::isPlainIpAddress(node.machine) ? node.machine
            : machine != nullptr                       ? machine->address
                                                       : ""};
    server.site = folder;
    server.names = {node.name};
    for (const std::string& name : node.names)
        if (auto alias = toServerAlias(node, name))
            server.aliases.push_back(std::move(*alias));
    server.expectsDownAlert = node.isWatched;
    return server;
}

} // namespace

Deployment makeLabDeployment(const std::vector<lab::NodeSpec>& nodes, const std::string& folder, const lab::Site& site)
{
    Deployment out;
    out.isLab = true;
    for (const lab::NodeSpec& node : nodes) {
        out.servers.push_back(makeLabServer(node, folder, site));
        if (node.kind == lab::NodeKind::Balancer)
            out.frontends.push_back(makeBalancerFrontend(node, nodes, out.servers.back()));
    }
    readSetups(out);
    return out;
}

} // namespace halab::deploy
