#pragma once

// Reports files that concern Prometheus or Alertmanager but have an unsupported format (Ansible, Terraform, a
// Vagrantfile), and suggests what to give HA Lab instead.

#include "deploy/sources/source.h"

#include <string>
#include <string_view>

namespace halab::deploy {

/// Returns true if `text` contains "prometheus" or "alertmanager", ignoring case.
bool mentionsServers(std::string_view text);

/// Reports input files in unsupported formats. Each unsupported tool gets one Gap, located at the tool's most relevant
/// file. Any other unread file gets a Gap if it appears to start a server. Call this after all deployment readers have
/// run.
void reportUnsupportedTools(DeploymentInput& input);

/// Returns a message that explains why the input yielded no server.
std::string explainNoServers(const DeploymentInput& input);

/// Returns the gap for a program other than Prometheus that sends alerts.
Gap otherSenderGap(const std::string& name, const SourceLocation& location);

} // namespace halab::deploy
