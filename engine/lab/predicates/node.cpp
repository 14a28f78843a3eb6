// The predicate `node: {name, state}`: checks the current state of a node.

#include "cluster/nodes/kinds.h"
#include "lab/evidence/absence.h"
#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace node_predicate_detail {

class NodeIs final : public OfNodes {
public:
    NodeIs(const yaml::Node& node, Reading& reading)
        : OfNodes(everyKind())
    {
        MapReader fields(node, "a “node” predicate", reading);
        readNodes(fields, "name");
        fields.required("state");
        fields.choice("state", m_state,
            {"starting", "settling", "running", "stopping", "stopped", "killed", "paused", "failed", away});
        readExactly(fields);
        fields.finish();
    }

    /// Requires no running node, because the state is also known while a node is down.
    std::vector<std::string> needs() const override { return {}; }
    std::vector<std::string> wantsUp() const override
    {
        return m_state == nodeStateName(NodeState::Running) ? names() : std::vector<std::string>();
    }

private:
    static constexpr const char* away = "away"; ///< Matches a stopped, killed, paused, failed or stopping node.

    Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const override
    {
        if (m_state == nodeStateName(NodeState::Settling))
            return isSettling(node, scope, evidence);
        const auto now = evidence.state(node);
        if (m_state == away)
            return isAway(now) || now == NodeState::Stopping ? Finding::yes(evidence.now()) : Finding::no();
        const auto state = nodeStateName(now);
        const bool down = m_state == "stopped" && state == "killed"; // killed also counts as stopped
        return state == m_state || down ? Finding::yes(evidence.now()) : Finding::no();
    }

    /// Checks whether an Alertmanager runs but does not notify yet. Only its status API reveals that.
    static Finding isSettling(const std::string& node, const Scope& scope, Evidence& evidence)
    {
        const auto* spec = evidence.exercise().node(node);
        if (!spec || spec->kind != NodeKind::Alertmanager || evidence.state(node) != NodeState::Running)
            return Finding::no();
        const auto* sample = freshAnswer(node, "/api/v2/status", scope, evidence);
        if (!sample)
            return Finding::unknown();
        const bool settles = sample->json["cluster"]["status"].text() == nodeStateName(NodeState::Settling);
        return settles ? Finding::yes(sample->askedAt) : Finding::no();
    }

    std::string m_state;
};

} // namespace node_predicate_detail

const PredicateKind nodePredicate{"node", readPredicate<node_predicate_detail::NodeIs>};

} // namespace halab::lab
