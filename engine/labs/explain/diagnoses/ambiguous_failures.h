#pragma once

// Diagnoses failures that could belong to any of several flushed groups, because their log lines name no group.

#include "explain/diagnoses/causes.h"

#include <string_view>

namespace halab::explain {

inline constexpr std::string_view ambiguousGroupCause = "group-not-named";

/// Counts the attempts in `history.ambiguousFailures` that may have reached the receiver. A failure is ambiguous if its
/// log line could belong to this group or to another group.
int countAmbiguousAttempts(const GroupHistory& history);

/// Explains that a notification failed but the log does not say for which group. `history.ambiguousFailures` must not
/// be empty.
Diagnosis diagnoseAmbiguousFailures(const GroupHistory& history);

} // namespace halab::explain
