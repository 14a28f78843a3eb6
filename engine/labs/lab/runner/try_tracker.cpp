#include "lab/runner/try_tracker.h"

#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <utility>

namespace halab::lab {

void TryTracker::onEvent(const Event& event)
{
    if (event.kind == kind::log)
        return;
    if (event.kind == kind::tryStarted) {
        m_phase = Phase::Running;
        m_start = m_reset = event.id;
    } else if (isChange(event)) {
        m_phase = m_phase == Phase::Running ? Phase::Interrupted : m_phase;
        m_reset = event.id;
    }
    if (event.kind == kind::nodeStarted)
        m_startingNodes.insert(event.node);
    else if (event.kind == kind::configReloaded)
        m_startingNodes.erase(event.node);
}

void TryTracker::onButtonPressed(EventId newest)
{
    m_phase = Phase::Preparing;
    m_reset = newest;
}

EventId TryTracker::takeReset() { return std::exchange(m_reset, 0); }

/// Silences and reloads do not name their actor, because any client of the API can cause them. The outage's own silence
/// is known by its author.
bool TryTracker::isChange(const Event& event) const
{
    if (event.kind == kind::configReloaded)
        return !m_startingNodes.contains(event.node);
    const auto actor = field::actor(event);
    return actor == "student" ||
        (actor == "api" && (event.kind != kind::silenceCreated || field::createdBy(event) != "lab"));
}

} // namespace halab::lab
