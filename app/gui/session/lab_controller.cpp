#include "gui/session/lab_controller.h"

#include "cluster/nodes/faults.h"
#include "gui/session/engine_worker.h"
#include "lab/runner/runner.h"
#include "lab/words/event_text.h"
#include "share/link_lab.h"

#include <QPointer>

#include <algorithm>
#include <limits>
#include <utility>

namespace halab::app {

namespace {

constexpr int frameIntervalMs = 25; // smooth enough for small glyphs, at about half the cost of 60 fps
/// Scrapes never end, so their animation is most of what an idle lab costs.
constexpr int scrapeFrameIntervalMs = 50;
constexpr double skippingSpeed = 10;

/// Returns the longest time that the current step may still take, or Duration::max() if that is unknown. Returns zero
/// if the student has something else to do than to wait.
Duration remainingWait(const lab::GuideView& guide)
{
    if (guide.currentStep < 0 || guide.mode != lab::LabMode::Student || !guide.obstacles.empty())
        return {};
    const auto& step = guide.steps[std::size_t(guide.currentStep)];
    if (step.awaitsCluster() || (guide.playing && (!step.rounds.empty() || step.moves)))
        return Duration::max();
    Duration longest{};
    for (const auto& check : step.checks) {
        if (check.verdict == lab::ExerciseVerdict::Fail || check.reportsMistake)
            return {};
        longest = std::max(longest, check.timeLeft());
    }
    return longest;
}

} // namespace

LabController::LabController(QObject* parent)
    : LabAccess(parent)
{
    qRegisterMetaType<lab::SnapshotPtr>("halab::lab::SnapshotPtr");
    qRegisterMetaType<lab::EventBatch>("halab::lab::EventBatch");
    m_worker = new EngineWorker;
    // Always queue the signals, so that they behave the same on platforms without threads.
    const auto connectWorker = [this](auto signal, auto slot) {
        connect(m_worker, signal, this, slot, Qt::QueuedConnection);
    };
    connectWorker(&EngineWorker::snapshotMade, [this](const lab::SnapshotPtr& snapshot, quint64 generation) {
        if (generation != m_generation)
            return;
        if (snapshot->speed > 0 && m_pendingRunCommands == 0) // the engine speeds up by itself when it resumes a run
            m_presentation.setSpeed(snapshot->speed);
        // The animations of fast-forwarded messages would delay the step.
        const bool isPreparing = m_snapshot && (!m_snapshot->guide.ready || m_snapshot->guide.isCatchingUp());
        if (isPreparing && snapshot->runtime == "loopback" && snapshot->speed > 0)
            m_presentation.landBefore(std::numeric_limits<EventId>::max(), snapshot->now);
        handleEnginePause(*snapshot);
        if (snapshot->guide.currentStep != m_skippedStep || remainingWait(snapshot->guide) <= Duration::zero())
            stopSkipping();
        Q_EMIT rawSnapshotReceived(snapshot);
        m_presentation.addSnapshot(snapshot);
        updateViews();
    });
    connectWorker(&EngineWorker::eventsMade, [this](const lab::EventBatch& events, quint64 generation) {
        if (generation != m_generation)
            return;
        Q_EMIT rawEventsReceived(events);
        m_presentation.addEvents(events, PresentationQueue::Clock::now());
        updateViews();
    });
    // Replayed history is shown without message animations.
    connectWorker(&EngineWorker::pastMade,
        [this](const lab::EventBatch& events, const lab::SnapshotPtr& snapshot, double progress, quint64 generation) {
            if (generation != m_generation)
                return;
            if (!m_snapshot)
                Q_EMIT snapshotChanged(m_snapshot = snapshot); // provides the lab's start time
            Q_EMIT rawEventsReceived(events);
            Q_EMIT rawSnapshotReceived(snapshot);
            Q_EMIT eventsArrived(events);
            Q_EMIT replayProgress(progress);
        });
    connectWorker(&EngineWorker::waitedInVain, [this](quint64 generation) {
        if (generation == m_generation)
            enterPausedState(tr("No such event occurred in the next 30 minutes of lab time."));
    });
    m_frameTimer.setTimerType(Qt::PreciseTimer);
    connect(&m_frameTimer, &QTimer::timeout, this, &LabController::updateViews);
    connectWorker(&EngineWorker::opened, [this](quint64 generation) {
        if (generation != m_generation)
            return;
        if (m_isRestoringRun && !m_isPaused) // the user unpaused before the lab existed
            run(m_options.speed, m_until);
        Q_EMIT opened();
    });
    connectWorker(&EngineWorker::failed, [this](const QString& message, quint64 generation) {
        if (generation != m_generation)
            return;
        m_open = false;
        Q_EMIT pauseChanged(); // the time controls no longer apply
        Q_EMIT failed(message);
    });
    connectWorker(&EngineWorker::refused, &LabController::refused);
    connectWorker(&EngineWorker::notice, &LabController::notice);
    connectWorker(&EngineWorker::rehearsing, [this](double progress, quint64 generation) {
        if (generation == m_generation)
            Q_EMIT replayProgress(progress);
    });
    connectWorker(&EngineWorker::editsAtStake, [this](quint64 generation) {
        if (generation != m_generation)
            return;
        Q_EMIT pauseChanged(); // clears the dry run's progress from the caption strip
        Q_EMIT retryWouldDiscardEdits();
    });
    connectWorker(&EngineWorker::startingAgain, [this](quint64 generation) {
        if (generation != m_generation)
            return;
        resetRunState();
        m_isRestoringRun = true; // time resumes when the replay is complete
        Q_EMIT restarting();
        Q_EMIT pauseChanged();
        updateViews();
    });
    m_thread = std::make_unique<EngineThread>(m_worker, "engine");
}

LabController::~LabController()
{
    close();
    m_thread.reset();
}

quint64 LabController::beginOpening()
{
    m_open = true;
    resetRunState();
    m_worker->want(++m_generation);
    return m_generation;
}

void LabController::resetRunState()
{
    m_snapshot.reset();
    m_presentation.clear();
    m_presentation.setSpeed(m_options.speed);
    m_pause = {};
    m_skippedStep = m_furthestShownStep = -1;
    m_isPaused = m_isAwaitingArrival = m_isRestoringRun = false;
    m_until = lab::RunUntil::Nothing;
}

void LabController::open(const lab::SessionOptions& options)
{
    m_options = options;
    if (share::isFromLink(options)) // a lab from a link is always simulated, whoever opens it
        m_options.runtime = "simulated";
    const auto generation = beginOpening();
    Q_EMIT pauseChanged();
    updateViews();
    callLater(m_worker,
        [this, options = m_options, generation] { m_worker->open(options, generation, &lab::LessonController::open); });
}

void LabController::openReplay(
    const lab::journal::Journal& journal, const lab::journal::JournalPosition& until, const QString& pauseText)
{
    const auto generation = beginOpening();
    enterPausedState(pauseText);
    m_isRestoringRun = true;
    callLater(m_worker, [this, journal, until, options = m_options, generation] {
        m_worker->open(
            options, generation, [&](lab::LessonController& pilot, const lab::SessionOptions& sessionOptions) {
                pilot.replay(journal, until, sessionOptions);
            });
    });
}

void LabController::enterPausedState(const QString& pauseText)
{
    m_until = lab::RunUntil::Nothing;
    m_isPaused = true;
    m_pause.text = pauseText.toStdString();
    m_pause.byLab = false;
    m_pause.beforeStep = -1;
    m_presentation.pause(PresentationQueue::Clock::now());
    Q_EMIT pauseChanged();
    updateViews();
}

void LabController::fetchJournal(
    QObject* context, std::function<void(const lab::journal::Journal&, const lab::journal::JournalPosition& now)> done)
{
    callLater(m_worker, [this, postToGui = makeGuiDispatcher(context), done = std::move(done)] {
        const auto* session = m_worker->session();
        if (session && !session->isComplete())
            postToGui(
                [this] { Q_EMIT refused(tr("This run is too long to be replayed. Start over, then try again.")); });
        else if (session)
            postToGui([done, journal = session->journal(), now = session->position()] { done(journal, now); });
    });
}

void LabController::reset()
{
    m_options.resume = {};
    open(m_options);
}

void LabController::close()
{
    m_open = false;
    m_snapshot.reset();
    m_presentation.clear();
    m_frameTimer.stop();
    m_worker->want(++m_generation);
    m_worker->askLater(&lab::LessonController::close);
    m_isPaused = m_isAwaitingArrival = false;
    Q_EMIT pauseChanged();
}

void LabController::updateViews()
{
    const auto generation = m_generation;
    const auto updates = m_presentation.take(PresentationQueue::Clock::now());
    if (updates.events) {
        Q_EMIT eventsArrived(updates.events);
        if (m_isAwaitingArrival)
            describeArrivalInPauseText(*updates.events);
    }
    if (updates.snapshot && generation == m_generation) { // a slot may have closed the lab
        m_snapshot = updates.snapshot;
        Q_EMIT snapshotChanged(m_snapshot);
    }
    for (const auto& deliver : updates.responseCallbacks)
        deliver();
    const auto messages = m_presentation.animator().glyphs();
    if (!messages.empty() || m_lastFrameHadMessages)
        Q_EMIT messagesMoved(messages);
    m_lastFrameHadMessages = !messages.empty();
    const bool isMoving = m_presentation.animator().isMoving();
    const auto isScrape = [](const MovingGlyph& message) { return message.glyph == Glyph::Scrape; };
    const int interval = std::ranges::all_of(messages, isScrape) ? scrapeFrameIntervalMs : frameIntervalMs;
    if (isMoving && (!m_frameTimer.isActive() || m_frameTimer.interval() != interval))
        m_frameTimer.start(interval);
    else if (!isMoving)
        m_frameTimer.stop();
}

void LabController::perform(const lab::LabCommand& command)
{
    if (snapshot() && !lab::isAllowedMove(snapshot()->guide.moveRules(), command))
        return Q_EMIT refused(tr("This challenge does not allow that."));
    callLater(m_worker, [this, command, postToGui = makeGuiDispatcher(this)] {
        if (m_worker->perform(command))
            postToGui([this, command] { Q_EMIT performed(command); });
    });
    stopWaitingBeforeStep();
    stopSkipping();
    if (lab::changesConfiguration(command))
        Q_EMIT labModified();
}

void LabController::setSpeed(double factor)
{
    m_options.speed = factor;
    if (!m_isPaused)
        run(factor, m_until);
}

bool LabController::canSkipWait() const
{
    constexpr std::chrono::seconds skippableWaitMin{10};
    return m_snapshot && canControlTime() && !m_isPaused && m_skippedStep < 0 && m_options.speed < skippingSpeed &&
        remainingWait(m_snapshot->guide) > skippableWaitMin;
}

void LabController::skipWait()
{
    if (!canSkipWait())
        return;
    run(skippingSpeed, lab::RunUntil::Nothing);
    m_skippedStep = m_snapshot->guide.currentStep;
}

void LabController::stopSkipping()
{
    if (std::exchange(m_skippedStep, -1) >= 0 && !m_isPaused)
        run(m_options.speed, lab::RunUntil::Nothing);
}

void LabController::setPaused(bool paused) { run(paused ? 0 : m_options.speed, lab::RunUntil::Nothing); }

void LabController::run(double speed, lab::RunUntil until, std::optional<std::uint64_t> afterScene)
{
    if (!canControlTime()) {
        speed = 1;
        until = lab::RunUntil::Nothing;
    }
    const auto now = PresentationQueue::Clock::now();
    m_until = until;
    m_skippedStep = -1;
    m_isPaused = speed <= 0;
    m_isAwaitingArrival = false;
    m_pause.beforeStep = -1;
    if (m_isPaused) {
        m_pause.text.clear();
        m_presentation.pause(now);
    } else {
        m_presentation.setSpeed(speed);
        m_presentation.resume(now);
    }
    ++m_pendingRunCommands;
    callLater(m_worker, [this, speed, until, afterScene] {
        const bool hasUnseenScene = afterScene && m_worker->isPausedAfterScene(*afterScene);
        m_worker->run(hasUnseenScene ? 0 : speed, hasUnseenScene ? lab::RunUntil::Nothing : until);
        callLater(this, [this] { --m_pendingRunCommands; });
        if (afterScene && !hasUnseenScene) // before any time has passed
            m_worker->ask(&lab::LessonController::continueDemo);
    });
    Q_EMIT pauseChanged();
    updateViews();
}

void LabController::setPresenting(bool on)
{
    m_worker->askLater([on](lab::LessonController& pilot) { pilot.setPresenting(on); });
}

void LabController::returnDemoTo(int step)
{
    m_worker->askLater([step](lab::LessonController& pilot) { pilot.returnDemoTo(step); });
}

void LabController::runToFirstScene()
{
    if (m_isPaused)
        return runUntil(lab::RunUntil::Scene);
    callLater(m_worker, [this, speed = m_options.speed] {
        // The lab may have reached that scene since its last snapshot, and must then stay paused.
        if (auto* session = m_worker->session(); session && !session->runner().isReady())
            m_worker->run(speed, lab::RunUntil::Scene);
    });
}

void LabController::continueDemo(std::uint64_t lastSceneNumber)
{
    run(m_options.speed, lab::RunUntil::Scene, lastSceneNumber);
}

void LabController::runUntil(lab::RunUntil until)
{
    if (!m_isPaused || !m_presentation.hasDelayedUpdates() || until != lab::RunUntil::NextEvent)
        return run(m_options.speed, until);
    m_presentation.landAll();
    m_isAwaitingArrival = true;
    updateViews();
}

void LabController::describeArrivalInPauseText(const std::vector<Event>& events)
{
    const auto describedEvent =
        std::ranges::find_if(events, [](const Event& event) { return !lab::formatNotableEvent(event).empty(); });
    if (describedEvent == events.end())
        return;
    m_isAwaitingArrival = false;
    m_pause.text = lab::prefixWithNode(*describedEvent, lab::formatNotableEvent(*describedEvent));
    m_pause.byLab = false;
    Q_EMIT pauseChanged();
}

void LabController::setLabPauses(bool on)
{
    m_options.labPauses = on;
    m_worker->askLater([on](lab::LessonController& pilot) { pilot.setLabPauses(on); });
}

void LabController::setWaitsForReader(bool on)
{
    m_waitsForReader = on;
    m_worker->askLater([on](lab::LessonController& pilot) { pilot.setWaitsForReader(on); });
    if (!on)
        stopWaitingBeforeStep();
}

/// Resumes the lab if it was paused until the guide shows `step`. Resuming is deferred, because the guide calls this
/// function while it handles an update.
void LabController::onStepShown(int step)
{
    m_furthestShownStep = std::max(m_furthestShownStep, step);
    if (waitsBeforeStep() && m_pause.endsWhenShowing(step))
        callLater(this, [this] { stopWaitingBeforeStep(); });
}

int LabController::openedStep() const
{
    const int current = m_snapshot ? m_snapshot->guide.currentStep : -1;
    return m_furthestShownStep < 0 ? current : std::min(current, m_furthestShownStep);
}

void LabController::stopWaitingBeforeStep()
{
    if (waitsBeforeStep())
        setPaused(false);
}

/// Updates the GUI's pause state if the engine has paused the lab by itself. The animations of messages sent just as
/// the pause began normally freeze in mid-flight. If the pause is at the end of a step or before a question, these
/// animations finish instead, so that the views are up to date.
void LabController::handleEnginePause(const lab::Snapshot& snapshot)
{
    const auto& pause = snapshot.pause;
    if (std::exchange(m_isRestoringRun, false)) {
        m_pause.number = pause.number;
        return;
    }
    const bool isOver = pause.isChosenByLab() && snapshot.speed > 0; // a change from outside can end it
    if (pause.number == m_pause.number) {
        if (isOver && m_isPaused && m_pause.isChosenByLab() && m_pendingRunCommands == 0)
            return setPaused(false);
        const bool isShown = m_isPaused && m_pause.byLab && !m_pause.text.empty();
        // the student has done what the pause asked for
        if (isShown && std::exchange(m_pause.text, pause.text) != pause.text)
            Q_EMIT pauseChanged();
        return;
    }
    m_pause = pause;
    m_until = lab::RunUntil::Nothing;
    if (m_pendingRunCommands > 0 || isOver)
        return m_pause.text.clear();
    m_isPaused = true;
    constexpr qreal halfway = 0.5;
    const bool hasNoText = pause.text.empty();
    const auto visibleDuration = MessageAnimator::travelTime(m_options.speed) * (hasNoText ? m_options.speed : 0);
    m_presentation.landBefore(pause.event, snapshot.now - std::chrono::duration_cast<Duration>(visibleDuration));
    m_presentation.pause(PresentationQueue::Clock::now(), halfway);
    if (hasNoText)
        m_presentation.landAll();
    Q_EMIT pauseChanged();
}

void LabController::showEventsThrough(EventId event)
{
    m_presentation.releaseThrough(event, PresentationQueue::Clock::now());
    updateViews();
}

void LabController::replayLastMessage()
{
    m_presentation.replayLastMessage(PresentationQueue::Clock::now());
    updateViews();
}

} // namespace halab::app
