#pragma once

// Counts the samples of a query as the original does: how many are held (its limit and its peak) and how many its
// selectors gave. Source: Prometheus 2.42 promql/engine.go, currentSamples, and util/stats/query_stats.go.

#include "base/result.h"
#include "promql/evaluation/block.h"
#include "promql/query.h"

#include <cstdint>
#include <vector>

namespace halab::promql {

class Account {
public:
    /// Samples that selectors gave within one evaluator: that of the query, or a child for a subquery's or a
    /// step-invariant expression's own.
    struct Given {
        std::int64_t total = 0;
        std::vector<std::int64_t>* perStep = nullptr; ///< of the query alone

        void add(std::size_t step, std::int64_t count)
        {
            total += count;
            if (perStep != nullptr && step < perStep->size())
                (*perStep)[step] += count;
        }
    };

    explicit Account(std::size_t max)
        : m_max(static_cast<std::int64_t>(max))
    {
    }

    std::int64_t current() const { return m_current; }
    std::int64_t peak() const { return m_peak; }
    std::int64_t max() const { return m_max; }
    void set(std::int64_t current) { m_current = current; }
    void release(std::int64_t samples) { m_current -= samples; }
    /// Error: there would be more than the limit.
    Status hold(std::int64_t samples);
    /// What was counted apart, from nothing on, comes on top. Error: as before.
    Status hold(const Account& part);
    void notePeak() { notePeak(m_current); }
    void notePeak(std::int64_t samples) { m_peak = samples > m_peak ? samples : m_peak; }

    /// The elements of a node's operands, before the node is evaluated (which may use them up).
    class Operands {
    public:
        /// `before`: what was held before the operands were evaluated.
        Operands(std::int64_t before, std::size_t steps)
            : m_before(before)
            , m_steps(steps)
        {
        }
        void add(const Block& operand);
        std::int64_t heldBefore() const { return m_before; }

    private:
        friend class Account;
        std::int64_t m_before;
        std::size_t m_steps;
        std::vector<std::uint64_t> m_elements; ///< by step; empty if there are none
    };
    /// What the original counts when it puts a node's operands together step by step.
    Status combine(const Operands& operands, const Block& result);

    static std::unexpected<Error> tooMany();

private:
    std::int64_t m_max, m_current = 0, m_peak = 0;
};

} // namespace halab::promql
