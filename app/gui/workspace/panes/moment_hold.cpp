#include "gui/workspace/panes/moment_hold.h"

#include "gui/kit/platform/async.h"
#include "gui/session/lab_controller.h"
#include "lab/live/drill_recording.h"
#include "lab/runner/drill_action_runner.h"
#include "lab/runner/expected_commands.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace halab::app {

MomentHold::MomentHold(LabController& controller, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
{
    connect(&controller, &LabController::pauseChanged, this, &MomentHold::refresh);
    connect(&controller, &LabController::eventsArrived, this, [this](const lab::EventBatch& events) {
        if ((m_moment || m_shownCopy) && std::ranges::any_of(*events, lab::isStudentAction))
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
    const auto moment = holds ? snapshot->guide.steps[std::size_t(m_step)].outcome : nullptr;
    const bool holdsCopy = holds && snapshot->guide.steps[std::size_t(m_step)].isJudgedOnCopy;
    if (holdsCopy)
        prepareCopy(snapshot->guide);
    const auto copy = holdsCopy ? m_preparedCopy : nullptr;
    if (m_moment == moment && m_shownCopy == copy)
        return;
    m_moment = moment;
    m_shownCopy = copy;
    Q_EMIT changed(moment, copy);
}

void MomentHold::prepareCopy(const lab::GuideView& guide)
{
    const auto trials = guide.steps[std::size_t(m_step)].trialRuns;
    if (std::exchange(m_replayedTrials, trials) == trials)
        return;
    m_preparedCopy.reset();
    if (!trials || trials->runs.empty())
        return;
    const auto show = [self = QPointer(this), trials](const std::shared_ptr<const TrialPicture>& copy) {
        if (!self || self->m_replayedTrials != trials)
            return;
        self->m_preparedCopy = copy;
        self->refresh();
    };
    runAsyncInSteps([record = lab::beginRecording(trials->runs.back()), guide, step = m_step, show] {
        const auto recording = record();
        if (!recording)
            return true;
        const auto copy = recording->and_then([&](const auto& bytes) { return makeTrialPicture(bytes, guide, step); });
        if (auto* application = QCoreApplication::instance(); application && copy) // otherwise nothing is held
            QMetaObject::invokeMethod(
                application, [show, copy = std::make_shared<const TrialPicture>(*copy)] { show(copy); },
                Qt::QueuedConnection);
        return false;
    });
}

} // namespace halab::app
