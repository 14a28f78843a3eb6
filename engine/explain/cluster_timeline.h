#pragma once

// Reconstructs each Alertmanager's peers, position and lifecycle over time. The sorted peer names determine the order
// in which members notify.

#include "explain/cluster_history.h"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::explain {

/// Answers queries about the state of an Alertmanager cluster at a given time.
class ClusterTimeline {
public:
    /// `clusterHistory` must outlive this object.
    explicit ClusterTimeline(const ClusterHistory& clusterHistory);

    /// Returns the member's 0-based position in the cluster, or std::nullopt if the log does not show it.
    std::optional<int> position(const std::string& member, Time at) const;
    /// Returns whether `member` had `other` as a peer. If `other` is empty because its log is missing, any peer counts.
    Certainty sawPeer(const std::string& member, const std::string& other, Time at) const;
    /// Returns the time at which `member` lost its peer `other`. Returns std::nullopt if `other` is still a peer at
    /// `at`, or has not been a peer since `member` started.
    std::optional<Time> lostSince(const std::string& member, const std::string& other, Time at) const;
    /// Returns the cluster size that `member` saw, including itself, or std::nullopt if the log does not show it.
    std::optional<std::size_t> size(const std::string& member, Time at) const;
    /// Counts how often `member` was suspected by a peer or paused in the interval.
    std::ptrdiff_t countUnresponsive(const std::string& member, Time from, Time until) const;
    bool wasUnresponsive(const std::string& member, Time from, Time until) const
    {
        return countUnresponsive(member, from, until) > 0;
    }
    /// Returns true if, in the interval, either member reached the other over TCP but not over UDP.
    bool wasUdpBlocked(const std::string& member, const std::string& other, Time after, Time before) const;
    /// Returns true if `member` started strictly between the two times.
    bool wasStarted(const std::string& member, Time after, Time before) const;
    /// Returns the member's first lifecycle event of this kind strictly between the two times, or nullptr.
    const HistoryEvent* firstLifecycleEvent(
        HistoryEventKind kind, const std::string& member, Time after, Time before) const;
    /// Returns the member's last start or reload up to `at`, or nullptr.
    const HistoryEvent* lastStartOrReload(const std::string& member, Time at) const;
    /// Returns a join failure that `member` logged within a minute of `at`, or nullptr. Prefers a rejected cluster
    /// label.
    const HistoryEvent* findJoinFailure(const std::string& member, Time at) const;
    /// Returns true if `member` had been stopped or killed and not yet restarted.
    bool wasDown(const std::string& member, Time at) const;
    /// Returns a pause of `member` that overlaps the interval, or nullptr. Only traces record pauses.
    const HistoryEvent* findPause(const std::string& member, Time from, Time until) const;
    /// Returns a fault of the link from `member` to `other` in the interval, or nullptr. Only traces record link
    /// faults.
    const LinkStateChange* findFaultyLink(
        const std::string& member, const std::string& other, Time from, Time until) const;

private:
    /// One member's view of the cluster, valid from `since`.
    struct Membership {
        Time since = zeroTime;
        std::string ownName; ///< Its own peer name. Empty if the log does not show it.
        /// True if all membership changes since the member started are known. In that case an empty `ownName` means
        /// that clustering is off.
        bool isComplete = false;
        std::set<std::string> peerNames;
        int loggedMemberCount = 0; ///< The member count logged at startup, even at info level.
        std::optional<int> position;
    };
    struct UnresponsivePeriod {
        std::string name; ///< The peer name or member name.
        Time from = zeroTime, until = zeroTime;
    };

    /// A warning by `member` that `peer` responds over TCP but not UDP.
    struct UdpBlock {
        std::string member, peer;
        Time at = zeroTime;
    };

    void addEvent(const HistoryEvent& event, bool hasDebugLog);
    const Membership* membershipAt(const std::string& member, Time at) const;
    const std::vector<const HistoryEvent*>& lifecycleEvents(const std::string& member) const;

    std::map<std::string, std::vector<Membership>> m_memberships;
    std::vector<UnresponsivePeriod> m_unresponsivePeriods;
    std::vector<UdpBlock> m_udpBlocks;
    std::map<std::string, std::vector<const HistoryEvent*>> m_lifecycleEvents; ///< By member, sorted by time.
    std::map<std::string, std::vector<const HistoryEvent*>> m_joinFailures; ///< By member, sorted by time.
    const std::vector<LinkStateChange>& m_links;
};

} // namespace halab::explain
