#pragma once

// Creates nodes with the configuration of the workshop's high-availability chapter (conf/high_availability), adapted to
// a given cluster.

#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The title of a cluster that uses the workshop's files. It indicates that the intervals are the workshop's, not the
/// user's.
inline constexpr char workshopTitle[] = "Your own cluster";

/// Returns the first node of its kind for a cluster, such as "prometheus-1", "alertmanager-1", "webhook" or "app". It
/// is configured to scrape and send to the nodes in `others`.
NodeSpec workshopNode(NodeKind kind, const std::vector<NodeSpec>& others);

} // namespace halab::lab
