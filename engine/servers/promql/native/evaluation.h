#pragma once

// Evaluates operators, aggregations and functions on native histograms. They are used only if Semantics::histograms is
// set.
// Source: Prometheus 3.5 promql/engine.go, functions.go.

#include "promql/evaluation/operators.h"
#include "promql/functions.h"
#include "promql/native/histogram_store.h"

#include <optional>
#include <string>

namespace halab::promql::native {

bool hasHistogram(std::span<const double> values);
bool hasHistogram(std::span<const model::Sample> samples);

/// Applies a PromQL binary operator. At least one operand must be a boxed histogram: a NaN whose bits refer to a native
/// histogram in `store`.
Outcome applyBinaryOperator(HistogramStore& store, Token op, double left, double right);

/// Handles the native histograms in the input of an aggregation. Returns the result if the operator is sum or avg and
/// `block` contains histograms. Otherwise returns std::nullopt, and the caller must run the float aggregation. If the
/// operator ignores histograms, as min does, the histograms are first removed from `block`.
std::optional<Result<Block>> aggregate(const AggregationContext& context, Block& block);

/// Evaluates a range function on a window that contains a histogram. Returns false if there is no result.
bool callRangeFunction(const Function& function, const Window& window, double& result);
/// Removes the native histograms from a call's arguments. The arguments are unchanged if the called function treats
/// histograms like floats, as label_replace does. For a histogram_* call, returns the results for the removed
/// histograms. For any other call, returns an empty block.
Block consumeHistogramArguments(const BlockCall& call);

/// Formats a sample value for use as a label value. `value` is either a float or a NaN-boxed reference to a native
/// histogram.
std::string formatAsLabelValue(const Semantics& semantics, double value);

} // namespace halab::promql::native
