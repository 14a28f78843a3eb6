#pragma once

// Evaluates PromQL over a head, as the version of Prometheus does that the options name.

#include "base/result.h"
#include "base/time.h"
#include "promql/query.h"
#include "promql/semantics.h"
#include "tsdb/head.h"

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace halab::promql {

struct Expr; // ast.h
using ExprPtr = std::shared_ptr<const Expr>;

/// Parses and checks types. The error's message is the real one: `1:4: parse error: unexpected end of input`.
Result<ExprPtr> parseExpr(std::string_view text, const Semantics& semantics);

/// For who looks into expressions without knowing whose they are: as the newest release reads it, else as the oldest. Null
/// if neither can.
ExprPtr parseOfAnyRelease(std::string_view text);

/// The printer: the expression in canonical form (rule texts, generatorURL).
std::string printExpr(const Expr& expr);

enum class ValueType { Scalar, Vector, Matrix, String };

ValueType valueType(const Expr& expr);

/// In which order selectors give series, which sums, ties and instant answers show: that of labels in a server, that
/// of creation over a bare database (test scripts, rule unit tests).
using SeriesOrder = tsdb::Order;

struct EngineOptions {
    Semantics semantics; ///< whose answers are given where versions differ
    Duration lookback = std::chrono::minutes{5};
    std::size_t samplesMax = 50'000'000;
    int depthMax = 2000;              ///< height of an expression's tree
    Duration defaultSubqueryStep = std::chrono::minutes{1}; ///< the global evaluation_interval
    SeriesOrder seriesOrder = SeriesOrder::Labels;
    bool perStepStatistics = false; ///< --enable-feature=promql-per-step-stats
    /// Steady time for the statistics' timings, asked on the evaluating thread. Without it they are zero.
    std::function<Duration()> stopwatch = {};
    /// Of what is evaluated at once (rules, templates), by the stopwatch; 0: none.
    Duration timeout{};
};

/// Stateless apart from its options; may be shared.
class Engine {
public:
    explicit Engine(EngineOptions options)
        : m_options(std::move(options))
    {
    }

    /// One evaluation at `t` (milliseconds). Errors here and of the run in the real words, e.g.
    /// `query processing would load too many samples into memory in query execution`.
    Result<Query> prepareInstant(const tsdb::Head& head, ExprPtr expr, std::int64_t t) const;

    /// start, start+step, … ≤ end (milliseconds, step > 0). Only scalar or vector expressions.
    Result<Query> prepareRange(const tsdb::Head& head, ExprPtr expr, std::int64_t start, std::int64_t end,
        std::int64_t step) const;

    /// Prepared and run at once, on the node's thread.
    Result<QueryValue> instant(const tsdb::Head& head, const Expr& expr, std::int64_t t) const;
    Result<Matrix> range(const tsdb::Head& head, const Expr& expr, std::int64_t start, std::int64_t end,
        std::int64_t step) const;

    EngineOptions& options() { return m_options; }
    const EngineOptions& options() const { return m_options; }

private:
    EngineOptions m_options;
};

} // namespace halab::promql
