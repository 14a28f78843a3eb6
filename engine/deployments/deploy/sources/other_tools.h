#pragma once

// Reports files that concern Prometheus or Alertmanager but have an unsupported format (Ansible, Terraform, a
// Vagrantfile), and suggests what to give HA Lab instead.

#include "deploy/sources/source.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Returns true if `text` contains "prometheus" or "alertmanager", ignoring case.
bool mentionsServers(std::string_view text);

inline constexpr std::string_view liveCheckCommand = "halab check http://PROMETHEUS:9090 http://ALERTMANAGER:9093";

struct UnsupportedToolUse {
    std::string_view tool; ///< Its name, such as "Ansible".
    std::string file; ///< Its most relevant file.
    std::string advice; ///< What to check instead.
};

/// Returns the unsupported tools whose files mention Prometheus or Alertmanager.
std::vector<UnsupportedToolUse> findUnsupportedTools(const DeploymentInput& input);

/// Reports input files in unsupported formats. Each unsupported tool gets one Gap, located at the tool's most relevant
/// file. Any other unread file gets a Gap if it appears to start a server. Call this after all deployment readers have
/// run.
void reportUnsupportedTools(DeploymentInput& input);

/// Returns a message that explains why the input yielded no server.
std::string explainNoServers(const DeploymentInput& input);

/// Returns true for a flag with which a Thanos ruler, vmalert, or the ruler of Loki or Mimir finds its Alertmanagers.
bool namesAlertmanagers(const ServerFlag& flag);

/// Returns the gap for a program other than Prometheus that sends alerts.
Gap otherSenderGap(const std::string& name, const SourceLocation& location);

} // namespace halab::deploy
