#pragma once

// Parses Alertmanager and Prometheus log lines into history events.

#include "explain/history/cluster_history.h"
#include "explain/logs/log_line.h"
#include "model/labels.h"

#include <optional>
#include <string_view>
#include <vector>

namespace halab::explain {

/// Returns the event that the log line reports, or std::nullopt if the line is irrelevant, as most lines are. The
/// caller sets the event's `member` (the Alertmanager's name) and source location.
std::optional<HistoryEvent> parseHistoryEvent(const LogLine& line);

/// Returns true if parseHistoryEvent() knows lines with this message, even if it ignores some of them.
bool isKnownLogMessage(std::string_view message);

/// Redacts the secrets of URLs among the group's labels. parseHistoryEvent() does this, and redacts errors.
void redactGroupKeys(HistoryEvent& event);

/// Splits each GaveUp event that covers several integrations into one event per integration. `events` must be sorted by
/// time.
void splitCombinedFailures(std::vector<HistoryEvent>& events);

/// Returns the labels in a "Received alert" line. Empty for releases that log only the alert name.
model::Labels alertLabels(const LogLine& line);

} // namespace halab::explain
