// The predicate `prom.query: {at, expr, op, value}`: compares the result of a PromQL query. {{result}} is set to the
// value of its last element.

#include "base/gotext.h"
#include "base/url.h"
#include "cluster/nodes/kinds.h"
#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

#include <cmath>

namespace halab::lab {

namespace prom_query_detail {

class PromQuery final : public OfNodes {
public:
    PromQuery(const yaml::Node& node, Reading& reading)
        : OfNodes(queriedKinds())
    {
        MapReader fields(node, "a “prom.query” predicate", reading);
        readNodes(fields);
        fields.required("expr");
        fields.string("expr", m_expression);
        m_wanted.read(fields);
        fields.finish();
    }

    bool needsScrape() const override { return true; }

private:
    Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const override
    {
        const auto expression = resolveName(m_expression, evidence);
        if (!expression)
            return Finding::unknown();
        const auto* sample = freshAnswer(node, "/api/v1/query?query=" + queryEscape(*expression), scope, evidence);
        if (!sample)
            return Finding::unknown();
        const auto& data = sample->json["data"];
        const auto& result = data["result"];
        const bool isScalar = data["resultType"].text() == "scalar";
        // Every element must satisfy the comparison, and an empty result does not.
        const auto count = isScalar ? 1 : result.size();
        double value = 0;
        for (std::size_t i = 0; i < count; ++i) {
            const auto& pair = isScalar ? result : result.at(i)["value"];
            if (!goParseFloat(pair.at(1).text(), value) || !m_wanted.holds(value))
                return Finding::no();
        }
        if (count == 0)
            return Finding::no();
        auto out = Finding::yes(sample->askedAt);
        out.facts["result"] = goFormatG(std::round(value * 10) / 10);
        return out;
    }

    std::string m_expression;
    Comparison m_wanted;
};

} // namespace prom_query_detail

const PredicateKind promQueryPredicate{"prom.query", readPredicate<prom_query_detail::PromQuery>};

} // namespace halab::lab
