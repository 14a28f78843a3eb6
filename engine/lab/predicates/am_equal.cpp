// The predicate `am.equal: {nodes, store}`: true if several Alertmanagers have identical silences.

#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace am_equal_detail {

class AmEqual final : public Predicate {
public:
    AmEqual(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "an “am.equal” predicate", reading);
        fields.required("nodes");
        fields.strings("nodes", m_nodes);
        fields.required("store");
        std::string store;
        fields.choice("store", store, {"silences"});
        fields.finish();
    }

    std::vector<std::string> names() const override { return m_nodes; }
    std::vector<std::string> needs() const override { return m_nodes; }

    Finding judge(const Scope& scope, Evidence& evidence) const override
    {
        bool any = false;
        const auto names = namesOf(m_nodes, {NodeKind::Alertmanager}, evidence, any);
        if (names.size() < 2)
            return Finding::unknown();
        const auto* first = freshAnswer(names.front(), silencesPath, scope, evidence);
        if (!first)
            return Finding::unknown();
        for (std::size_t n = 1; n < names.size(); ++n) {
            const auto* other = freshAnswer(names[n], silencesPath, scope, evidence);
            if (!other)
                return Finding::unknown();
            if (!areSame(first->json, other->json))
                return Finding::no();
        }
        return Finding::yes(evidence.now());
    }

private:
    static bool areSame(const json::Value& silences, const json::Value& theirs)
    {
        if (silences.size() != theirs.size())
            return false;
        for (std::size_t i = 0; i < silences.size(); ++i) {
            const auto* copy = elementWith(theirs, "id", silences.at(i)["id"].text());
            if (!copy || !isSameSilence(silences.at(i), *copy))
                return false;
        }
        return true;
    }

    std::vector<std::string> m_nodes;
};

} // namespace am_equal_detail

const PredicateKind amEqualPredicate{"am.equal", readPredicate<am_equal_detail::AmEqual>};

} // namespace halab::lab
