// The predicate `prom.rules: {at, file}`: true if each selector in the rule file currently matches a series. A rule
// with a misspelt metric or label loads without an error, but never fires.

#include "base/text.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "exercise/documents.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"
#include "promql/ast.h"

#include <set>

namespace halab::lab {

namespace {

void collectSelectors(const promql::Expr& expr, std::set<std::string>& out)
{
    if (const auto* selector = expr.as<promql::VectorSelector>())
        out.insert("{" + joined(selector->matchers, ", ", &model::Matcher::toString) + "}");
    for (const auto* child : promql::childrenOf(expr))
        collectSelectors(**child, out);
}

/// Collects the selectors of each `expr` in a rule file. Skips expressions that do not parse, which Prometheus rejects
/// anyway.
void collectSelectors(const yaml::Node& root, std::set<std::string>& out)
{
    yaml::forEachNode(root, [&](const yaml::Node& node) {
        const auto* exprNode = node.find("expr");
        if (const auto expr = exprNode ? promql::parseOfAnyRelease(exprNode->scalar) : nullptr)
            collectSelectors(*expr, out);
    });
}

class PromRulesPredicate final : public PerNodePredicate {
public:
    PromRulesPredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate({NodeKind::Prometheus})
    {
        MapReader fields(node, "a “prom.rules” predicate", reading);
        readNodes(fields);
        fields.requiredString("file", m_file);
        fields.finish();
    }

    bool needsScrape() const override { return true; }

private:
    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto* spec = evidence.exercise().node(node);
        if (!spec || !spec->files.contains(m_file))
            return PredicateResult::no();
        const auto* document = parseYamlCached(spec->files.at(m_file));
        if (!document)
            return PredicateResult::unknown();
        std::set<std::string> selectors;
        collectSelectors(*document, selectors);
        std::vector<PredicateResult> findings{PredicateResult::yes(evidence.now())};
        for (const auto& selector : selectors) {
            const auto path = "/api/v1/query?query=" + queryEscape("count(" + selector + ")");
            const auto* response = freshResponse(node, path, scope, evidence);
            if (!response)
                findings.push_back(PredicateResult::unknown());
            else if (response->json["data"]["result"].size() == 0)
                findings.push_back(PredicateResult::no());
        }
        return allOf(findings);
    }

    std::string m_file;
};

} // namespace

const PredicateKind promRulesPredicate{"prom.rules", readPredicate<PromRulesPredicate>};

} // namespace halab::lab
