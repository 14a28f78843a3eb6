#pragma once

// Diagnoses groups that were flushed but never notified successfully.

#include "explain/diagnoses/attempts.h"
#include "explain/diagnoses/causes.h"

#include <vector>

namespace halab::explain {

/// Explains why no receiver accepted a notification for the alert group in `history`. `outcomes` lists that group's
/// failed sends.
NotificationExplanation explainMissingNotification(const ClusterHistory& clusterHistory, const ClusterTimeline& cluster,
    const GroupHistory& history, const std::vector<SendOutcome>& outcomes);

} // namespace halab::explain
