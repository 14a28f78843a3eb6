#pragma once

// Computes how long a trial must wait for an alert.

#include "base/time.h"
#include "deploy/deployment.h"

#include <string>

namespace halab::export_trial {

/// Upper bounds for the time from the cause of an alert to its notification.
struct AlertDelay {
    Duration inNewGroup{};
    Duration inExistingGroup{}; ///< An aggregation group that has notified before waits for its group_interval.
    Duration untilRepeated{}; ///< From one notification to its reminder.
};

/// Adds up the scrape and evaluation intervals, the ranges and `for` of the rules named `alert`, and the waits of their
/// routes.
AlertDelay longestAlertDelay(const deploy::Deployment& deployment, const std::string& alert);

} // namespace halab::export_trial
