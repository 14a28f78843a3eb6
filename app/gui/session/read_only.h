#pragma once

#include "exercise/snapshot.h"

#include <QString>

namespace halab::app {

/// Why nothing can be changed in what a snapshot shows: these are running servers, which HA Lab only watches. Empty: it
/// is a lab's, whose past is read-only for other reasons.
QString whyReadOnly(const lab::Snapshot& snapshot);

} // namespace halab::app
