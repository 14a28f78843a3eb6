#pragma once

// A server of somebody's deployment as a node of a lab: with its own files and those flags that mean something here.

#include "cluster/nodes/services.h"
#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <set>
#include <string>
#include <vector>

namespace halab::deploy {

/// A name that a node can have, and nobody has yet: "monitoring/prometheus:0" becomes "monitoring-prometheus-0".
std::string nodeName(std::string_view wanted, std::set<std::string>& taken);

/// Whether the lab sets this flag itself: where a node listens, and with which certificate.
bool isFlagOfLab(std::string_view name);

/// The server's node. Its names and peers are its caller's business. Errors are those of our own programs, with the
/// place in the user's file; `notes` says what was left out.
Result<lab::NodeSpec> nodeOf(const Server& server, std::set<std::string>& taken, std::vector<std::string>& notes);

/// Files of an Alertmanager's secrets (password_file, ca_file …) are needed by name only: each gets a text that does no
/// harm. Returns where those lead that hold an address, and who is asked for tokens.
std::vector<lab::ServicePlace> addSecrets(lab::NodeSpec& node);

/// For notes: "a, b and 12 more".
std::string someOf(const std::set<std::string>& names);
/// For notes: "compose.yaml:12".
std::string placeText(const Place& place);

/// Flags of a node by their name.
void setFlag(lab::NodeSpec& node, const std::string& name, std::vector<std::string> values);
std::vector<std::string> flagValues(const lab::NodeSpec& node, std::string_view name);

} // namespace halab::deploy
