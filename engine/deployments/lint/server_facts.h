#pragma once

// Derives the effective settings of a server from its flags, its environment and the program's defaults.

#include "base/time.h"
#include "deploy/deployment.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

/// The parts of "host:port". The port is 0 if the address has none.
struct HostAndPort {
    std::string host;
    std::uint16_t port = 0;
};
HostAndPort parseHostAndPort(std::string_view address);

bool isLoopback(std::string_view host);
/// Returns the server's listen address if it is a dedicated loopback address such as "127.0.0.2", which lets several
/// servers share one computer. Otherwise returns an empty string.
std::string dedicatedLoopbackOf(const deploy::DeployedServer& server);
bool isIpLiteral(std::string_view host);

std::uint16_t webPortOf(const deploy::DeployedServer& server);
std::uint16_t gossipPortOf(const deploy::DeployedServer& server);
/// Returns true if an empty --cluster.listen-address disables gossip.
bool isGossipOff(const deploy::DeployedServer& server);
/// Returns the server's route prefix, such as "/alertmanager", or an empty string for the root.
std::string webPathOf(const deploy::DeployedServer& server);
/// Returns the value of a duration flag, or `defaultValue` if it is not set. Returns std::nullopt if the value is
/// unknown or invalid.
std::optional<Duration> durationOfFlag(
    const deploy::DeployedServer& server, std::string_view flag, Duration defaultValue);
bool isContainer(const deploy::DeployedServer& server);
/// Returns true if the server shares the network namespace of its machine.
bool isOnHostNetwork(const deploy::DeployedServer& server);

/// Returns whether the server expands `${NAME}` in external labels.
deploy::Tristate expandsExternalLabels(const deploy::DeployedServer& server);
/// Returns the names of the $NAME and ${NAME} variables in `text`.
std::vector<std::string> variablesIn(std::string_view text);
/// Returns whether the server's process has a non-empty environment variable of this name.
deploy::Tristate hasVariable(const deploy::DeployedServer& server, const std::string& name);
/// Returns the external labels after variable expansion, or std::nullopt if any of them is unknown.
std::optional<std::map<std::string, std::string>> externalLabelsOf(const deploy::DeployedServer& server);

/// Returns true if all rule files exist and were read.
bool areAllRulesLoaded(const deploy::PrometheusSetup& setup);
/// Returns true if the Prometheus has Alertmanager targets and has, or may have, alerting rules.
bool maySendAlerts(const deploy::PrometheusSetup& setup);
/// Returns true if `entry` has a static target or uses service discovery. An empty `targets:` list does not count.
bool hasAlertmanagerTargets(const deploy::AlertmanagerTargets& entry);

/// Joins names as "a", "a and b" or "a, b and c".
std::string joinWithAnd(const std::vector<std::string>& names);
std::string formatServerNames(const std::vector<const deploy::DeployedServer*>& servers);
/// Returns the display name of `kind`, in singular or plural according to `count`: "Prometheus", "Prometheus servers",
/// "Alertmanager" or "Alertmanagers".
std::string kindName(deploy::ServerKind kind, std::size_t count);

/// Returns true for a Prometheus in agent mode, which only forwards samples and has no rules.
bool isAgent(const deploy::DeployedServer& server);

/// Returns true if `server` is one of several shards, and no other server scrapes the same targets.
bool isUnreplicatedShard(const deploy::Deployment& deployment, const deploy::DeployedServer& server);

/// Returns true if every Prometheus' alerting rules were read, including a chart's default rules.
bool wereAllRulesRead(const deploy::Deployment& deployment);

/// Returns true for a value of the `severity` label that is meant to wake somebody.
bool isPagingSeverity(std::string_view severity);

/// Returns true if a name such as "null" or "blackhole" shows that the receiver discards alerts on purpose.
bool isDiscardReceiverName(std::string_view name);

/// Returns true if a flag lets other programs push samples to this Prometheus.
bool mayReceiveSamples(const deploy::DeployedServer& server);

} // namespace halab::lint
