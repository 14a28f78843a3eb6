#pragma once

// How fast news should spread among Alertmanagers by the rules of their gossip alone: many spreads are drawn, with the
// phases of the members' clocks and their choices by chance. Pure: the same members give the same numbers.

#include "base/time.h"

#include <QList>
#include <QPointF>

#include <cstddef>
#include <deque>
#include <string>
#include <utility>
#include <vector>

namespace halab::app {

/// What decides how fast a member passes news on.
struct GossipMember {
    Duration interval{};
    int fanOut = 0; ///< members that it tells in each interval
    bool isInTurn = true; ///< it goes round the others; else each time it draws whom to tell

    bool operator==(const GossipMember&) const = default;
};

/// As an Alertmanager reads its flags: "--cluster.gossip-interval=50ms". Where it would refuse them, its defaults.
GossipMember gossipMemberOf(const std::vector<std::string>& flags);

struct SpreadTheory {
    /// Of all spreads, 19 of 20 reach so many members (1, 2, …) between these times, in seconds. Infinite where too
    /// many spreads never do: who draws may forget somebody.
    std::vector<double> soonest, latest;
    QList<QPointF> average; ///< members that know, by seconds
};

/// News begin at the first member.
SpreadTheory spreadTheory(const std::vector<GossipMember>& members);

/// Keeps the last answers: the same members are asked for again and again.
class SpreadTheories {
public:
    const SpreadTheory& of(const std::vector<GossipMember>& members);

private:
    static constexpr std::size_t keptMax = 8;
    std::deque<std::pair<std::vector<GossipMember>, SpreadTheory>> m_kept;
};

} // namespace halab::app
