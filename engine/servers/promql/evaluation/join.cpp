#include "promql/evaluation/label_parts.h"
#include "promql/evaluation/operators.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

namespace halab::promql {

namespace joins {

using enum VectorMatching::Cardinality;

constexpr std::uint32_t nobody = 0xffffffff;

/// Joins a whole grid. Who meets whom by their labels is settled once; where an element has several possible partners
/// (of which one step must have only one) each step is looked at by itself.
class Join {
public:
    Join(const BinaryContext& context, Block left, Block right)
        : m_context(context)
        , m_node(context.node)
        , m_matching(*context.node.matching)
        , m_swapped(m_matching.cardinality == OneToMany)
        , m_many(std::move(m_swapped ? right : left))
        , m_one(std::move(m_swapped ? left : right))
        , m_index(LabelPart(m_matching.labels, m_matching.on, false))
    {
        m_many.settleNames();
        m_one.settleNames();
        m_oneParts = m_index.insert(m_one);
        m_manyParts.reserve(m_many.rows.size());
        for (const auto& row : m_many.rows)
            m_manyParts.push_back(m_index.find(row.metric));
    }

    Result<Block> run()
    {
        // With an empty side there is nothing to check: no error even for duplicates.
        if (m_many.rows.empty() || m_one.rows.empty())
            return Block{};
        if (partsAreUnique())
            joinRows();
        else
            HALAB_TRY(joinSteps());
        m_out.tidy();
        return std::move(m_out);
    }

private:
    /// Each part stands for at most one row of either side (of the one side, if many are allowed to meet it).
    bool partsAreUnique()
    {
        m_oneRow.assign(m_index.size(), nobody);
        for (std::uint32_t i = 0; i < m_oneParts.size(); ++i) {
            if (m_oneRow[m_oneParts[i]] != nobody)
                return false;
            m_oneRow[m_oneParts[i]] = i;
        }
        if (m_matching.cardinality != OneToOne)
            return resultsAreUnique();
        std::vector<bool> met(m_index.size());
        for (const auto part : m_manyParts) {
            if (part == PartIndex::none)
                continue;
            if (met[part])
                return false;
            met[part] = true;
        }
        return true;
    }

    /// Included labels may make two results of one part equal.
    bool resultsAreUnique()
    {
        std::unordered_set<std::uint64_t> seen;
        m_results.resize(m_many.rows.size());
        for (std::uint32_t i = 0; i < m_manyParts.size(); ++i) {
            const auto one = oneOf(i);
            if (one == nobody)
                continue;
            m_results[i] = resultLabels(i, one);
            if (!seen.insert(m_results[i].hash()).second)
                return false;
        }
        return true;
    }

    std::uint32_t oneOf(std::uint32_t many) const
    {
        return m_manyParts[many] == PartIndex::none ? nobody : m_oneRow[m_manyParts[many]];
    }

    void joinRows()
    {
        for (std::uint32_t i = 0; i < m_many.rows.size(); ++i) {
            const auto one = oneOf(i);
            if (one == nobody || m_context.stop.isStopped())
                continue;
            const auto& many = m_many.rows[i];
            const auto& other = m_one.rows[one];
            const auto first = std::max(many.first, other.first);
            const auto end = std::min(many.first + many.count, other.first + other.count);
            if (first >= end)
                continue;
            auto labels = m_results.empty() ? resultLabels(i, one) : std::move(m_results[i]);
            m_out.rows.push_back({std::move(labels), first, end - first, m_out.values.size()});
            const auto* manyCell = m_many.values.data() + many.at + (first - many.first);
            const auto* oneCell = m_one.values.data() + other.at + (first - other.first);
            for (auto step = first; step < end; ++step, ++manyCell, ++oneCell)
                m_out.values.push_back(
                    isAbsent(*manyCell) || isAbsent(*oneCell) ? absentCell() : result(*manyCell, *oneCell));
        }
        // Different parts mean different results, unless they differ in a name that goes. Of many to one it is known.
        const auto& names = m_matching.labels;
        m_out.distinct = m_matching.cardinality != OneToOne || !m_matching.on ||
            std::find(names.begin(), names.end(), model::metricNameLabel) == names.end();
    }

    /// The value of a pair, absent if a comparison fails.
    double result(double many, double one) const
    {
        const auto& semantics = m_context.semantics;
        const auto outcome =
            m_swapped ? applyOperator(semantics, m_node.op, one, many) : applyOperator(semantics, m_node.op, many, one);
        if (outcome.isNothing)
            return absentCell();
        if (m_node.returnBool)
            return outcome.keep ? 1.0 : 0.0;
        return outcome.keep ? outcome.value : absentCell();
    }

    Status joinSteps()
    {
        for (std::size_t step = 0; step < m_context.steps && !m_context.stop.isStopped(); ++step) {
            HALAB_TRY(indexOneSide(step));
            if (m_oneCount == 0)
                continue;
            m_metOnce.clear();
            m_inserted.clear();
            for (std::uint32_t i = 0; i < m_many.rows.size(); ++i) {
                const double many = m_many.at(m_many.rows[i], step);
                const auto one = isAbsent(many) ? nobody : oneOf(i);
                if (one == nobody)
                    continue;
                const double value = result(many, m_one.at(m_one.rows[one], step));
                // What a comparison leaves out is no second match.
                if (isAbsent(value) && !m_context.semantics.rejectsFilteredDuplicates)
                    continue;
                const auto row = outputRow(i, one);
                HALAB_TRY(checkUnique(i, row));
                if (!isAbsent(value))
                    put(row, step, value);
            }
        }
        return {};
    }

