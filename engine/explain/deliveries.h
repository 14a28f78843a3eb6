#pragma once

// What the trace tells of notifications, an event at a time: for each Alertmanager its groups of alerts with their last
// flush, and on the way to each integration the wait, the attempts and the decision. The inspector's cards, the lanes
// and the facts of trace.h are views of it.

#include "host/trace.h"

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace halab::explain {

/// One try to reach a receiver.
struct Attempt {
    Event begin; ///< notification.send; notification.request where the trace begins later
    std::optional<Event> request = {}; ///< what went out, rendered
    std::optional<Event> arrival = {}; ///< notification.received, at the receiver
    std::optional<Event> answer = {}; ///< notification.sent or notification.failed

    int number() const { return static_cast<int>(begin.fieldInteger("attempt", 1)); }
    bool isFailed() const;
};
using AttemptPtr = std::shared_ptr<const Attempt>;

/// The way of a flush through one integration.
struct Delivery {
    std::optional<Event> wait, decision;
    std::deque<std::shared_ptr<Attempt>> attempts; ///< the last ones, in order
};

/// A group of alerts on its way to one receiver.
struct GroupState {
    std::string group, receiver;
    std::optional<Event> received; ///< the alert that led to the last step
    std::optional<Event> created, flush;
    std::map<std::string, Delivery> deliveries; ///< by integration, "webhook[0]"
    std::shared_ptr<const GroupState> before; ///< as it was when the flush before had ended, with its decisions
};

/// One Alertmanager.
struct MemberState {
    std::map<std::string, GroupState> groups; ///< by group key and receiver
    std::map<std::string, Event> log; ///< the youngest entry of its notification log, likewise
    std::map<std::string, Event> savedLog; ///< the same on its disk: what a kill leaves
    std::optional<Event> settled; ///< cluster.settled
    std::deque<AttemptPtr> requests; ///< the last ones that went out, in order

    /// The entry that a peer has sent since the group's flush began: what the member finds when its wait is over.
    const Event* peerEntry(const GroupState& group) const;
};

class Deliveries {
public:
    static constexpr std::size_t attemptsKept = 50; ///< of a delivery, and of a member

    /// What an event belongs to; nothing for one that is about no notification.
    struct Place {
        const GroupState* group = nullptr;
        const Delivery* delivery = nullptr;
        AttemptPtr attempt = {};
    };

    /// The place holds until the next event is taken.
    Place take(const Event& event);
    void clear();

    /// Null for one that nothing was told of.
    const MemberState* member(const std::string& name) const;

private:
    void noteMember(const Event& event);
    Place noteGroup(const Event& event);
    Place noteArrival(const Event& event);
    const Event* cause(const Event& event) const;

    std::map<std::string, MemberState> m_members;
    std::map<EventId, std::weak_ptr<Attempt>> m_inFlight; ///< Recent attempts that have not arrived, by first event.
    std::deque<Event> m_received; ///< recent arrivals of alerts, for the causes of flushes
};

} // namespace halab::explain
