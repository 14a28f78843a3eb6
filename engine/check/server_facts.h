#pragma once

// What the flags of a server come to, defaults of the programs included.

#include "base/time.h"
#include "deploy/deployment.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

/// "host:port" in its parts; the port is 0 where none is written.
struct HostAndPort {
    std::string host;
    std::uint16_t port = 0;
};
HostAndPort hostAndPort(std::string_view address);

bool isLoopback(std::string_view host);
/// "127.0.0.2", where it listens there alone: so several servers share one computer. Else empty.
std::string ownLoopbackOf(const Server& server);
bool isAddress(std::string_view host); ///< no name

std::uint16_t webPortOf(const Server& server);
std::uint16_t gossipPortOf(const Server& server);
/// `--cluster.listen-address=` switches gossip off.
bool isGossipOff(const Server& server);
/// The path below which it answers: "/alertmanager", or "" for all.
std::string webPathOf(const Server& server);
/// A flag's span, or the program's default. Nothing if somebody may have given another one.
std::optional<Duration> spanOfFlag(const Server& server, std::string_view flag, Duration usual);
bool isContainer(const Server& server);
/// Shares the network of its machine.
bool isOnHostNetwork(const Server& server);

/// Whether `${NAME}` in external labels becomes a value.
Answer fillsInVariables(const Server& server);
/// The names of the variables in a text.
std::vector<std::string> variablesIn(std::string_view text);
/// Whether the process has such a variable.
Answer hasVariable(const Server& server, const std::string& name);
/// As this server attaches them; nothing if one of them is not known.
std::optional<std::map<std::string, std::string>> externalLabelsOf(const Server& server);

/// All rule files are there and were read.
bool areRulesAtHand(const PrometheusSetup& setup);
/// Whether it may ever send an alert: it tells somebody, and has alerting rules, or some that are not at hand.
bool maySendAlerts(const PrometheusSetup& setup);
bool tellsAnybody(const AlertmanagerTargets& entry); ///< `targets:` with nothing below is an empty list

/// "a", "a and b", "a, b and c"
std::string spokenList(const std::vector<std::string>& names);
std::string spokenNames(const std::vector<const Server*>& servers);
/// "Prometheus", "Prometheus servers", "Alertmanager", "Alertmanagers"
std::string kindName(Kind kind, std::size_t count);

/// A Prometheus that hands all samples on, keeps nothing and has no rules.
bool isAgent(const Server& server);

} // namespace halab::deploy::lint
