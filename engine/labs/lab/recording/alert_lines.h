#pragma once

// Reads and writes the member "alerts" of a node in a recording, for view_lines.cpp. Releases up to 1.3 ignore it.

#include "lab/recording/fields.h"
#include "model/held_alert.h"

namespace halab::lab::recording_lines {

void writeHeldAlerts(json::Writer& out, Time start, const model::HeldAlerts& alerts);
/// Parses the alerts of `node`. Marks it as invalid if one is malformed.
model::HeldAlerts readHeldAlerts(FieldReader& node, Time start);

} // namespace halab::lab::recording_lines
