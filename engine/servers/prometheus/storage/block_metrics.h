#pragma once

// Placeholder metrics for the TSDB features that this storage lacks.

#include "exposition/registry.h"

namespace halab::prometheus {

/// Declares the metrics about blocks, compaction and too-old samples. They start at 0, as in a Prometheus that has not
/// written its first block, so that rules and dashboards find the series.
void declareBlockMetrics(exposition::Registry& metrics);

} // namespace halab::prometheus
