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
    /// Indexes the events of `clusterHistory`, which must outlive this object.
    explicit ClusterTimeline(const ClusterHistory& clusterHistory);

    /// Returns the member's 0-based position in the cluster, or std::nullopt if the log does not show it.
    std::optional<int> position(const std::string& member, Time at) const;
    /// Returns whether the Alertmanager `member` had `other` as a gossip peer at time `at`. `other` is empty if that
    /// Alertmanager's log is missing; any peer then counts.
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
    /// Returns a failure to join the cluster that the Alertmanager `member` logged within a minute of `at`, or nullptr.
    /// If there are several, prefers a ClusterLabelRejected event.
    const HistoryEvent* findJoinFailure(const std::string& member, Time at) const;
    /// Returns true if `member` had been stopped or killed and not yet restarted.
    bool wasDown(const std::string& member, Time at) const;
    /// Returns a pause of the Alertmanager `member` that overlaps the interval, or nullptr. Pauses are recorded only in
    /// lab traces, not in log files.
    const HistoryEvent* findPause(const std::string& member, Time from, Time until) const;
    /// Returns a fault of the link from `member` to `other` in the interval, or nullptr. Only traces record link
    /// faults.
    const LinkStateChange* findFaultyLink(
        const std::string& member, const std::string& other, Time from, Time until) const;

private:
    /// One member's view of the cluster, valid from `since`.
    struct Membership {
        Time since = zeroTime;
        std::string ownName; ///< This Alertmanager's own peer name. Empty if its log does not show the name.
        /// True if all membership changes since the member started are known. In that case an empty `ownName` means
        /// that clustering is off.
        bool isComplete = false;
        std::set<std::string> peerNames;
        /// The cluster size that the Alertmanager logged at startup, or 0 if unknown. It is available even without
        /// debug logging.
        int loggedMemberCount = 0;
        std::optional<int> position;
    };
    struct UnresponsivePeriod {
        /// The Alertmanager that did not respond, identified by either its gossip peer name or its server name.
        std::string name;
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
    /// Each Alertmanager's starts, stops, kills, pauses, data wipes and configuration loads. Keyed by Alertmanager name
    /// and sorted by time.
    std::map<std::string, std::vector<const HistoryEvent*>> m_lifecycleEvents;
    /// The events in which an Alertmanager failed to join a peer. Keyed by Alertmanager name; each list is sorted by
    /// time.
    std::map<std::string, std::vector<const HistoryEvent*>> m_joinFailures;
    const std::vector<LinkStateChange>& m_links;
};

} // namespace halab::explain
