// The predicate `am.cluster: {at, members, position, status}`: checks an Alertmanager's view of its cluster.

#include "lab/predicates/answers.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

namespace halab::lab {

namespace am_cluster_detail {

class AmCluster final : public OfNodes {
public:
    AmCluster(const yaml::Node& node, Reading& reading)
        : OfNodes({NodeKind::Alertmanager})
    {
        MapReader fields(node, "an “am.cluster” predicate", reading);
        readNodes(fields);
        fields.integer("members", m_members, 0, 1000);
        fields.integer("position", m_position, 0, 1000);
        fields.choice("status", m_status, {"ready", "settling", "disabled"});
        fields.finish();
    }

private:
    Finding ofNode(const std::string& node, const Scope& scope, Evidence& evidence) const override
    {
        const auto* sample = freshAnswer(node, "/api/v2/status", scope, evidence);
        if (!sample)
            return Finding::unknown();
        const auto& state = sample->json["cluster"];
        const auto& peers = state["peers"];
        int members = 0; // peers outside the lab are not counted
        for (std::size_t i = 0; i < peers.size(); ++i)
            members += evidence.isGuest(std::string(peers.at(i)["address"].text())) ? 0 : 1;
        if (m_members >= 0 && members != m_members)
            return Finding::no();
        if (!m_status.empty() && state["status"].text() != m_status)
            return Finding::no();
        if (m_position >= 0 && peers.at(static_cast<std::size_t>(m_position))["name"].text() != state["name"].text())
            return Finding::no();
        return Finding::yes(sample->askedAt);
    }

    /// The expected member count and peer position; -1 if not checked.
    int m_members = -1, m_position = -1;
    std::string m_status;
};

} // namespace am_cluster_detail

const PredicateKind amClusterPredicate{"am.cluster", readPredicate<am_cluster_detail::AmCluster>};

} // namespace halab::lab
