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

/// The settings that determine how fast one Alertmanager gossips updates to its peers.
struct MemberGossipSettings {
    Duration interval{};
    int fanOut = 0; ///< The number of peers that the Alertmanager contacts in each gossip interval.
    bool isRoundRobin = true; ///< Contacts all peers in turn. If false, picks peers at random in each interval.

    bool operator==(const MemberGossipSettings&) const = default;
};

/// Parses Alertmanager flags such as "--cluster.gossip-interval=50ms". Returns the defaults if the flags are invalid.
MemberGossipSettings gossipSettingsFromFlags(const std::vector<std::string>& flags);

/// A simulated estimate of how long a gossip update takes to reach the Alertmanagers of a cluster.
struct SpreadEstimate {
    /// Bounds on how long a gossip update takes to spread, in seconds. In 95 % of the simulation runs, the time to
    /// reach k + 1 Alertmanagers lies between earliest[k] and latest[k]. A bound is infinite if too many runs never
    /// reach that many, because random peer selection can miss an Alertmanager.
    std::vector<double> earliest, latest;
    /// The average propagation curve of a gossip update. x is the time in seconds, and y is the mean number of
    /// Alertmanagers that have the update.
    QList<QPointF> average;
};

/// Estimates how fast a gossip update created by the first member reaches the others. The result is empty for fewer
/// than two members, or if a member's interval or fan-out is not positive.
SpreadEstimate estimateSpread(const std::vector<MemberGossipSettings>& members);

/// Caches recent estimates of gossip propagation time (estimateSpread()), because the same Alertmanager settings are
/// queried repeatedly.
class SpreadEstimateCache {
public:
    const SpreadEstimate& get(const std::vector<MemberGossipSettings>& members);

private:
    static constexpr std::size_t entriesMax = 8;
    std::deque<std::pair<std::vector<MemberGossipSettings>, SpreadEstimate>> m_entries;
};

} // namespace halab::app
