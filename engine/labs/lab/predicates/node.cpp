// The predicate `node: {name, state}`: checks the current state of a node.

#include "cluster/nodes/kinds.h"
#include "lab/evidence/node_availability.h"
#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace {

class NodeStatePredicate final : public PerNodePredicate {
public:
    NodeStatePredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate(allNodeKinds())
    {
        MapReader fields(node, "a “node” predicate", reading);
        readNodes(fields, "name");
        fields.required("state");
        fields.choice("state", m_state,
            {"starting", "settling", "running", "stopping", "stopped", "killed", "paused", "failed", awayState});
        readExactNodeCount(fields);
        fields.finish();
    }

    /// Requires no running node, because the state is also known while a node is down.
    std::vector<std::string> requiredNodes() const override { return {}; }
    std::vector<std::string> nodesRequiredByInvariant() const override
    {
        return m_state == nodeStateName(NodeState::Running) ? referencedNodes() : std::vector<std::string>();
    }

private:
    static constexpr const char* awayState = "away"; ///< Matches a stopped, killed, paused, failed or stopping node.

    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        if (m_state == nodeStateName(NodeState::Settling))
            return evaluateSettling(node, scope, evidence);
        const auto current = evidence.state(node);
        if (m_state == awayState)
            return isNodeUnavailable(current) || current == NodeState::Stopping ? PredicateResult::yes(evidence.now())
                                                                                : PredicateResult::no();
        const auto state = nodeStateName(current);
        const bool down = m_state == "stopped" && state == "killed"; // killed also counts as stopped
        return state == m_state || down ? PredicateResult::yes(evidence.now()) : PredicateResult::no();
    }

    /// Checks whether `node` is a running Alertmanager that is still waiting for gossip to settle, and so does not
    /// notify yet. Only the Alertmanager's status API reveals this state.
    static PredicateResult evaluateSettling(const std::string& node, const EvidenceScope& scope, Evidence& evidence)
    {
        const auto* spec = evidence.exercise().node(node);
        if (!spec || spec->kind != NodeKind::Alertmanager || evidence.state(node) != NodeState::Running)
            return PredicateResult::no();
        const auto* response = freshResponse(node, "/api/v2/status", scope, evidence);
        if (!response)
            return PredicateResult::unknown();
        const bool settles = response->json["cluster"]["status"].text() == nodeStateName(NodeState::Settling);
        return settles ? PredicateResult::yes(response->requestedAt) : PredicateResult::no();
    }

    std::string m_state;
};

} // namespace

const PredicateKind nodePredicate{"node", readPredicate<NodeStatePredicate>};

} // namespace halab::lab
