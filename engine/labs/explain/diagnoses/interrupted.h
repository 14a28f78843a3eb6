#pragma once

// Detects notifications that were in flight when their Alertmanager stopped, crashed or reloaded. They may have been
// delivered, but have no notification log entry and are therefore sent again.

#include "explain/diagnoses/attempts.h"

#include <string>
#include <vector>

namespace halab::explain {

/// Returns why a send was cancelled, e.g. "a was stopped before the answer came", or an empty string for other
/// failures.
std::string describeInterruption(const ClusterHistory& clusterHistory, const HistoryEvent& gaveUp);

/// Infers notification sends that were cut short by a crash or by the end of a log. The evidence is a flush with no
/// logged outcome, followed by a notification with the same alerts. Considers only Alertmanagers at cluster position 0,
/// because they send without waiting for peers.
std::vector<SendOutcome> findInterruptedSends(
    const ClusterHistory& clusterHistory, const ClusterTimeline& cluster, const GroupHistory& history);

} // namespace halab::explain
