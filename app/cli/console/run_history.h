#pragma once

// What the commands of `halab run` need to know about the past of a run. It is fed with the events that the student may
// see, and keeps a limited number of them.

#include "common/node_state/state_history.h"

#include <deque>
#include <vector>

namespace halab::app {

class RunHistory {
public:
    static constexpr std::size_t notableEventsMax = 1000, diagnosisEventsMax = 50'000;

    void add(const Event& event);
    /// Forgets everything. Call it before a new run opens.
    void clear() { *this = {}; }

    const StateHistory& states() const { return m_states; }
    const tracking::DeliveryTracker& deliveries() const { return m_states.alerting().deliveries(); }
    /// Returns the latest events that have a description for live display, oldest first.
    const std::deque<Event>& notableEvents() const { return m_notableEvents; }
    /// Returns the latest events that explain::explainTrace() reads, oldest first.
    std::vector<Event> diagnosisEvents() const { return {m_diagnosisEvents.begin(), m_diagnosisEvents.end()}; }

private:
    StateHistory m_states;
    std::deque<Event> m_notableEvents, m_diagnosisEvents;
};

/// Describes an event with its node for live display. Returns an empty string for a routine event.
std::string describeNotableEvent(const Event& event);

} // namespace halab::app
