#pragma once

// Provides the explanation shown on controls that are disabled for a watched live cluster.

#include "exercise/snapshot.h"

#include <QString>

namespace halab::app {

/// Returns the user-visible reason why nothing can be changed if `snapshot` shows live servers, which HA Lab only
/// watches. Returns an empty string for a lab, although a lab's past is read-only too.
QString readOnlyReason(const lab::Snapshot& snapshot);

} // namespace halab::app
