#pragma once

// Diagnoses failures that could belong to any of several flushed groups, because their log lines name no group.

#include "explain/causes.h"

#include <string_view>

namespace halab::explain {

inline constexpr std::string_view ambiguousGroupCause = "group-not-named";

/// Counts the failed attempts that may have been delivered, among the failures that may belong either to this group or
/// to another one.
int countAmbiguousAttempts(const GroupHistory& history);

/// Builds the diagnosis for a group that has at least one failure which may instead belong to another group.
Diagnosis diagnoseAmbiguousFailures(const GroupHistory& history);

} // namespace halab::explain
