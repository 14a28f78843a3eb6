#pragma once

// Files that are about Prometheus or Alertmanager, and that no source reads: Ansible, Terraform, a Vagrantfile. People
// want to hear which these are, and what they can give HA Lab instead.

#include "deploy/sources/source.h"

#include <string>
#include <string_view>

namespace halab::deploy {

/// Whether the name of one of the two programs stands in a text.
bool speaksOfServers(std::string_view text);

/// Adds a gap for each tool, at its file that says most about the servers, and one for each other file that starts a
/// server. After all sources.
void noteOtherTools(Reading& reading);

/// Why no server was found.
std::string whyNothingIsThere(const Reading& reading);

} // namespace halab::deploy
