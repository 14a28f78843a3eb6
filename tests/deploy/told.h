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
inline std::string told(const halab::deploy::Text& text) { return text.known ? text.value : "?"; }
inline std::string told(halab::deploy::Answer answer)
{
    return answer == halab::deploy::Answer::Yes ? "yes" : answer == halab::deploy::Answer::No ? "no" : "?";
}

/// Returns "address:host port:container port", followed by "t" for TCP and "u" for UDP.
inline std::string told(const halab::deploy::Published& port)
{
    return port.address + ":" + std::to_string(port.outside) + ":" + std::to_string(port.port) + (port.tcp ? "t" : "") +
        (port.udp ? "u" : "");
}

/// Formats one property of a server: "names", "flags", "env", "files", "ports", "gossip", "data", "address", "machine",
/// "version", "kind" or "place".
inline std::string told(const halab::deploy::Server& server, std::string_view what)
{
    std::vector<std::string> out;
    if (what == "names") {
        out = server.names;
        if (!server.areNamesKnown)
            out.emplace_back("…");
    } else if (what == "flags") {
        for (const auto& flag : server.flags)
            out.push_back(flag.name + "=" + told(flag.value));
        if (!server.areFlagsKnown)
            out.emplace_back("…");
    } else if (what == "env") {
        for (const auto& [name, value] : server.environment)
            out.push_back(name + "=" + told(value));
        if (!server.isEnvironmentKnown)
            out.emplace_back("…");
    } else if (what == "files") {
        for (const auto& file : server.files)
            out.push_back(file.path + (file.document.known ? "" : "?") + (file.isMountedAlone ? "!" : ""));
    } else if (what == "ports" || what == "gossip") {
        for (const auto& port : what == "ports" ? server.published : server.gossipWays)
            out.push_back(told(port));
    } else if (what == "data" && !server.data.path.empty()) {
        out = {server.data.path, told(server.data.outlivesServer)};
    } else if (what == "address") {
        out = {told(server.knowsItsAddress)};
    } else if (what == "machine") {
        out = {server.machine};
    } else if (what == "version" && server.version) {
        out = {std::to_string(server.version->major) + "." + std::to_string(server.version->minor) + "." +
            std::to_string(server.version->patch)};
    } else if (what == "kind") {
        out = {server.kind == halab::deploy::Kind::Prometheus      ? "P"
                : server.kind == halab::deploy::Kind::Alertmanager ? "A"
                                                                   : "-"};
    } else if (what == "place") {
        out = {server.place.file + ":" + std::to_string(server.place.line)};
    }
    return joined(out, " ");
}

/// Returns a line "NAME: …" for each server, with the requested properties separated by " | ".
inline std::vector<std::string> told(const halab::deploy::Deployment& deployment, const std::vector<std::string>& asked)
{
    std::vector<std::string> out;
    for (const auto& server : deployment.servers) {
        std::string line = server.name + ":";
        for (const auto& what : asked)
            line += (line.ends_with(":") ? " " : " | ") + told(server, what);
        out.push_back(line);
    }
    return out;
}

} // namespace halab::test
