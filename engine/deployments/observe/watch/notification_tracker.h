#pragma once

// Derives notification events from the Alertmanagers' counters. A counter shows how many notifications an integration
// type delivered, but not for which alert groups. If the changes to the groups are unambiguous, the tracker infers the
// notified group and the deduplication by the peers. Logs give exact results (log_collector.h).

#include "host/trace.h"
#include "observe/watch/changes.h"

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::observe {

/// The event field that holds how many more events of the same kind were omitted.
inline constexpr char omittedCountField[] = "others";

class NotificationTracker {
public:
    /// Returns the notification events between two polls. Skips the servers for which `hasDebugLog` returns true,
    /// because their logs report these events.
    std::vector<Event> processPoll(const ClusterPoll& before, const ClusterPoll& now,
        const std::function<bool(const std::string& server)>& hasDebugLog);

private:
    using GroupKey = std::pair<std::string, std::string>; ///< The group labels and the receiver.
    using Fingerprints = std::set<std::string>;
    /// The tracked alert groups of one Alertmanager.
    struct MemberState {
        /// The alert fingerprints of each alert group. `currentAlerts` holds the group's present alerts, and
        /// `notifiedAlerts` holds its alerts at the time of its last notification.
        std::map<GroupKey, Fingerprints> currentAlerts, notifiedAlerts;
        /// A deadline for each alert group that a peer has already sent a notification for. If this Alertmanager sends
        /// nothing by the deadline, it is assumed to have deduplicated the notification.
        std::map<GroupKey, Time> peerWaitDeadlines;
    };

    void updateGroups(MemberState& member, const WatchedAlertmanager& now);
    static std::vector<GroupKey> inferNotifiedGroups(
        const MemberState& member, const WatchedAlertmanager& now, const std::string& integration, int sent);
    /// Adds events for the increase of a server's notification counters between two polls.
    void addCounterEvents(const std::string& serverName, const WatchedServer& before, const WatchedServer& now);
    /// Adds the trace events for one successful notification. `group` is the notified alert group, or nullptr if the
    /// group is unknown.
    void addDeliveryEvents(const std::string& serverName, const std::string& integration, const GroupKey* group);
    void addFailureEvents(const std::string& serverName, const std::string& integration);
    void recordOmittedCount(std::string_view kind, int count);
    void startPeerWaits(const std::string& sender, const GroupKey& group, const ClusterPoll& now);
    /// Infers which notifications this Alertmanager deduplicated. Adds a "skipped" decision event for each alert group
    /// whose peer wait has ended without a notification.
    void addDeduplicationEvents(const std::string& serverName);
    void addEvent(const std::string& serverName, std::string_view kind, Fields fields);

    std::map<std::string, MemberState> m_members; ///< The tracked state of each Alertmanager, keyed by server name.
    std::vector<Event> m_events;
    Time m_now = zeroTime;
};

} // namespace halab::observe
