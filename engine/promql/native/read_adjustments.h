#pragma once

// Reproduces how native histograms lose their buckets or reset hints when Prometheus reads them from the TSDB or from a
// subquery.
// Source: Prometheus 3.5 promql/engine.go, promql/histogram_stats_iterator.go.

#include "model/sample.h"
#include "promql/ast.h"
#include "promql/native/histogram_store.h"

#include <span>
#include <vector>

namespace halab::promql::native {

/// Returns the selector whose buckets need not be read, because it is inside histogram_count(), histogram_sum() or
/// histogram_avg(). Returns nullptr if there is none. Like Prometheus, it considers only the first selector.
const VectorSelector* findStatsOnlySelector(const Expr& expr);
/// Replaces each boxed histogram with one that has only its count, sum and reset hint.
void stripBuckets(HistogramStore& store, std::span<double> values);
void stripBuckets(HistogramStore& store, std::vector<model::Sample>& samples);

/// Sets the hints of counter histograms to Unknown, as they are in the result of a subquery.
void clearResetHints(HistogramStore& store, std::vector<model::Sample>& samples);

/// Replaces the hints with those that the TSDB would return. It knows only whether a histogram continues the previous
/// one, so a counter's hint becomes NotReset or Unknown.
void applyStorageHints(HistogramStore& store, std::vector<model::Sample>& samples);

} // namespace halab::promql::native
