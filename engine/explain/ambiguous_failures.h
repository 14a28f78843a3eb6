#pragma once

// Diagnoses failures that could belong to any of several flushed groups, because their log lines name no group.

#include "explain/causes.h"

#include <string_view>

namespace halab::explain {

inline constexpr std::string_view ambiguousGroupCause = "group-not-named";

/// Counts the attempts among the group's ambiguous failures that may have been delivered.
int countAmbiguousAttempts(const GroupHistory& history);

/// Builds the diagnosis for a group with at least one ambiguous failure.
Diagnosis diagnoseAmbiguousFailures(const GroupHistory& history);

} // namespace halab::explain