    /// The elements of the one side at a step. Without any on the many side nothing is checked.
    Status indexOneSide(std::size_t step)
    {
        std::fill(m_oneRow.begin(), m_oneRow.end(), nobody);
        m_oneCount = 0;
        if (std::all_of(
                m_many.rows.begin(), m_many.rows.end(), [&](const Row& row) { return isAbsent(m_many.at(row, step)); }))
            return {};
        for (std::uint32_t i = 0; i < m_one.rows.size(); ++i) {
            if (isAbsent(m_one.at(m_one.rows[i], step)))
                continue;
            auto& known = m_oneRow[m_oneParts[i]];
            if (known != nobody)
                return duplicate(m_one.rows[i].metric, m_one.rows[known].metric);
            known = i;
            ++m_oneCount;
        }
        return {};
    }

    std::unexpected<Error> duplicate(const model::Labels& one, const model::Labels& known) const
    {
        // Here the name is a label like others, if it is asked for.
        const auto group = LabelPart(m_matching.labels, m_matching.on, false).of(one);
        return fail(ErrorKind::InvalidInput,
            "found duplicate series for the match group " + group.toString() + " on the " +
                (m_swapped ? "left" : "right") + " hand-side of the operation: [" + one.toString() + ", " +
                known.toString() + "];many-to-many matching not allowed: matching labels must be unique on one side");
    }

    Status checkUnique(std::uint32_t many, std::uint32_t row)
    {
        const auto part = m_manyParts[many];
        if (m_matching.cardinality == OneToOne) {
            if (m_metOnce.insert(part).second)
                return {};
            return fail(ErrorKind::InvalidInput,
                "multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)");
        }
        if (m_inserted.insert((static_cast<std::uint64_t>(part) << 32) | row).second)
            return {};
        return fail(ErrorKind::InvalidInput, "multiple matches for labels: grouping labels must ensure unique matches");
    }

    /// The row of a result, found by its labels.
    std::uint32_t outputRow(std::uint32_t many, std::uint32_t one)
    {
        const auto pair = (static_cast<std::uint64_t>(many) << 32) | one;
        if (const auto known = m_rowOfPair.find(pair); known != m_rowOfPair.end())
            return known->second;
        auto labels = resultLabels(many, one);
        const auto [known, isNew] = m_rowOfLabels.try_emplace(labels.toString(), m_out.rows.size());
        if (isNew) {
            m_out.rows.push_back(
                {std::move(labels), 0, static_cast<std::uint32_t>(m_context.steps), m_out.values.size()});
            m_out.values.resize(m_out.values.size() + m_context.steps, absentCell());
        }
        return m_rowOfPair[pair] = known->second;
    }

    void put(std::uint32_t row, std::size_t step, double value)
    {
        auto& cell = m_out.values[m_out.rows[row].at + step];
        if (isAbsent(cell)) {
            cell = value;
            return;
        }
        // Two parts with one result: a row of its own, for who looks for duplicates.
        m_out.rows.push_back({m_out.rows[row].metric, static_cast<std::uint32_t>(step), 1, m_out.values.size()});
        m_out.values.push_back(value);
    }

    model::Labels resultLabels(std::uint32_t many, std::uint32_t one) const
    {
        const auto& metric = m_many.rows[many].metric;
        if (m_matching.cardinality != OneToOne && m_matching.include.empty()) { // only the name can change
            auto labels = metric;
            if (dropsName(m_node.op, m_context.semantics) || m_node.returnBool)
                labels.remove(model::metricNameLabel);
            return labels;
        }
        model::LabelsBuilder builder(metric);
        if (dropsName(m_node.op, m_context.semantics))
            builder.remove(model::metricNameLabel);
        if (m_matching.cardinality == OneToOne && (m_matching.on || !m_matching.labels.empty())) {
            const auto& names = m_matching.labels;
            for (const auto& [name, value] : metric)
                if ((std::find(names.begin(), names.end(), name) != names.end()) != m_matching.on)
                    builder.remove(name);
        }
        for (const auto& label : m_matching.include)
            builder.set(label, m_one.rows[one].metric.get(label));
        if (m_node.returnBool) // also a name that was asked for
            builder.remove(model::metricNameLabel);
        return builder.labels();
    }

    const BinaryContext& m_context;
    const Binary& m_node;
    const VectorMatching& m_matching;
    bool m_swapped;
    Block m_many, m_one, m_out;
    PartIndex m_index; ///< parts of the one side
    std::vector<std::uint32_t> m_oneParts, m_manyParts;
    std::vector<std::uint32_t> m_oneRow; ///< by part: the row of the one side, at this step
    std::size_t m_oneCount = 0;
    std::vector<model::Labels> m_results; ///< by row of the many side, if they had to be compared
    std::unordered_set<std::uint32_t> m_metOnce;
    std::unordered_set<std::uint64_t> m_inserted;
    std::unordered_map<std::uint64_t, std::uint32_t> m_rowOfPair;
    std::unordered_map<std::string, std::uint32_t> m_rowOfLabels;
};

} // namespace joins

Result<Block> join(const BinaryContext& context, Block left, Block right)
{
    return joins::Join(context, std::move(left), std::move(right)).run();
}

} // namespace halab::promql
