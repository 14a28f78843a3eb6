#pragma once

// Determines which release a lab node emulates: the one that `like` selects for the node or the lab, otherwise the
// default. All code that checks, describes or exports a node uses this.

#include "alertmanager/traits.h"
#include "exercise/exercise.h"
#include "prometheus/traits.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns the value of --like, or an empty string. If the flag is repeated, the last value wins, as in the servers.
std::string_view likeFlagValue(const std::vector<std::string>& arguments);

const prometheus::Traits& prometheusReleaseOf(const NodeSpec& node);
const alertmanager::Traits& alertmanagerReleaseOf(const NodeSpec& node);
/// Returns the name of the release that `arguments` select, such as "0.33". Returns an empty string if `kind` is
/// neither a Prometheus nor an Alertmanager.
std::string releaseNameOf(NodeKind kind, const std::vector<std::string>& arguments);

/// Returns the --like flag for a Prometheus or Alertmanager with the workshop's files, such as "--like=3.5". The flag
/// selects the newest release whose emulation was compared with the real program.
std::string workshopReleaseFlag(NodeKind kind);

} // namespace halab::lab
