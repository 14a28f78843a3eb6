#pragma once

// Reconstructs each Alertmanager's peers, position and lifecycle over time. The sorted peer names determine the order
// in which members notify.

#include "explain/history/cluster_history.h"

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

    /// Returns the 0-based position of the Alertmanager `member` among its cluster's peers at time `at`. Returns
    /// std::nullopt if the log does not show the position.
    std::optional<int> position(const std::string& member, Time at) const;
    /// Returns whether the Alertmanager `member` had `other` as a gossip peer at time `at`. `other` is empty if that
    /// Alertmanager's log is missing; any peer then counts.
    Certainty sawPeer(const std::string& member, const std::string& other, Time at) const;
    /// Returns the time at which the Alertmanager `member` lost its gossip peer `other`. Returns std::nullopt if
    /// `other` is still a peer at time `at`, or has never been a peer since `member` last started.
    std::optional<Time> lostSince(const std::string& member, const std::string& other, Time at) const;
    /// Returns the cluster size that the Alertmanager `member` saw at time `at`, counting itself. Returns std::nullopt
    /// if the log does not show the size.
    std::optional<std::size_t> size(const std::string& member, Time at) const;
    /// Counts how often `member` was suspected by a peer or paused in the interval.
    std::ptrdiff_t countUnresponsive(const std::string& member, Time from, Time until) const;
    bool wasUnresponsive(const std::string& member, Time from, Time until) const
    {
        return countUnresponsive(member, from, until) > 0;
    }
    /// Returns true if some peer was unresponsive in the interval, and the logs cannot tell whether it was `member`.
    /// Logs identify peers by gossip name, and a member logs its own name only when it starts.
    bool mayBeUnidentifiedSuspect(const std::string& member, Time from, Time until) const;
    /// Returns true if one of the two Alertmanagers logged that it reached the other over TCP but not over UDP. Only
    /// warnings between `after` and `before` count.
    bool wasUdpBlocked(const std::string& member, const std::string& other, Time after, Time before) const;
    /// Returns true if `member` started strictly between the two times.
    bool wasStarted(const std::string& member, Time after, Time before) const;
    /// Returns the first event of `kind` on the Alertmanager `member` strictly between the two times, or nullptr.
    /// Searches only lifecycle events, such as starts, stops and configuration loads.
    const HistoryEvent* firstLifecycleEvent(
        HistoryEventKind kind, const std::string& member, Time after, Time before) const;
    /// Returns the member's last start or reload up to `at`, or nullptr.
    const HistoryEvent* lastStartOrReload(const std::string& member, Time at) const;
    /// Returns a failure to join the cluster that the Alertmanager `member` logged within a minute of `at`, or nullptr.
    /// If there are several, prefers a ClusterLabelRejected event.
    const HistoryEvent* findJoinFailure(const std::string& member, Time at) const;
    /// Returns true if the Alertmanager `member` was down at time `at`. It is down from a stop or kill until its next
    /// start.
    bool wasDown(const std::string& member, Time at) const;
    /// Returns a pause of the Alertmanager `member` that overlaps the interval, or nullptr. Pauses are recorded only in
    /// lab traces, not in log files.
    const HistoryEvent* findPause(const std::string& member, Time from, Time until) const;
    /// Returns a network fault that affected the link from the Alertmanager `member` to `other` between `from` and
    /// `until`, or nullptr. Link faults are recorded only in a lab's event trace, not in log files.
    const LinkStateChange* findFaultyLink(
        const std::string& member, const std::string& other, Time from, Time until) const;

private:
    /// The cluster membership as one Alertmanager sees it, from the time `since` on.
    struct Membership {
        Time since = zeroTime;
        std::string ownName = {}; ///< This Alertmanager's own peer name. Empty if its log does not show the name.
        /// True if all changes to the gossip cluster's membership since this Alertmanager started are known. In that
        /// case an empty `ownName` means that clustering is off.
        bool isComplete = false;
        std::set<std::string> peerNames = {};
        /// The cluster size that the Alertmanager logged at startup, or 0 if unknown. It is available even without
        /// debug logging.
        int loggedMemberCount = 0;
        std::optional<int> position = {};
    };
    struct UnresponsivePeriod {
        /// The Alertmanager that did not respond, identified by either its gossip peer name or its server name.
        std::string name;
        Time from = zeroTime, until = zeroTime;
    };

    /// A warning in the log of the Alertmanager `member`: its gossip peer `peer` responds over TCP but not over UDP.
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
