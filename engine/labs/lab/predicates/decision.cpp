// The predicate `decision: {at, group, outcome, reason}`: true if an Alertmanager has made a matching decision about
// whether to notify.

#include "host/vocabulary.h"
#include "lab/predicates/occurrence_predicate.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

namespace {

class DecisionPredicate final : public OccurrencePredicate {
public:
    DecisionPredicate(const yaml::Node& node, Reading& reading)
    {
        MapReader fields(node, "a “decision” predicate", reading);
        fields.requiredStrings("at", m_nodes);
        fields.string("group", m_group);
        fields.choice("outcome", m_outcome, {"sent", "skipped", "failed"});
        fields.string("reason", m_reason);
        fields.finish();
    }

    std::vector<std::string> referencedNodes() const override { return m_nodes; }

private:
    std::string eventKind() const override { return kind::decision; }

    bool matches(const Event& event, const Evidence& evidence) const override
    {
        bool any = false;
        const auto nodes = resolveNodeNames(m_nodes, {NodeKind::Alertmanager}, evidence, any);
        return std::ranges::contains(nodes, event.node) && (m_outcome.empty() || field::outcome(event) == m_outcome) &&
            (m_reason.empty() || event.reason == m_reason) && field::group(event).contains(m_group);
    }

    std::vector<std::string> m_nodes;
    std::string m_group, m_outcome, m_reason;
};

} // namespace

const PredicateKind decisionPredicate{"decision", readPredicate<DecisionPredicate>};

} // namespace halab::lab
