#pragma once

// Formats parts of a deployment as compact text, for the expected values of table-driven tests.

#include "base/text.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace halab::test {

/// Returns the value, or "?" if it is unknown.
inline std::string describeServers(const halab::deploy::SourceValue& text) { return text.known ? text.value : "?"; }
inline std::string describeServers(halab::deploy::Tristate answer)
{
    return answer == halab::deploy::Tristate::Yes ? "yes" : answer == halab::deploy::Tristate::No ? "no" : "?";
}

/// Returns "address:host port:container port", followed by "t" for TCP and "u" for UDP.
inline std::string describeServers(const halab::deploy::PublishedPort& port)
{
    return port.address + ":" + std::to_string(port.hostPort) + ":" + std::to_string(port.port) +
        (port.tcp ? "t" : "") + (port.udp ? "u" : "");
}

/// Formats one property of a server: "names", "flags", "env", "files", "ports", "gossip", "data", "address", "machine",
/// "version", "kind" or "place".
inline std::string describeServers(const halab::deploy::DeployedServer& server, std::string_view property)
{
    std::vector<std::string> out;
    if (property == "names") {
        out = server.names;
        if (!server.areNamesKnown)
            out.emplace_back("…");
    } else if (property == "flags") {
        for (const auto& flag : server.flags)
            out.push_back(flag.name + "=" + describeServers(flag.value));
        if (!server.areFlagsKnown)
            out.emplace_back("…");
    } else if (property == "env") {
        for (const auto& [name, value] : server.environment)
            out.push_back(name + "=" + describeServers(value));
        if (!server.isEnvironmentKnown)
            out.emplace_back("…");
    } else if (property == "files") {
        for (const auto& file : server.files)
            out.push_back(file.path + (file.document.known ? "" : "?") + (file.isMountedAlone ? "!" : ""));
    } else if (property == "ports" || property == "gossip") {
        for (const auto& port : property == "ports" ? server.publishedPorts : server.gossipIngressPorts)
            out.push_back(describeServers(port));
    } else if (property == "data" && !server.storage.path.empty()) {
        out = {server.storage.path, describeServers(server.storage.outlivesServer)};
    } else if (property == "address") {
        out = {describeServers(server.detectsOwnAddress)};
    } else if (property == "machine") {
        out = {server.machine};
    } else if (property == "version" && server.version) {
        out = {std::to_string(server.version->major) + "." + std::to_string(server.version->minor) + "." +
            std::to_string(server.version->patch)};
    } else if (property == "kind") {
        out = {server.kind == halab::deploy::ServerKind::Prometheus      ? "P"
                : server.kind == halab::deploy::ServerKind::Alertmanager ? "A"
                                                                         : "-"};
    } else if (property == "place") {
        out = {server.location.file + ":" + std::to_string(server.location.line)};
    }
    return joined(out, " ");
}

/// Returns a line "NAME: …" for each server, with the requested properties separated by " | ".
inline std::vector<std::string> describeServers(
    const halab::deploy::Deployment& deployment, const std::vector<std::string>& properties)
{
    std::vector<std::string> out;
    for (const auto& server : deployment.servers) {
        std::string line = server.name + ":";
        for (const auto& property : properties)
            line += (line.ends_with(":") ? " " : " | ") + describeServers(server, property);
        out.push_back(line);
    }
    return out;
}

} // namespace halab::test
