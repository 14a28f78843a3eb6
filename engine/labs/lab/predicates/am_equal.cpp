// The predicate `am.equal: {nodes, store}`: true if several Alertmanagers have identical silences.

#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace {

class AmEqualPredicate final : public Predicate {
public:
    AmEqualPredicate(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "an “am.equal” predicate", reading);
        fields.requiredStrings("nodes", m_nodes);
        fields.required("store");
        std::string store;
        fields.choice("store", store, {"silences"});
        fields.finish();
    }

    std::vector<std::string> referencedNodes() const override { return m_nodes; }
    std::vector<std::string> requiredNodes() const override { return m_nodes; }

    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const override
    {
        bool any = false;
        const auto names = resolveNodeNames(m_nodes, {NodeKind::Alertmanager}, evidence, any);
        if (names.size() < 2)
            return PredicateResult::unknown();
        const auto* first = freshResponse(names.front(), silencesPath, scope, evidence);
        if (!first)
            return PredicateResult::unknown();
        for (std::size_t n = 1; n < names.size(); ++n) {
            const auto* other = freshResponse(names[n], silencesPath, scope, evidence);
            if (!other)
                return PredicateResult::unknown();
            if (!areSameSilences(first->json, other->json))
                return PredicateResult::no();
        }
        return PredicateResult::yes(evidence.now());
    }

private:
    static bool areSameSilences(const json::Value& silences, const json::Value& otherSilences)
    {
        if (silences.size() != otherSilences.size())
            return false;
        for (std::size_t i = 0; i < silences.size(); ++i) {
            if (!containsSilence(otherSilences, silences.at(i)))
                return false;
        }
        return true;
    }

    std::vector<std::string> m_nodes;
};

} // namespace

const PredicateKind amEqualPredicate{"am.equal", readPredicate<AmEqualPredicate>};

} // namespace halab::lab
