#pragma once

// Who talks to whom, as the nodes' configurations say: the lines of the picture.

#include "host/links.h"
#include "host/trace.h"
#include "exercise/cluster_view.h"
#include "exercise/exercise.h"

#include <map>
#include <tuple>
#include <vector>

namespace halab::lab {

/// Links in a stable order, rates and faults empty. `labelsRoutes` fills in LinkView::routeText.
std::vector<LinkView> wiringOf(const std::vector<NodeSpec>& nodes, bool labelsRoutes = false);
inline std::vector<LinkView> wiringOf(const Exercise& lab) { return wiringOf(lab.nodes, lab.isCluster()); }

/// Returns a gossip group number for each node. Alertmanagers share a number if --cluster.peer flags connect them,
/// directly or transitively.
std::map<std::string, std::size_t> peerGroupsOf(const std::vector<NodeSpec>& nodes);

/// Counts the messages on each link over the last five seconds of the world.
class Traffic {
public:
    void add(const Event& event);
    double perSecond(const LinkView& link, Time now) const;

private:
    static constexpr int slots = 5;
    struct Seconds {
        std::int64_t count[slots] = {};
        std::int64_t second[slots] = {}; ///< that the slot counts
    };
    std::map<std::tuple<std::string, std::string, LinkLayer>, Seconds, std::less<>> m_links;
};

} // namespace halab::lab
