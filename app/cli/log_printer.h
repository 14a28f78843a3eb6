#pragma once

// The log of a node that is a program of its own: the trace's `log` events as lines.

#include "host/trace.h"

#include <string>

namespace halab::app {

/// How a release of the originals begins its lines.
enum class LogStyle {
    GoKit, ///< ts=… caller=… level=info, in JSON sorted by key
    Slog, ///< time=… level=INFO source=…, in JSON in this order
};

/// The line of a log event, without a newline: its head, `component=… msg=…` and the event's own fields, or the same as a
/// JSON object.
std::string logLine(const Event& event, bool json, LogStyle style = LogStyle::GoKit);

/// 0 debug … 3 error; 1 for a word that is none of them.
int logLevelRank(std::string_view level);

} // namespace halab::app
