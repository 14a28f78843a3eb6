#pragma once

// Tracks each Alertmanager's notification pipeline from trace events: its groups and their last flush, and for each
// integration the peer wait, attempts and decision. Used by the inspector's cards, the lanes and trace.h.

#include "host/trace.h"
#include "tracking/event_fields.h"

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace halab::tracking {

/// The trace events of one attempt to notify a receiver.
struct DeliveryAttempt {
    /// The attempt's first event, normally notification.send. If the event trace starts too late to contain that event,
    /// this is notification.request.
    Event begin;
    std::optional<Event> request = {}; ///< The notification.request event, with the rendered payload.
    std::optional<Event> arrival = {}; ///< The notification.received event, which the receiver records.
    std::optional<Event> outcome = {}; ///< The event that ended the attempt: notification.sent or notification.failed.

    int number() const { return static_cast<int>(field::attempt.valueOr(begin, 1)); }
    bool isFailed() const;
};
using AttemptPtr = std::shared_ptr<const DeliveryAttempt>;

/// The progress of one flush through one integration.
struct IntegrationDelivery {
    /// The events for the peer wait and for the final decision (sent, skipped or failed).
    std::optional<Event> wait, decision;
    /// The most recent attempts to send the notification, oldest first.
    std::deque<std::shared_ptr<DeliveryAttempt>> attempts;
};

/// The delivery state of one alert group for one receiver.
struct GroupDeliveryState {
    std::string group, receiver;
    EventId lastEvent = 0;
    /// The alert.received event that caused the group's creation or latest flush.
    std::optional<Event> triggeringAlert;
    /// The events for the group's creation and its latest flush.
    std::optional<Event> created, flush;
    /// The group's delivery state for each integration, keyed by a name such as "webhook[0]".
    std::map<std::string, IntegrationDelivery> deliveries;
    /// The alert group's state at the end of its previous flush, or nullptr. A flush counts here only if it got as far
    /// as deciding whether to notify.
    std::shared_ptr<const GroupDeliveryState> previous;
};

/// The notification state of one Alertmanager, including its alert groups and its notification log.
struct MemberDeliveryState {
    /// The delivery state of each alert group, keyed by group key and receiver.
    std::map<std::string, GroupDeliveryState> groups;
    /// The Alertmanager's notification log, as the trace event of the latest entry for each group key and receiver.
    std::map<std::string, Event> notificationLog;
    /// The notification log entries that were saved to disk, and so survive if the Alertmanager is killed.
    std::map<std::string, Event> savedNotificationLog;
    std::optional<Event> settled; ///< The cluster.settled event, once gossip has settled.
    /// The Alertmanager's most recent notification attempts, oldest first. Includes only attempts that got as far as
    /// sending a request.
    std::deque<AttemptPtr> requests;

    /// Returns the group's notification log entry if it came from a peer, and otherwise nullptr. The entry need not
    /// cover the alerts of the current flush.
    const Event* peerEntry(const GroupDeliveryState& group) const;
};

/// Maintains the delivery state of all Alertmanagers from a stream of trace events.
class DeliveryTracker {
public:
    /// Maximum number of attempts kept in each IntegrationDelivery::attempts and each MemberDeliveryState::requests.
    static constexpr std::size_t retainedAttemptsMax = 50;
    /// Maximum number of groups, and of notification log entries, kept for each Alertmanager. At this limit, the half
    /// that has been idle longest is dropped.
    static constexpr std::size_t retainedGroupsMax = 2000;

    /// The group, delivery and attempt that an event belongs to. Each is null if it does not apply.
    struct EventContext {
        const GroupDeliveryState* group = nullptr;
        const IntegrationDelivery* delivery = nullptr;
        AttemptPtr attempt = {};
    };

    /// Updates the tracked notification deliveries with `event`. Returns the alert group, delivery and send attempt
    /// that the event belongs to, if any. The returned pointers are valid until the next call.
    EventContext onEvent(const Event& event);
    void clear();

    /// Returns the state of an Alertmanager, or nullptr if no event has mentioned it.
    const MemberDeliveryState* member(const std::string& name) const;

private:
    void onMemberEvent(const Event& event);
    EventContext onGroupEvent(const Event& event);
    EventContext onNotificationReceived(const Event& event);
    const Event* findTriggeringAlert(const Event& event) const;

    std::map<std::string, MemberDeliveryState> m_members;
    /// Recent attempts that have not reached the receiver, keyed by the ID of their notification.send event.
    std::map<EventId, std::weak_ptr<DeliveryAttempt>> m_inFlight;
    std::deque<Event> m_receivedAlerts; ///< Recent alert.received events, for finding the cause of a flush.
};

} // namespace halab::tracking
