#pragma once

// Converts discovered target groups into the Alertmanager URLs that alerts are sent to (notifier.go,
// AlertmanagerFromGroup).

#include "base/result.h"
#include "prometheus/config/config.h"
#include "prometheus/target_url.h"

#include <string>
#include <vector>

namespace halab::prometheus {

/// The alerts endpoint of an Alertmanager.
using AlertmanagerTarget = TargetUrl;

struct DiscoveredAlertmanagers {
    std::vector<AlertmanagerTarget> targets; ///< The endpoints to send alerts to, without duplicates.
    std::vector<std::string> dropped; ///< the URLs dropped by relabelling
    std::vector<Error> errors; ///< One error for each discovered Alertmanager target that is invalid.
};

DiscoveredAlertmanagers findAlertmanagers(const AlertmanagerConfig& config, const std::vector<TargetGroup>& groups);

} // namespace halab::prometheus
