// The predicate `metric: {at, name, op, value}`: compares the sum of the matching series on a node's /metrics page.

#include "cluster/nodes/kinds.h"
#include "exposition/text_parser.h"
#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace metric_predicate_detail {

class Metric final : public OfNodes {
public:
    Metric(const yaml::Node& node, Reading& reading)
        : OfNodes(everyKind())
    {
        MapReader fields(node, "a “metric” predicate", reading);
        readNodes(fields);
        fields.required("name");
        fields.string("name", m_series);
        m_wanted.read(fields);
        fields.finish();
    }

private:
    Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const override
    {
        const auto* sample = freshAnswer(node, "/metrics", scope, evidence);
        const auto sum = sample ? cachedSum(*sample) : std::nullopt;
        if (!sum)
            return Finding::unknown();
        return m_wanted.holds(*sum) ? Finding::yes(sample->askedAt) : Finding::no();
    }

    std::optional<double> cachedSum(const Sample& sample) const
    {
        const auto [entry, isNew] = sample.metricSums.try_emplace(m_series);
        if (isNew)
            entry->second = sumOn(sample.text);
        return entry->second;
    }

    std::optional<double> sumOn(const std::string& page) const
    {
        // The selector uses the exposition format, so the same parser reads it and the page.
        const auto line = m_series + " 0\n";
        exposition::TextParser wanted(line);
        if (const auto entry = wanted.next(); !entry || *entry != exposition::EntryKind::Series)
            return std::nullopt;
        const auto labels = wanted.labels();
        std::optional<double> sum;
        exposition::TextParser parser(page);
        for (auto entry = parser.next(); entry && *entry != exposition::EntryKind::End; entry = parser.next()) {
            if (*entry != exposition::EntryKind::Series ||
                !parser.series().starts_with(labels.get(model::metricNameLabel)))
                continue;
            const auto own = parser.labels();
            const auto isWanted = [&](const auto& pair) { return own.get(pair.first) == pair.second; };
            if (std::all_of(labels.begin(), labels.end(), isWanted))
                sum = sum.value_or(0) + parser.value();
        }
        return sum;
    }

    std::string m_series;
    Comparison m_wanted;
};

} // namespace metric_predicate_detail

const PredicateKind metricPredicate{"metric", readPredicate<metric_predicate_detail::Metric>};

} // namespace halab::lab
