#pragma once

// Converts log lines about silences to trace events for the live views. Stories get silences from other sources.

#include "explain/log_line.h"
#include "host/trace.h"

#include <optional>

namespace halab::explain {

/// Returns the event for a silence that was created, updated or expired through the API, or received by gossip. The
/// caller sets its node. Returns std::nullopt for other lines, and for gossiped silences logged as text.
std::optional<Event> parseSilenceEvent(const LogLine& line);

} // namespace halab::explain
