#pragma once

// Predicts the labels with which an alert reaches Alertmanager, for the routing rules of `halab check`. The files show
// the labels of static targets, but not those that a metric brings, so a label can be unknown.

#include "lint/deployment_view.h"
#include "model/labels.h"

#include <set>
#include <string>
#include <vector>

namespace halab::lint {

struct PredictedAlert {
    const deploy::DeployedServer* server = nullptr;
    const deploy::AlertRule* rule = nullptr;
    model::Labels labels = {};
    bool isHeartbeat = false;
    bool isDropped = false; ///< Relabelling drops the alert, whatever labels its series has.

    bool isKnown(const std::string& label) const;
    deploy::Tristate matches(const std::vector<model::Matcher>& matchers) const;
};

/// Returns the alerts of `prometheus` as it sends them to `entry`. Only the labels in `names` may be queried
/// afterwards. `severity`, even if mistyped, is assumed never to come from a series.
std::vector<PredictedAlert> predictAlerts(const DeploymentView& view, const deploy::DeployedServer& prometheus,
    const deploy::AlertmanagerTargets& entry, std::set<std::string> names);

} // namespace halab::lint
