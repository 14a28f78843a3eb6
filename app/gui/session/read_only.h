#pragma once

// Provides the explanation shown on controls that are disabled for a watched live cluster.

#include "exercise/snapshot.h"

#include <QString>

namespace halab::app {

/// Returns the message "HA Lab only reads from running servers" if `snapshot` shows a real cluster that is being
/// watched. Returns an empty string for a lab, even when the user views its read-only past.
QString readOnlyReason(const lab::Snapshot& snapshot);

} // namespace halab::app
