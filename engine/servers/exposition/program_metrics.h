#pragma once

// The process_* and promhttp_* metrics that client_golang adds to every program's /metrics. The go_* metrics are
// omitted rather than faked, because there is no Go runtime.

#include "exposition/registry.h"
#include "host/host.h"

namespace halab::exposition {

/// Registers the process_* metrics. The start time is that of the node, because in a lab the real process starts before
/// its nodes. `includeNetworkMetrics` adds the network byte counters that newer upstream releases expose.
void declareProcessMetrics(Host& host, Registry& metrics, bool includeNetworkMetrics);

/// Registers the request counters of /metrics. Returns the counter to increment for each successful response.
Scalar& declareScrapeCounter(Registry& metrics);

} // namespace halab::exposition
