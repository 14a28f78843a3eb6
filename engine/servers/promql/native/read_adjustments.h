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

/// Finds a selector whose histograms can be read without their buckets. Returns the first selector of `expr` if it is
/// inside histogram_count(), histogram_sum() or histogram_avg(), and nullptr otherwise. As in Prometheus, later
/// selectors are ignored. A call at the root of `expr` counts only if it is step-invariant.
const VectorSelector* findStatsOnlySelector(const Expr& expr);
/// Replaces each native histogram in `values` with a copy that has only its count, sum and reset hint. A histogram is
/// encoded as a NaN that refers to an entry of `store`.
void stripBuckets(HistogramStore& store, std::span<double> values);
void stripBuckets(HistogramStore& store, std::vector<model::Sample>& samples);

/// Sets the counter reset hint of each native histogram in `samples` to Unknown, as in the result of a subquery. Gauge
/// histograms are unchanged.
void clearResetHints(HistogramStore& store, std::vector<model::Sample>& samples);

/// Sets the counter reset hints of `samples` to what the TSDB would return. The TSDB knows only whether a histogram
/// continues the previous sample. A counter's hint therefore becomes NotReset or Unknown.
void applyStorageHints(HistogramStore& store, std::vector<model::Sample>& samples);

} // namespace halab::promql::native
