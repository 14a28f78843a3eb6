#pragma once

// What an expression reads, found out and selected before it is evaluated, on the node's thread; and which of its
// parts are evaluated once for all steps. Source: Prometheus 2.42 promql/engine.go, populateSeries and PreprocessExpr.

#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/evaluation/block.h"
#include "tsdb/head.h"

#include <cstdint>
#include <limits>
#include <optional>
#include <unordered_map>
#include <unordered_set>

namespace halab::promql {

/// As Go's: overflow wraps.
inline std::int64_t wrappingAdd(std::int64_t a, std::int64_t b)
{
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}
inline std::int64_t wrappingSubtract(std::int64_t a, std::int64_t b)
{
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) - static_cast<std::uint64_t>(b));
}

/// Whole milliseconds of an option.
inline std::int64_t millisecondsOf(Duration d)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(d).count();
}

class Plan {
public:
    Plan(const tsdb::Head& head, const Expr& expr, const EngineOptions& options, const Grid& grid);

    const tsdb::Selection& selection(const VectorSelector& node) const { return m_selections.at(&node); }
    /// What info() looks for, named or not.
    const VectorSelector& infoSelector(const Call& call) const { return m_infoSelectors.at(&call); }
    /// The time of an @. None also where 2.42 forgets to look: start() and end() in an aggregation's parameter.
    std::optional<std::int64_t> at(const TimeModifier& time) const;
    /// Of its native histograms only counts and sums are read.
    bool isCountedAlone(const VectorSelector& node) const { return &node == m_countedAlone; }
    /// To be evaluated at the first step alone.
    bool isWrapped(const Expr& expr) const { return m_wrapped.contains(&expr); }
    /// Samples that the selectors may have to read, and lookups and windows at all steps.
    std::uint64_t cost() const { return m_cost; }

private:
    /// The subqueries around a node.
    struct Surroundings {
        std::int64_t offset = 0, range = 0;
        std::optional<std::int64_t> at;
        std::int64_t interval = 0; ///< between steps
        std::uint64_t steps = 1;
        bool resolved = true; ///< start() and end() have been given their times
        bool inSubquery = false;
        bool timestamp = false; ///< the node is timestamp()'s argument
        bool counter = false; ///< it is read by rate() or its like, with no operator in between
    };

    void visit(const Expr& expr, const Surroundings& around);
    void visitCall(const Expr& expr, const Call& call, const Surroundings& around);
    void visitInfo(const Call& call, const Surroundings& around);
    void visitAggregate(const Aggregate& aggregate, const Surroundings& around);
    void visitSubquery(const Subquery& subquery, Surroundings around);
    void select(const VectorSelector& node, std::int64_t range, const Surroundings& around);
    void wrap(const Expr& expr, const Surroundings& around);

    const tsdb::Head& m_head;
    const EngineOptions& m_options;
    std::int64_t m_start, m_end;
    std::unordered_map<const VectorSelector*, tsdb::Selection> m_selections; // found by key, never walked
    std::unordered_map<const Call*, VectorSelector> m_infoSelectors; // its elements stay where they are
    std::unordered_map<const TimeModifier*, std::int64_t> m_at;
    std::unordered_set<const Expr*> m_wrapped;
    const VectorSelector* m_countedAlone = nullptr;
    std::uint64_t m_cost = 0;
};

} // namespace halab::promql
