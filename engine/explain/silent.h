#pragma once

#include "explain/attempts.h"
#include "explain/causes.h"

#include <vector>

namespace halab::explain {

/// Why no receiver has accepted a notification about a group that was flushed. `sendings`: attempts that failed.
Explanation explainSilence(
    const Record& record, const Cluster& cluster, const GroupHistory& history, const std::vector<Sending>& sendings);

} // namespace halab::explain
