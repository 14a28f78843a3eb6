#pragma once

// Creates nodes with the configuration of the workshop's high-availability chapter (conf/high_availability), adapted to
// a given cluster.

#include "exercise/exercise.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The title of a cluster that is built from HA Lab's default (workshop) configuration files. In an older
/// cluster, it also marks the intervals as the workshop's.
inline constexpr char workshopTitle[] = "Your own cluster";

/// Creates the default spec for a cluster's first node of the given kind. The node is named "prometheus-1",
/// "alertmanager-1", "webhook" or "app", for example. Its configuration refers to the nodes in `others`, as scrape
/// targets or as destinations for alerts and notifications.
NodeSpec workshopNode(NodeKind kind, const std::vector<NodeSpec>& others);
/// Creates the default spec for a node that refers to no other node. Its Alertmanager has one receiver, which drops all
/// alerts.
NodeSpec unlinkedWorkshopNode(NodeKind kind, const std::string& name);

/// Replaces the workshop's intervals in a default node with those that an export writes.
void useRealIntervals(NodeSpec& node);

/// Gives a default node the release and the evaluation interval that an export recommends.
void useRecommendedSettings(NodeSpec& node);

/// Gives the rule of a default node `urgentSeverity`, and makes its route group alerts by their name, too. Otherwise a
/// pager takes two different alerts for one incident.
void useRealAlertLabels(NodeSpec& node, const std::string& urgentSeverity);

} // namespace halab::lab
