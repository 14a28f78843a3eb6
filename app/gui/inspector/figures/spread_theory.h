#pragma once

// Estimates how fast an update should spread among Alertmanagers, by a Monte Carlo simulation of their gossip with
// random timer phases and peer choices. Deterministic: the same members give the same result.

#include "base/time.h"

#include <QList>
#include <QPointF>

#include <cstddef>
#include <deque>
#include <string>
#include <utility>
#include <vector>

namespace halab::app {

/// The settings that determine how fast a member forwards updates.
struct GossipMember {
    Duration interval{};
    int fanOut = 0; ///< The number of peers contacted in each interval.
    bool isInTurn = true; ///< Contacts all peers in turn. If false, picks peers at random in each interval.

    bool operator==(const GossipMember&) const = default;
};

/// Parses Alertmanager flags such as "--cluster.gossip-interval=50ms". Returns the defaults if the flags are invalid.
GossipMember gossipMemberOf(const std::vector<std::string>& flags);

/// The expected times for an update to reach the members of a cluster.
struct SpreadTheory {
    /// Element k bounds the time, in seconds, at which 95 % of simulated spreads reach k + 1 members. Infinite if too
    /// many never do, since random selection can miss a member.
    std::vector<double> soonest, latest;
    QList<QPointF> average; ///< The mean number of members reached (y) by time in seconds (x).
};

/// Simulates updates that originate at the first member. The result is empty for fewer than two members.
SpreadTheory spreadTheory(const std::vector<GossipMember>& members);

/// Caches recent results of estimateSpread(), since the same members are queried repeatedly.
class SpreadTheories {
public:
    const SpreadTheory& of(const std::vector<GossipMember>& members);

private:
    static constexpr std::size_t keptMax = 8;
    std::deque<std::pair<std::vector<GossipMember>, SpreadTheory>> m_kept;
};

} // namespace halab::app
