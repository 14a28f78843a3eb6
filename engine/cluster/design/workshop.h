#pragma once

// Nodes with the configuration of the workshop's chapter (conf/high_availability), for a cluster of these nodes.

#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The title of a cluster that has these files: its intervals are the workshop's, and not its owner's.
inline constexpr char workshopTitle[] = "Your own cluster";

/// The first of its kind in a cluster with these others: "prometheus-1", "alertmanager-1", "webhook", "app". It scrapes
/// and tells all that are there.
NodeSpec workshopNode(NodeKind kind, const std::vector<NodeSpec>& others);

} // namespace halab::lab
