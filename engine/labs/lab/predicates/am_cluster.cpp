// The predicate `am.cluster: {at, members, position, status}`: checks an Alertmanager's view of its cluster.

#include "lab/predicates/api_responses.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace {

class AmClusterPredicate final : public PerNodePredicate {
public:
    AmClusterPredicate(const yaml::Node& node, Reading& reading)
        : PerNodePredicate({NodeKind::Alertmanager})
    {
        MapReader fields(node, "an “am.cluster” predicate", reading);
        readNodes(fields);
        fields.integer("members", m_members, 0, 1000);
        fields.integer("position", m_position, 0, 1000);
        fields.choice("status", m_status, {"ready", "settling", "disabled"});
        fields.finish();
    }

private:
    PredicateResult evaluateNode(const std::string& node, const EvidenceScope& scope, Evidence& evidence) const override
    {
        const auto* response = freshResponse(node, "/api/v2/status", scope, evidence);
        if (!response)
            return PredicateResult::unknown();
        const auto& cluster = response->json["cluster"];
        const auto& peers = cluster["peers"];
        int members = 0; // peers outside the lab are not counted
        for (std::size_t i = 0; i < peers.size(); ++i)
            members += evidence.isGuest(std::string(peers.at(i)["address"].text())) ? 0 : 1;
        if (m_members >= 0 && members != m_members)
            return PredicateResult::no();
        if (!m_status.empty() && cluster["status"].text() != m_status)
            return PredicateResult::no();
        if (m_position >= 0 && peers.at(static_cast<std::size_t>(m_position))["name"].text() != cluster["name"].text())
            return PredicateResult::no();
        return PredicateResult::yes(response->requestedAt);
    }

    /// The expected member count and peer position; -1 if not checked.
    int m_members = -1, m_position = -1;
    std::string m_status;
};

} // namespace

const PredicateKind amClusterPredicate{"am.cluster", readPredicate<AmClusterPredicate>};

} // namespace halab::lab
