#pragma once

// Diagnoses a notification about inhibited alerts that a restarted Alertmanager sent before it had received the
// inhibiting alert again.

#include "explain/diagnoses/causes.h"

#include <optional>

namespace halab::explain {

/// Returns a diagnosis if the group of `sent` was inhibited before its sender's last start, and again afterwards.
std::optional<Diagnosis> diagnoseLapsedInhibition(const ClusterTimeline& cluster, const NotificationRef& sent);

} // namespace halab::explain
