#pragma once

// Converts log lines about silences to trace events for the live views. Stories get silences from other sources.

#include "explain/logs/log_line.h"
#include "host/trace.h"

#include <optional>

namespace halab::explain {

/// Converts an Alertmanager log line about a silence to a trace event. Recognizes the creation, update and expiry of a
/// silence through the API, and its arrival by gossip. Returns std::nullopt for other lines, and for gossiped silences
/// logged as text. The caller must set the event's node.
std::optional<Event> parseSilenceEvent(const LogLine& line);

} // namespace halab::explain
