#pragma once

// Converts Alertmanager logs to the trace events that HA Lab's own nodes emit, so that the topology view, lanes and
// checks also work for real servers. Used for watched clusters (observe/) and labs with real programs (cluster/nodes/).

#include "explain/history/cluster_history.h"
#include "host/trace.h"
#include "model/labels.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::explain {

/// Converts the events parsed from logs (HistoryEvent) to trace events. The input must be in time order. If a logged
/// send result names no alert group, the result is attributed to a pending flush of the same Alertmanager.
class LogEventConverter {
public:
    /// The last notification that a receiver got for a group.
    struct Delivery {
        std::string to, status, reason;
        std::int64_t firing = 0, resolved = 0;
    };

    /// Callbacks that supply information missing from the log.
    struct Lookups {
        /// Maps a gossip peer name to the member's display name.
        std::function<std::string(const std::string& peer)> peer;
        /// Maps a group key to its receiver, or to an empty string if that is not known yet.
        std::function<std::string(const std::string& group)> receiver;
        /// Returns the last notification that a receiver got for an alert group. This callback is set only if the
        /// receivers can be observed. Otherwise deliveries are inferred from Alertmanager's log.
        std::function<Delivery(const std::string& group)> delivery = {};
    };

    explicit LogEventConverter(Lookups lookups)
        : m_lookups(std::move(lookups))
    {
    }

    /// Returns the trace events for `historyEvent`, which may be none. `labels` are those of a received alert, if
    /// logged.
    std::vector<Event> convert(const HistoryEvent& historyEvent, const model::Labels& labels = {});
    /// Ends the pending flush of the alert group `group` on the Alertmanager `member`. Returns an inferred decision
    /// event which says that the notification was skipped. Returns std::nullopt if no flush is pending.
    std::optional<Event> closeFlush(const std::string& member, const std::string& group, Time at);
    /// Returns true if the Alertmanager `member` has flushed the alert group `group`, and the result of the latest
    /// flush is not known yet.
    bool hasPendingFlush(const std::string& member, const std::string& group) const;

private:
    /// The latest flush of one group on one Alertmanager.
    struct Flush {
        std::vector<AlertRef> alerts;
        std::string receiver; ///< Name of the flushed group's receiver. Empty until it is known.
        std::string writer; ///< the peer that wrote the newest entry of the notification log, if it is known
        int alertCount = 0;
        bool isPending = false;
        bool isLatestEntryFromPeer = false;
    };
    struct Peer {
        bool isMember = false, isSuspected = false;
    };
    /// A map key whose first part is an Alertmanager's name. The second part is a group key in m_flushes, and a peer
    /// name in m_peers.
    using Key = std::pair<std::string, std::string>;

    Flush& flushOf(const HistoryEvent& historyEvent);
    std::string receiverOf(const HistoryEvent& historyEvent);
    Fields groupFields(const HistoryEvent& historyEvent);
    Delivery deliveryOf(const HistoryEvent& historyEvent);
    void addLifecycleEvent(const HistoryEvent& historyEvent, std::vector<Event>& out);
    void addMembershipEvent(const HistoryEvent& historyEvent, std::vector<Event>& out);
    void addAlertReceivedEvents(const HistoryEvent& historyEvent, const model::Labels& labels, std::vector<Event>& out);
    void addFlushEvent(const HistoryEvent& historyEvent, std::vector<Event>& out);
    void addAttemptEvents(const HistoryEvent& historyEvent, std::vector<Event>& out);
    void addSkippedOrFailedDecision(const HistoryEvent& historyEvent, std::vector<Event>& out);
    void addNflogMergedEvent(const HistoryEvent& historyEvent, std::vector<Event>& out);
    void addDecisionEvent(
        const HistoryEvent& historyEvent, const char* outcome, std::string reason, std::vector<Event>& out);

    Lookups m_lookups;
    std::map<Key, Flush> m_flushes;
    std::map<Key, Peer> m_peers;
    /// The Alertmanagers that have started but have not loaded their configuration yet.
    std::set<std::string> m_starting;
    /// The Alertmanagers that have started but have not yet logged that they themselves joined the gossip cluster.
    std::set<std::string> m_awaitingSelfJoin;
};

/// Builds the fields of the notification.received event implied by a successful attempt. `attempt` holds the fields of
/// the sender's event.
Fields inferredArrivalFields(const std::string& sender, const Fields& attempt);

/// Returns the type of an integration, without its index: "webhook" for "webhook[0]". Alertmanager's metrics identify a
/// receiver only by this type.
std::string integrationKind(const std::string& integration);

} // namespace halab::explain
