#pragma once

// One query being evaluated: a node at a time over all steps, a series at a time within a node.
// Source of all rules: Prometheus 2.42 promql/engine.go.

#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/evaluation/account.h"
#include "promql/evaluation/block.h"
#include "promql/evaluation/plan.h"
#include "promql/functions.h"

#include <cstdint>
#include <vector>

namespace halab::promql {

class Evaluator {
public:
    Evaluator(const Plan& plan, const EngineOptions& options, const StopFlag& stop)
        : m_plan(plan)
        , m_options(options)
        , m_stop(stop)
        , m_lookback(millisecondsOf(options.lookback))
        , m_account(options.samplesMax)
    {
    }

    /// Of scalars and instant vectors. Without a step, which subqueries bring about, nothing is found, but what is
    /// step-invariant and the subqueries inside are evaluated, with their errors.
    Result<Block> evaluate(const Expr& expr, const Grid& grid);
    /// Of range vectors, at one step.
    Result<Matrix> evaluateMatrix(const Expr& expr, const Grid& grid);

    /// Where the samples that selectors give are counted by step.
    void countByStep(std::vector<std::int64_t>& perStep) { m_given.perStep = &perStep; }
    const Account& account() const { return m_account; }
    std::int64_t samplesGiven() const { return m_given.total; }
    Annotations takeAnnotations() { return std::move(m_annotations); }

private:
    struct WindowCall;
    struct RangeSource;
    struct SubqueryResult {
        Block block;
        Grid grid;
    };
    /// Where an instant selector looks: at `reference` for the first step, `interval` later for each one more.
    struct Lookup {
        std::int64_t reference = 0;
        std::int64_t interval = 0;
        bool ownTimes = false; ///< the samples' times (seconds) are wanted, not their values
    };
    /// One series, with the results in m_cells.
    struct Walked {
        std::int64_t results = 0, lastWindow = 0;
        bool hadSamples = false; ///< in some window
        Status error;
    };
    static constexpr std::size_t stopInterval = 1024; ///< cheap rounds between two looks at the stop flag

    Result<Block> node(const NumberLiteral& node, const Grid& grid);
    Result<Block> node(const StringLiteral& node, const Grid& grid);
    Result<Block> node(const VectorSelector& node, const Grid& grid);
    Result<Block> node(const MatrixSelector& node, const Grid& grid);
    Result<Block> node(const Subquery& node, const Grid& grid);
    Result<Block> node(const Unary& node, const Grid& grid);
    Result<Block> node(const Binary& node, const Grid& grid);
    Result<Block> node(const Paren& node, const Grid& grid);
    Result<Block> node(const Call& node, const Grid& grid);
    Result<Block> node(const Aggregate& node, const Grid& grid);

    /// Evaluated at the first step, the same at all.
    Result<Block> evaluateOnce(const Expr& expr, const Grid& grid);
    /// The sub-grid of a subquery, and its expression on it.
    Result<Grid> subqueryGrid(const Subquery& node, const Grid& grid) const;
    Result<SubqueryResult> evaluateSubquery(const Subquery& node, const Grid& grid);

    Result<Block> newest(const VectorSelector& node, const Grid& grid, const Lookup& lookup);
    Result<Block> newestOnce(const VectorSelector& node, const Lookup& lookup);
    Result<Block> newestByStep(const VectorSelector& node, const Grid& grid, const Lookup& lookup);
    /// Of the series in m_samples into m_cells; how many there are.
    std::int64_t lookUp(const Grid& grid, const Lookup& lookup);
    void readWindow(const tsdb::Selection& selection, std::size_t i, std::int64_t end, std::int64_t range,
        std::vector<model::Sample>& points) const;
    static void pointsOf(const Block& block, const Row& row, const Grid& grid, std::vector<model::Sample>& points);

    /// info()
    Result<Block> withInfo(const Call& call, const Grid& grid);
    Result<Block> timestampOf(const VectorSelector& node, const Grid& grid);
    Result<Block> callWithBlocks(const Call& call, const Grid& grid);
    Result<Block> callWithWindows(const Call& call, std::size_t argument, const Grid& grid);
    /// The scalar arguments beside the range vector.
    Status evaluateOthers(WindowCall& windows, const Call& call, std::size_t argument, const Grid& grid);
    /// Series have nothing to do with each other: many are shared among the cores.
    Result<Block> walkWindows(WindowCall& call, const RangeSource& source);
    Result<Block> walkPart(WindowCall& call, const RangeSource& source, std::size_t begin, std::size_t end);
    Walked walkSeries(WindowCall& call);
    static Block absentWindows(const Call& call, std::size_t argument, const Block& present, const Grid& grid);
    /// Where the original looks at whole series: even those that never meet are duplicates.
    static Status requireDistinct(Block& block);

    /// The end of a window or the instant of a lookup at the first step; it moves with the steps.
    std::int64_t reference(const TimeModifier& time, const Grid& grid) const;
    /// Checks a function's or operator's result for duplicates and counts it.
    Result<Block> combined(const Account::Operands& operands, Result<Block> result);

    /// What comes of operands when there is no step.
    Result<Block> nothing(const Account::Operands& operands);
    /// Error: stopped.
    Status goOn() const;
    /// Error: more cells than can be held.
    Status checkCells(std::uint64_t cells) const;
    bool isOpenOnTheLeft() const { return m_options.semantics.hasLeftOpenRanges; }
    /// Null where the version has none.
    Annotations* annotations() { return m_options.semantics.hasAnnotations ? &m_annotations : nullptr; }
    /// What is to be said of a call with a range vector that gave `block`.
    void annotateWindows(const Call& call, std::size_t argument, const WindowCall& windows, const Block& block);

    const Plan& m_plan;
    const EngineOptions& m_options;
    const StopFlag& m_stop;
    std::int64_t m_lookback;
    Account m_account;
    Account::Given m_given;
    Annotations m_annotations;
    std::vector<model::Sample> m_samples; ///< of the series at hand
    std::vector<double> m_cells; ///< of the row at hand
};

} // namespace halab::promql
