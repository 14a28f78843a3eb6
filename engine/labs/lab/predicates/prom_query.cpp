// The predicate `prom.query: {at, expr, op, value}`: true if the PromQL result is non-empty and every element satisfies
// the comparison. {{result}} is set to the last element's value, rounded to one decimal.

#include "base/gotext.h"
#include "base/url.h"
#include "cluster/nodes/kinds.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"

#include <cmath>

namespace halab::lab {

namespace {

class PromQueryPredicate final : public PerNodePredicate {
public:
    PromQueryPredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate(queryableKinds())
    {
        MapReader fields(node, "a “prom.query” predicate", reading);
        readNodes(fields);
        fields.requiredString("expr", m_expression);
        m_comparison.read(fields);
        fields.finish();
    }

    bool needsScrape() const override { return true; }

private:
    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto expression = resolveName(m_expression, evidence);
        if (!expression)
            return PredicateResult::unknown();
        const auto* response = freshResponse(node, "/api/v1/query?query=" + queryEscape(*expression), scope, evidence);
        if (!response)
            return PredicateResult::unknown();
        const auto& data = response->json["data"];
        const auto& result = data["result"];
        const bool isScalar = data["resultType"].text() == "scalar";
        // Every element must satisfy the comparison, and an empty result does not.
        const auto count = isScalar ? 1 : result.size();
        double value = 0;
        for (std::size_t i = 0; i < count; ++i) {
            const auto& pair = isScalar ? result : result.at(i)["value"];
            if (!goParseFloat(pair.at(1).text(), value) || !m_comparison.holds(value))
                return PredicateResult::no();
        }
        if (count == 0)
            return PredicateResult::no();
        auto out = PredicateResult::yes(response->requestedAt);
        out.templateValues["result"] = goFormatG(std::round(value * 10) / 10);
        return out;
    }

    std::string m_expression;
    NumericComparison m_comparison;
};

} // namespace

const PredicateKind promQueryPredicate{"prom.query", readPredicate<PromQueryPredicate>};

} // namespace halab::lab
