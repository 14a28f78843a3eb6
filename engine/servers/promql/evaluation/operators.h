#pragma once

// Binary operators and aggregations of blocks. Source: Prometheus 2.42 promql/engine.go.
// Operands may be used up. Once the flag stops them they give anything: who calls looks at it too.
// Elements with equal labels in the result are found by who calls.

#include "base/result.h"
#include "promql/annotations.h"
#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/evaluation/block.h"

#include <span>
#include <string>

namespace halab::promql {

struct BinaryContext {
    const Binary& node;
    std::size_t steps;
    const Semantics& semantics;
    const StopFlag& stop;
};

/// What an operator makes of two numbers. Comparisons keep the left one or nothing.
struct Outcome {
    double value = 0;
    bool keep = true;
    bool isNothing = false; ///< not even of a comparison that gives 1 or 0: the operands do not fit together
};
Outcome applyOperator(Token op, double left, double right);
/// Of an element that may be a native histogram.
Outcome applyOperator(const Semantics& semantics, Token op, double left, double right);
/// Whether results are no longer the metric.
bool dropsName(Token op, const Semantics& semantics);

/// The rows of another block behind its own.
void appendAll(Block& block, Block&& other);

/// Comparisons give 1 or 0.
Block binaryScalars(const BinaryContext& context, Block left, const Block& right);
/// The scalar has a value for each step and stands left if `swapped`.
Block binaryVectorScalar(const BinaryContext& context, Block vector, std::span<const double> scalar, bool swapped);
/// and, or, unless, and element-wise operators with matching. Errors in the real words.
Result<Block> binaryVectors(const BinaryContext& context, Block left, Block right);
/// Element-wise: every element of the many side meets at most one of the one side.
Result<Block> join(const BinaryContext& context, Block left, Block right);

/// What an aggregation is given beside the vector.
struct AggregationParameter {
    std::span<const double> numbers; ///< by step: topk, bottomk, quantile
    std::string label; ///< count_values
};

struct AggregationContext {
    const Aggregate& node;
    const AggregationParameter& parameter;
    std::size_t steps;
    const Semantics& semantics;
    const StopFlag& stop;
    Annotations* annotations; ///< null where the version has none
};

Result<Block> aggregate(const AggregationContext& context, Block vector);
/// Checks the parameter of topk, bottomk, limitk or limit_ratio at all steps. Returns false if it never selects anything.
Result<bool> validateSelectionParameter(const AggregationContext& context);
/// topk and bottomk.
Result<Block> aggregateTop(const AggregationContext& context, Block vector);
/// limitk and limit_ratio.
Result<Block> aggregateSome(const AggregationContext& context, Block block);
/// How many a number asks for: the k of topk. Below 1 nothing is.
Result<std::size_t> elementsWanted(double k);

} // namespace halab::promql
