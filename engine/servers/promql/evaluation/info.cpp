#include "promql/evaluation/evaluator.h"

#include <algorithm>
#include <map>
#include <unordered_map>

// The info() function. It adds to each series the labels of the info metrics (by default target_info) that have the
// same instance and job.

namespace halab::promql {

namespace {

constexpr const char* instanceLabel = "instance";
constexpr const char* jobLabel = "job";

bool hasInstanceOrJob(const model::Labels& labels)
{
    return !labels.get(instanceLabel).empty() || !labels.get(jobLabel).empty();
}

std::string instanceJobKey(const model::Labels& labels)
{
    return std::string(labels.get(instanceLabel)) + '\xff' + std::string(labels.get(jobLabel));
}

class InfoLabelJoiner {
public:
    /// Indexes the info metrics by instance and job, for PromQL's info() function. `info` holds their series, with each
    /// sample's timestamp in place of its value.
    InfoLabelJoiner(const std::vector<model::Matcher>& matchers, const Block& info)
        : m_matchers(matchers)
        , m_info(info)
    {
        for (const auto& row : info.rows)
            m_rows[instanceJobKey(row.metric)].push_back(&row);
        m_copiesAllLabels =
            std::ranges::all_of(matchers, [](const auto& matcher) { return matcher.name() == model::metricNameLabel; });
    }

    /// Returns `base` plus the labels that PromQL's info() copies from matching info series at evaluation step `step`.
    /// Returns std::nullopt if the matchers require such labels and none are found.
    Result<std::optional<model::Labels>> enrichedLabels(const model::Labels& base, std::size_t step) const
    {
        const bool isInfo = std::ranges::all_of(m_matchers,
            [&](const auto& matcher) { return matcher.name() != model::metricNameLabel || matcher.matches(base); });
        if (isInfo)
            return base;
        auto labels = base;
        bool isEnriched = false;
        if (const auto found = m_rows.find(instanceJobKey(base)); found != m_rows.end() && hasInstanceOrJob(base)) {
            auto newest = newestByName(found->second, step);
            HALAB_TRY(newest);
            for (const auto& [name, row] : *newest) {
                for (const auto& [label, value] : row->metric) {
                    if (!shouldCopyLabel(label) || !base.get(label).empty())
                        continue;
                    if (const auto existing = labels.get(label); !existing.empty() && existing != value)
                        return fail(ErrorKind::InvalidInput, "conflicting label: " + std::string(label));
                    labels.set(label, value);
                    isEnriched = true;
                }
            }
        }
        const bool isInfoOptional = std::ranges::all_of(m_matchers,
            [](const auto& matcher) { return matcher.name() == model::metricNameLabel || matcher.matchesEmpty(); });
        if (!isEnriched && !isInfoOptional)
            return std::nullopt;
        return labels;
    }

private:
    using RowsByMetricName = std::map<std::string_view, const Row*>;

    bool shouldCopyLabel(std::string_view label) const
    {
        return label != model::metricNameLabel &&
            (m_copiesAllLabels ||
                std::ranges::any_of(m_matchers, [&](const auto& matcher) { return matcher.name() == label; }));
    }

    /// Returns one series from `rows` for each info metric name: the series with the newest sample at the evaluation
    /// step `step`. Returns an error if two series tie for the newest timestamp.
    Result<RowsByMetricName> newestByName(const std::vector<const Row*>& rows, std::size_t step) const
    {
        RowsByMetricName newest;
        for (const auto* row : rows) {
            const double t = m_info.at(*row, step);
            if (isAbsent(t))
                continue;
            auto& existing = newest[row->metric.get(model::metricNameLabel)];
            if (existing != nullptr && m_info.at(*existing, step) == t)
                return fail(ErrorKind::InvalidInput,
                    "found duplicate series for info metric: existing " + existing->metric.toString() + " @ " +
                        std::to_string(static_cast<std::int64_t>(t * 1000)) + ", new " + row->metric.toString() +
                        " @ " + std::to_string(static_cast<std::int64_t>(t * 1000)));
            if (existing == nullptr || m_info.at(*existing, step) < t)
                existing = row;
        }
        return newest;
    }

    const std::vector<model::Matcher>& m_matchers;
    const Block& m_info;
    /// The series of the info metrics, keyed by their `instance` and `job` labels.
    std::unordered_map<std::string, std::vector<const Row*>> m_rows;
    bool m_copiesAllLabels = false;
};

} // namespace

Result<Block> Evaluator::withInfo(const Call& call, const Grid& grid)
{
    Account::Operands operands(m_account.current(), grid.steps);
    auto base = evaluate(*call.arguments[0], grid);
    HALAB_TRY(base);
    if (grid.steps == 0)
        return nothing(operands);
    const auto& selector = m_plan.infoSelector(call);
    auto info = newest(selector, grid, {grid.start, grid.interval, true});
    HALAB_TRY(info);
    operands.add(*base);
    base->settleNames();
    const InfoLabelJoiner joiner(selector.matchers, *info);
    Block out;
    std::unordered_map<std::string, std::size_t> rowOf;
    for (const auto& row : base->rows) {
        HALAB_TRY(goOn());
        for (std::size_t step = row.first; step < row.first + row.count; ++step) {
            const double value = base->at(row, step);
            if (isAbsent(value))
                continue;
            auto labels = joiner.enrichedLabels(row.metric, step);
            HALAB_TRY(labels);
            if (!*labels)
                continue;
            const auto [existing, isNew] = rowOf.try_emplace((*labels)->toString(), out.rows.size());
            if (isNew) {
                out.rows.push_back({std::move(**labels), 0, static_cast<std::uint32_t>(grid.steps), out.values.size()});
                out.values.resize(out.values.size() + grid.steps, absentCell());
            }
            auto& cell = out.values[out.rows[existing->second].at + step];
            if (!isAbsent(cell))
                return sameLabelset();
            cell = value;
        }
    }
    out.tidy();
    out.distinct = true;
    return combined(operands, std::move(out));
}

} // namespace halab::promql
