#include "lab/pilot/lesson_controller.h"

#include "cluster/nodes/faults.h"
#include "exercise/exercise.h"
#include "lab/pilot/rehearsal.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

/// The lab speed that snapshots report during a replay. Consumers use the speed to estimate the lab time between two
/// snapshots. A replay is delivered in slices of one second.
constexpr double reportedReplaySpeed = 7;

} // namespace

LabMode LessonController::mode() const
{
    if (m_modeOverride)
        return *m_modeOverride;
    if (m_run && m_run->isResuming())
        return LabMode::Resuming;
    if (m_run && m_run->runner().isPreparing())
        return LabMode::Preparing;
    return m_solutionSupervisor.isBusy() ? LabMode::Solving : LabMode::Student;
}

Snapshot LessonController::snapshot() const
{
    auto out = m_run->snapshot();
    if (m_modeOverride == LabMode::Replaying) {
        out.guide.mode = LabMode::Replaying;
        out.speed = reportedReplaySpeed;
    }
    return out;
}

void LessonController::open(const SessionOptions& options)
{
    close();
    startRun(options);
    repeatOpenEdits();
}

void LessonController::adopt(std::unique_ptr<journal::JournaledSession> run, const SessionOptions& options)
{
    close();
    m_options = options;
    m_run = std::move(run);
    repeatOpenEdits();
}

/// Writes the edits of a saved run's unfinished step to the nodes, once that step has begun.
void LessonController::repeatOpenEdits()
{
    std::vector<journal::JournalEntry> inputs;
    for (const auto& edit : m_options.resume.openEdits)
        if (changesConfiguration(edit))
            inputs.push_back({.position = {}, .input = journal::CommandInput{.command = edit}});
    if (m_run && !inputs.empty())
        m_inputRepeater = std::make_unique<InputRepeater>(*m_run, std::move(inputs));
}

void LessonController::replay(
    const journal::Journal& journal, const journal::JournalPosition& until, const SessionOptions& options)
{
    close();
    startRun(journal::replayOptions(journal, options),
        [&](journal::JournaledSession& run, const journal::ReplayProgressCallback& onProgress) -> Status {
            return journal::continueReplay(run, journal, until, onProgress);
        });
}

void LessonController::close()
{
    m_solutionSupervisor = {};
    m_pendingRestart.reset();
    if (m_demoStart)
        m_demoStart.emplace();
    endRun();
}

void LessonController::endRun()
{
    if (m_run)
        m_listener.onRunEnding();
    m_inputRepeater.reset();
    m_run.reset();
    ++m_endedRunCount;
}

/// Opens a new run. The optional callback `play` fast-forwards the run to the point at which the student takes over.
void LessonController::startRun(const SessionOptions& options, const FastForward& play)
{
    m_options = options;
    m_listener.onRunOpening();
    const auto endedBefore = m_endedRunCount;
    auto run = journal::open(options);
    if (m_endedRunCount != endedBefore)
        return; // opening processes events, and one of them closed or replaced this lab
    if (!run)
        return m_listener.onRunFailed(run.error());
    m_run = std::move(*run);
    if (play) {
        if (const auto played = fastForward(play); !played) {
            close();
            return m_listener.onRunFailed(played.error());
        }
        m_run->run(0, RunUntil::Nothing);
    } else if (options.runtime == "simulated") {
        m_run->run(options.speed, RunUntil::Nothing); // other runtimes are opened with their speed
    }
    m_run->setWaitsForReader(m_waitsForReader);
    m_run->setDemo(m_demoStart);
    m_listener.onRunStarted();
}

Status LessonController::fastForward(const FastForward& play)
{
    m_modeOverride = LabMode::Replaying;
    auto played = play(*m_run, [this](double progress) { return m_listener.onProgress(progress); });
    if (!m_listener.onProgress(1) && played)
        played = fail(ErrorKind::Canceled, "the run was not restored, because you canceled it");
    m_modeOverride.reset();
    return played;
}

void LessonController::solveStep()
{
    (void)needsNewRun(); // the previous step may have just ended
    m_solutionSupervisor.begin();
}

void LessonController::retryStep()
{
    if (!m_run)
        return;
    m_solutionSupervisor = {};
    m_modeOverride = LabMode::Rehearsing;
    bool shouldContinue = true;
    const auto beginning = choosePassableStart(*m_run, [&](double progress) {
        shouldContinue = m_listener.onProgress(progress);
        return shouldContinue;
    });
    m_modeOverride.reset();
    if (!shouldContinue)
        return;
    const bool isReplacedByReplay =
        beginning == journal::StepRestartMode::FromOwnEdits && m_options.runtime == "simulated";
    if (beginning != journal::StepRestartMode::FromSolutions)
        m_pendingRestart = PendingRestart{.beginning = beginning,
            .notice = isReplacedByReplay ? stepsReplayedNotice() : std::string(),
            .edits = journal::currentRepairEdits(*m_run)};
    else if (m_run->runner().currentStep() >= 0 && hasEarlierEdits(*m_run))
        m_listener.onEditsWouldBeLost();
    else
        replayFinishedSteps();
}

