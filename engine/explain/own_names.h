#pragma once

// No line says what a member is called in its cluster. It joins itself first, so the first name in its log is its own.
// But it listens a moment earlier, and a peer that starts at the same time can get in before it.

#include "explain/record.h"

#include <vector>

namespace halab::explain {

/// Takes out all visits. Where one came before a member's first join, the member's own name takes its place: the first
/// one during the start that is told once. A peer from `--cluster.peer` is told twice, as joined and as "rejoined".
/// `facts`: in order of time.
void putOwnNamesFirst(std::vector<Fact>& facts);

} // namespace halab::explain
