#include "gui/workspace/panes/moment_hold.h"

#include "gui/session/lab_controller.h"

#include <algorithm>
#include <utility>

namespace halab::app {

MomentHold::MomentHold(LabController& controller, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
{
    connect(&controller, &LabController::pauseChanged, this, &MomentHold::refresh);
    connect(&controller, &LabController::eventsArrived, this, [this](const lab::EventBatch& events) {
        const auto isOwnAction = [](const Event& event) {
            const auto actor = event.fieldText("by");
            return actor == "student" || actor == "api";
        };
        if (m_moment && std::ranges::any_of(*events, isOwnAction))
            release();
    });
}

void MomentHold::setShownStep(int step)
{
    if (std::exchange(m_step, step) != step)
        m_isReleased = false;
    refresh();
}

void MomentHold::release()
{
    m_isReleased = true;
    refresh();
}

void MomentHold::refresh()
{
    const auto snapshot = m_controller.snapshot();
    const bool holds = snapshot && m_step >= 0 && m_step < std::ssize(snapshot->guide.steps) && !m_isReleased &&
        m_controller.pauseReason().text.empty();
    const auto moment = holds ? snapshot->guide.steps[std::size_t(m_step)].moment : nullptr;
    if (std::exchange(m_moment, moment) != moment)
        Q_EMIT changed(moment);
}

} // namespace halab::app
