// The predicate `metric: {at, name, op, value}`: sums the matching series on a node's /metrics page, and compares the
// sum with `value`. Labels in `name` are matched by equality only.

#include "cluster/nodes/kinds.h"
#include "exposition/text_parser.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace {

class MetricPredicate final : public PerNodePredicate {
public:
    MetricPredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate(allNodeKinds())
    {
        MapReader fields(node, "a “metric” predicate", reading);
        readNodes(fields);
        fields.requiredString("name", m_selector);
        fields.boolean("absent", m_mustBeAbsent);
        if (!m_mustBeAbsent)
            m_comparison.read(fields);
        fields.finish();
    }

private:
    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto* response = freshResponse(node, "/metrics", scope, evidence);
        const auto sum = response ? cachedSum(*response) : std::nullopt;
        if (response && m_mustBeAbsent)
            return sum ? PredicateResult::no() : PredicateResult::yes(response->requestedAt);
        if (!sum)
            return PredicateResult::unknown();
        return m_comparison.holds(*sum) ? PredicateResult::yes(response->requestedAt) : PredicateResult::no();
    }

    std::optional<double> cachedSum(const ApiResponse& response) const
    {
        const auto [entry, isNew] = response.metricSums.try_emplace(m_selector);
        if (isNew)
            entry->second = sumMatchingSeries(response.text);
        return entry->second;
    }

    std::optional<double> sumMatchingSeries(const std::string& page) const
    {
        // The selector uses the exposition format, so the same parser reads it and the page.
        const auto line = m_selector + " 0\n";
        exposition::TextParser selectorParser(line);
        if (const auto entry = selectorParser.next(); !entry || *entry != exposition::EntryKind::Series)
            return std::nullopt;
        const auto labels = selectorParser.labels();
        std::optional<double> sum;
        exposition::TextParser parser(page);
        for (auto entry = parser.next(); entry && *entry != exposition::EntryKind::End; entry = parser.next()) {
            if (*entry != exposition::EntryKind::Series ||
                !parser.series().starts_with(labels.get(model::metricNameLabel)))
                continue;
            const auto seriesLabels = parser.labels();
            const auto hasLabel = [&](const auto& pair) { return seriesLabels.get(pair.first) == pair.second; };
            if (std::ranges::all_of(labels, hasLabel))
                sum = sum.value_or(0) + parser.value();
        }
        return sum;
    }

    std::string m_selector;
    NumericComparison m_comparison;
    bool m_mustBeAbsent = false;
};

} // namespace

const PredicateKind metricPredicate{"metric", readPredicate<MetricPredicate>};

} // namespace halab::lab
