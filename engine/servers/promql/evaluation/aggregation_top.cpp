#include "base/gotext.h"
#include "promql/evaluation/label_parts.h"
#include "promql/evaluation/operators.h"
#include "promql/go_sort.h"

#include <algorithm>
#include <cmath>
#include <limits>

// topk and bottomk: elements are kept as they are, the best of each group and step.

namespace halab::promql {

namespace top_aggregations {

struct Candidate {
    double v = 0;
    std::uint32_t row = 0;
};

/// The best k so far, the worst on top. Sifts as Go's container/heap does, because ties come out in its order.
class TopHeap {
public:
    TopHeap(std::size_t k, bool highest, bool replaces)
        : m_limit(k)
        , m_highest(highest)
        , m_replaces(replaces)
    {
    }

    void offer(Candidate candidate)
    {
        if (m_candidates.size() < m_limit) {
            m_candidates.push_back(candidate);
            up(m_candidates.size() - 1);
            return;
        }
        const double worst = m_candidates.front().v;
        const bool beatsNaN = std::isnan(worst) && !(m_replaces && std::isnan(candidate.v));
        if (!(m_highest ? worst < candidate.v : worst > candidate.v) && !beatsNaN)
            return;
        if (m_replaces) {
            m_candidates.front() = candidate;
            return down(0);
        }
        // Taken out and put in, not replaced: ties show it.
        m_candidates.front() = m_candidates.back();
        m_candidates.pop_back();
        down(0);
        m_candidates.push_back(candidate);
        up(m_candidates.size() - 1);
    }

    /// Best first.
    std::vector<Candidate>& sorted()
    {
        goSort(m_candidates, [this](const Candidate& a, const Candidate& b) { return below(b, a); });
        return m_candidates;
    }
    bool empty() const { return m_candidates.empty(); }
    void clear() { m_candidates.clear(); }

private:
    /// NaN is below everything, also below another NaN.
    bool below(const Candidate& a, const Candidate& b) const
    {
        return std::isnan(a.v) || (m_highest ? a.v < b.v : a.v > b.v);
    }
    void up(std::size_t i)
    {
        while (i > 0 && below(m_candidates[i], m_candidates[(i - 1) / 2])) {
            std::swap(m_candidates[i], m_candidates[(i - 1) / 2]);
            i = (i - 1) / 2;
        }
    }
    void down(std::size_t i)
    {
        for (auto child = 2 * i + 1; child < m_candidates.size(); child = 2 * i + 1) {
            if (child + 1 < m_candidates.size() && below(m_candidates[child + 1], m_candidates[child]))
                ++child;
            if (!below(m_candidates[child], m_candidates[i]))
                return;
            std::swap(m_candidates[i], m_candidates[child]);
            i = child;
        }
    }

    std::size_t m_limit;
    bool m_highest;
    bool m_replaces;
    std::vector<Candidate> m_candidates;
};

/// In an instant query: the elements in their new order.
Block ordered(Block& block, std::vector<TopHeap>& heaps)
{
    Block out;
    out.nameDropped = block.nameDropped;
    for (auto& heap : heaps) {
        for (const auto& candidate : heap.sorted()) {
            out.rows.push_back({std::move(block.rows[candidate.row].metric), 0, 1, out.values.size()});
            out.values.push_back(candidate.v);
        }
    }
    return out;
}

/// The groups' heaps filled with one step's elements.
void fill(const Block& block, const std::vector<std::uint32_t>& groupOf, std::size_t step, std::vector<TopHeap>& heaps)
{
    for (std::uint32_t i = 0; i < block.rows.size(); ++i)
        if (const double v = block.at(block.rows[i], step); !isAbsent(v))
            heaps[groupOf[i]].offer({v, i});
}

} // namespace top_aggregations

Result<std::size_t> elementsWanted(double k)
{
    constexpr double range = 9223372036854775808.0;
    if (!(k >= -range && k <= range))
        return fail(ErrorKind::InvalidInput, "Scalar value " + goFormatG(k) + " overflows int64");
    if (k >= range)
        return std::numeric_limits<std::int64_t>::max();
    return static_cast<std::size_t>(std::max<std::int64_t>(0, static_cast<std::int64_t>(k)));
}

Result<bool> validateSelectionParameter(const AggregationContext& context)
{
    constexpr double range = 9223372036854775808.0, largestCount = 9223372036854774784.0;
    const auto& values = context.parameter.numbers;
    const bool isRatio = context.node.op == Token::LimitRatio;
    if (std::ranges::all_of(values, [&](double value) { return isRatio ? value == 0 : value < 1; }))
        return false;
    if (std::ranges::any_of(values, [](double value) { return std::isnan(value); }))
        return fail(ErrorKind::InvalidInput, isRatio ? "Ratio value is NaN" : "Parameter value is NaN");
    const auto [lowest, highest] = std::ranges::minmax(values);
    if (!isRatio && lowest <= -range)
        return fail(ErrorKind::InvalidInput, "Scalar value " + goFormatG(lowest) + " underflows int64");
    if (!isRatio && highest >= largestCount)
        return fail(ErrorKind::InvalidInput, "Scalar value " + goFormatG(highest) + " overflows int64");
    return true;
}

Result<Block> aggregateTop(const AggregationContext& context, Block block)
{
    using namespace top_aggregations;
    PartIndex index(LabelPart(context.node.grouping, !context.node.without, block.nameDropped));
    const auto groupOf = index.insert(block);
    const bool highest = context.node.op == Token::Topk;
    Block out;
    const auto isNothing = [](double k) { return k < 1; }; // also of minus infinity, which is no number of elements
    if (context.semantics.validatesTopkLazily && std::ranges::all_of(context.parameter.numbers, isNothing))
        return out;
    for (std::size_t step = 0; step < context.steps; ++step) {
        if (context.semantics.validatesTopkLazily && !block.hasElements(step))
            continue;
        const auto k = elementsWanted(context.parameter.numbers[step]);
        HALAB_TRY(k);
        if (context.stop.isStopped())
            return out; // the evaluator sees it too
        std::vector<TopHeap> heaps(*k == 0 ? 0 : index.size(), TopHeap(*k, highest, context.semantics.topkReplacesInPlace));
        if (*k > 0)
            fill(block, groupOf, step, heaps);
        if (context.steps == 1) {
            out = ordered(block, heaps);
            break;
        }
        // In a range query the order is that of the series: what is not among the best goes.
        if (out.values.empty())
            out.values.assign(block.values.size(), absentCell());
        for (auto& heap : heaps)
            for (const auto& candidate : heap.sorted())
                out.values[block.rows[candidate.row].at + step - block.rows[candidate.row].first] = candidate.v;
    }
    if (context.steps > 1) {
        out.rows = std::move(block.rows);
        out.nameDropped = block.nameDropped;
        out.tidy();
    }
    out.distinct = true;
    return out;
}

} // namespace halab::promql