void LessonController::replayFinishedSteps()
{
    const bool needsNotice = m_run && m_options.runtime == "simulated" && m_run->runner().currentStep() > 0 &&
        !m_run->isResuming(); // in real time, steps always restart like this
    m_solutionSupervisor = {};
    m_pendingRestart = PendingRestart{.beginning = journal::StepRestartMode::FromSolutions,
        .notice = needsNotice ? stepsReplayedNotice() : std::string()};
    if (m_run)
        m_pendingRestart->edits = journal::currentRepairEdits(*m_run);
}

void LessonController::restartStep(journal::StepRestartMode beginning)
{
    m_solutionSupervisor = {}; // the student takes over
    m_pendingRestart = PendingRestart{.beginning = beginning};
}

void LessonController::skipStep()
{
    m_solutionSupervisor = {};
    if (const auto skipped = m_run ? m_run->skipStep() : Status{}; !skipped)
        m_listener.onRequestRejected(skipped.error().toString());
}

void LessonController::setLabPauses(bool on)
{
    m_options.labPauses = on;
    if (m_run)
        m_run->setLabPauses(on);
}

void LessonController::setWaitsForReader(bool on)
{
    m_waitsForReader = on;
    if (m_run)
        m_run->setWaitsForReader(on);
}

void LessonController::setPresenting(bool on)
{
    m_demoStart = on ? std::optional(DemoStart()) : std::nullopt;
    if (!m_run)
        return;
    m_solutionSupervisor = {}; // it would restart a step without telling the audience
    const bool isStepBegun = m_run->runner().currentStep() >= 0 && !m_run->isResuming() &&
        (m_run->isSolving() || journal::isCurrentStepDirty(*m_run));
    m_run->setDemo(on ? std::optional(DemoStart{.isStepBegun = isStepBegun}) : std::nullopt);
}

void LessonController::continueDemo()
{
    const auto move = m_run ? m_run->takeDemoMove() : DemoMove();
    switch (move.kind) {
    case DemoMove::Kind::Wait:
        break;
    case DemoMove::Kind::SolveStep:
        (void)m_run->solveStep(); // fails only if the step is already being solved
        break;
    case DemoMove::Kind::SkipStep:
        skipStep();
        if (m_run->runner().currentStep() > move.step)
            continueDemo();
        break;
    case DemoMove::Kind::ReturnToStep:
        returnDemoTo(move.step);
        break;
    }
}

void LessonController::returnDemoTo(int step)
{
    m_demoStart = DemoStart{.repeatedStep = step};
    m_pendingRestart = PendingRestart{.earlierStep = step};
}

bool LessonController::needsNewRun()
{
    if (!m_run) {
        m_pendingRestart.reset();
    } else if (!m_pendingRestart) {
        if (const auto beginning = m_solutionSupervisor.poll(*m_run))
            m_pendingRestart = PendingRestart{.beginning = *beginning, .error = m_solutionSupervisor.takeError()};
    }
    return m_pendingRestart.has_value();
}

void LessonController::processRequests()
{
    while (needsNewRun()) {
        const auto pending = *std::exchange(m_pendingRestart, std::nullopt);
        restartRun(pending);
        if (!pending.notice.empty())
            m_listener.onNotice(pending.notice);
        if (!pending.error.empty())
            m_listener.onRequestRejected(pending.error);
    }
    if (m_inputRepeater)
        m_inputRepeater->poll();
}

void LessonController::restartRun(const PendingRestart& pending)
{
    const auto restartPlan = pending.earlierStep < 0 ? journal::planStepRestart(*m_run, pending.beginning)
                                                     : journal::planReturnToStep(*m_run, pending.earlierStep);
    if (!restartPlan)
        return m_listener.onRequestRejected(restartPlan.error().toString());
    const auto options = journal::replayOptions(restartPlan->journal, m_options);
    m_listener.onStepRestarting();
    endRun(); // both runs would bind the same addresses
    if (options.runtime != "simulated")
        startRun(options); // the finished steps are replayed visibly
    else
        startRun(options, [&](journal::JournaledSession& run, const journal::ReplayProgressCallback& onProgress) {
            return journal::applyStepRestart(run, *restartPlan, onProgress);
        });
    if (m_run)
        m_inputRepeater =
            std::make_unique<InputRepeater>(*m_run, pending.edits.empty() ? restartPlan->inputs : pending.edits);
}

} // namespace halab::lab
