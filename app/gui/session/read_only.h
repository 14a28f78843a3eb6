#pragma once

// Provides the explanation shown on controls that are disabled for a watched live cluster.

#include "exercise/snapshot.h"

#include <QString>

namespace halab::app {

/// Returns the "only reads from running servers" message if `snapshot` shows a watched live cluster. Returns an empty
/// string for a lab, although a lab's past is read-only too.
QString readOnlyReason(const lab::Snapshot& snapshot);

} // namespace halab::app
