#include "cli/console/run_history.h"

#include "explain/history/trace.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::app {

std::string describeNotableEvent(const Event& event)
{
    if (event.kind == kind::configReloaded && !event.fieldBool("ok"))
        return event.node + ": " + lab::formatEventBrief(event) + ": " + field::error(event);
    const auto notable = lab::formatNotableEvent(event);
    return notable.empty() ? notable : lab::prefixWithNode(event, notable);
}

void RunHistory::add(const Event& event)
{
    static const auto diagnosisKinds = explain::traceKinds();
    const auto keep = [&](std::deque<Event>& events, std::size_t countMax) {
        events.push_back(event);
        if (events.size() > countMax)
            events.pop_front();
    };
    m_states.add({event});
    if (!describeNotableEvent(event).empty())
        keep(m_notableEvents, notableEventsMax);
    if (std::ranges::contains(diagnosisKinds, event.kind))
        keep(m_diagnosisEvents, diagnosisEventsMax);
}

} // namespace halab::app
