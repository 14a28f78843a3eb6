#include "gui/session/lab_controller.h"

#include "cluster/nodes/faults.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/engine_worker.h"
#include "lab/runner/posted_alerts.h"
#include "lab/runner/runner.h"
#include "lab/words/event_words.h"
#include "share/link_lab.h"

#include <QPointer>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int frameIntervalMs = 25; // smooth enough for small glyphs, at about half the cost of 60 fps

/// Returns true if the engine is at a later step than the one shown, which can happen while a message is being
/// animated. Hints and solutions must not cost points in a step that the student cannot see yet.
bool isAhead(const lab::Session* run, const lab::SnapshotPtr& shown)
{
    return run && shown && shown->guide.currentStep >= 0 && run->runner().currentStep() > shown->guide.currentStep;
}

} // namespace

LabController::LabController(QObject* parent)
    : LabAccess(parent)
{
    qRegisterMetaType<lab::SnapshotPtr>("halab::lab::SnapshotPtr");
    qRegisterMetaType<lab::EventBatch>("halab::lab::EventBatch");
    m_worker = new EngineWorker;
    // Always queue the signals, so that they behave the same on platforms without threads.
    const auto hear = [this](auto signal, auto slot) { connect(m_worker, signal, this, slot, Qt::QueuedConnection); };
    hear(&EngineWorker::snapshotMade, [this](const lab::SnapshotPtr& snapshot, quint64 generation) {
        if (generation != m_generation)
            return;
        if (snapshot->speed > 0 && m_runsUnderWay == 0) // the engine speeds up by itself when it resumes a run
            m_presentation.setSpeed(snapshot->speed);
        noteStandstill(*snapshot);
        Q_EMIT snapshotMade(snapshot);
        m_presentation.addSnapshot(snapshot);
        present();
    });
    hear(&EngineWorker::eventsMade, [this](const lab::EventBatch& events, quint64 generation) {
        if (generation != m_generation)
            return;
        Q_EMIT eventsMade(events);
        m_presentation.addEvents(events, Presentation::Clock::now());
        present();
    });
    // Replayed history is shown without message animations.
    hear(&EngineWorker::pastMade,
        [this](const lab::EventBatch& events, const lab::SnapshotPtr& snapshot, double done, quint64 generation) {
            if (generation != m_generation)
                return;
            if (!m_snapshot)
                Q_EMIT snapshotChanged(m_snapshot = snapshot); // provides the lab's start time
            Q_EMIT eventsMade(events);
            Q_EMIT snapshotMade(snapshot);
            Q_EMIT eventsArrived(events);
            Q_EMIT repeating(done);
        });
    hear(&EngineWorker::waitedInVain, [this](quint64 generation) {
        if (generation == m_generation)
            standStill(tr("No such event occurred in the next 30 minutes of lab time."));
    });
    m_frames.setTimerType(Qt::PreciseTimer);
    m_frames.setInterval(frameIntervalMs);
    connect(&m_frames, &QTimer::timeout, this, &LabController::present);
    hear(&EngineWorker::opened, [this](quint64 generation) {
        if (generation != m_generation)
            return;
        if (m_isBack && !m_isPaused) // the user unpaused before the lab existed
            run(m_options.speed, m_until);
        Q_EMIT opened();
    });
    hear(&EngineWorker::failed, [this](const QString& message, quint64 generation) {
        if (generation != m_generation)
            return;
        m_open = false;
        Q_EMIT pauseChanged(); // the time controls no longer apply
        Q_EMIT failed(message);
    });
    hear(&EngineWorker::refused, &LabController::refused);
    hear(&EngineWorker::notice, &LabController::notice);
    hear(&EngineWorker::rehearsing, [this](double done, quint64 generation) {
        if (generation == m_generation)
            Q_EMIT repeating(done);
    });
    hear(&EngineWorker::editsAtStake, [this](quint64 generation) {
        if (generation != m_generation)
            return;
        Q_EMIT pauseChanged(); // clears the dry run's progress from the banner
        Q_EMIT editsAtStake();
    });
    hear(&EngineWorker::startingAgain, [this](quint64 generation) {
        if (generation != m_generation)
            return;
        forgetRun();
        m_isBack = true; // time resumes when the replay is complete
        Q_EMIT restarting();
        Q_EMIT pauseChanged();
        present();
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
    forgetRun();
    m_worker->want(++m_generation);
    return m_generation;
}

void LabController::forgetRun()
{
    m_snapshot.reset();
    m_presentation.clear();
    m_presentation.setSpeed(m_options.speed);
    m_pause = {};
    m_isPaused = m_isLanding = m_isBack = false;
    m_until = lab::RunUntil::Nothing;
}

void LabController::open(const lab::SessionOptions& options)
{
    m_options = options;
    if (links::isFromLink(options)) // a lab from a link is always simulated, whoever opens it
        m_options.runtime = "simulated";
    const auto generation = beginOpening();
    Q_EMIT pauseChanged();
    present();
    callLater(
        m_worker, [this, options = m_options, generation] { m_worker->open(options, generation, &lab::Pilot::open); });
}

void LabController::openAgain(
    const lab::journal::Journal& journal, const lab::journal::Place& until, const QString& why)
{
    openFork(journal, until, -1, until, why);
}

void LabController::openFork(const lab::journal::Journal& journal, const lab::journal::Place& from, int fork,
    const lab::journal::Place& end, const QString& why)
{
    const auto generation = beginOpening();
    standStill(why);
    m_isBack = true;
    callLater(m_worker, [this, journal, from, fork, end, options = m_options, generation] {
        m_worker->open(options, generation, [&](lab::Pilot& pilot, const lab::SessionOptions& heard) {
            pilot.repeat(journal, from, fork, end, heard);
        });
    });
}

void LabController::openSolved()
{
    m_options.runtime = "simulated";
    m_options.resume = {};
    auto options = m_options;
    if (m_snapshot)
        options.seed = m_snapshot->seed; // selects the same hidden faults
    const auto generation = beginOpening();
    standStill({});
    m_isBack = true;
    callLater(m_worker, [this, options, generation] { m_worker->open(options, generation, &lab::Pilot::openSolved); });
}

void LabController::standStill(const QString& why)
{
    m_until = lab::RunUntil::Nothing;
    m_isPaused = true;
    m_pause.text = why.toStdString();
    m_pause.byLab = false;
    m_pause.beforeStep = -1;
    m_presentation.pause(Presentation::Clock::now());
    Q_EMIT pauseChanged();
    present();
}

void LabController::journal(
    QObject* context, std::function<void(const lab::journal::Journal&, const lab::journal::Place& now)> done)
{
    callLater(m_worker, [this, toWindow = toWindow(context), done = std::move(done)] {
        if (const auto* session = m_worker->session())
            toWindow([done, journal = session->journal(), now = session->place()] { done(journal, now); });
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
    m_frames.stop();
    m_worker->want(++m_generation);
    callLater(m_worker, [this] { m_worker->ask(&lab::Pilot::close); });
    m_isPaused = m_isLanding = false;
    Q_EMIT pauseChanged();
}

void LabController::present()
{
    const auto generation = m_generation;
    const auto news = m_presentation.take(Presentation::Clock::now());
    if (news.events) {
        Q_EMIT eventsArrived(news.events);
        if (m_isLanding)
            tellWhatLanded(*news.events);
    }
    if (news.snapshot && generation == m_generation) { // a slot may have closed the lab
        m_snapshot = news.snapshot;
        Q_EMIT snapshotChanged(m_snapshot);
    }
    for (const auto& deliver : news.answers)
        deliver();
    const auto messages = m_presentation.messages().glyphs();
    if (!messages.empty() || m_hadMessages)
        Q_EMIT messagesMoved(messages);
    m_hadMessages = !messages.empty();
    const bool isMoving = m_presentation.messages().isMoving();
    if (isMoving && !m_frames.isActive())
        m_frames.start();
    else if (!isMoving)
        m_frames.stop();
}

void LabController::perform(const lab::LabCommand& command)
{
    callLater(m_worker, [this, command] { m_worker->perform(command); });
    stopWaitingBeforeStep();
    if (lab::changesConfiguration(command))
        Q_EMIT changed();
}

void LabController::setSpeed(double factor)
{
    m_options.speed = factor;
    if (!m_isPaused)
        run(factor, m_until);
}

void LabController::setPaused(bool paused) { run(paused ? 0 : m_options.speed, lab::RunUntil::Nothing); }

void LabController::run(double speed, lab::RunUntil until, bool isSolving)
{
    if (!hasOwnTime()) {
        speed = 1;
        until = lab::RunUntil::Nothing;
    }
    const auto now = Presentation::Clock::now();
    m_until = until;
    m_isPaused = speed <= 0;
    m_isLanding = false;
    m_pause.beforeStep = -1;
    if (m_isPaused) {
        m_pause.text.clear();
        m_pause.question.clear();
        m_presentation.pause(now);
    } else {
        m_presentation.setSpeed(speed);
        m_presentation.goOn(now);
    }
    ++m_runsUnderWay;
    callLater(m_worker, [this, speed, until, isSolving] {
        m_worker->run(speed, until);
        callLater(this, [this] { --m_runsUnderWay; });
        if (isSolving) // before any time has passed
            m_worker->ask(&lab::Pilot::solveStep);
    });
    Q_EMIT pauseChanged();
    present();
}

void LabController::solveUntil(lab::RunUntil until) { run(m_options.speed, until, true); }

void LabController::runUntil(lab::RunUntil until)
{
    if (!m_isPaused || !m_presentation.isBehind() || until != lab::RunUntil::NextEvent)
        return run(m_options.speed, until);
    m_presentation.landAll();
    m_isLanding = true;
    present();
}

void LabController::tellWhatLanded(const std::vector<Event>& events)
{
    const auto telling =
        std::find_if(events.begin(), events.end(), [](const Event& event) { return !lab::sentenceOf(event).empty(); });
    if (telling == events.end())
        return;
    m_isLanding = false;
    m_pause.text = lab::withNode(*telling, lab::sentenceOf(*telling));
    m_pause.byLab = false;
    Q_EMIT pauseChanged();
}

void LabController::setLabPauses(bool on)
{
    m_options.labPauses = on;
    callLater(m_worker, [this, on] { m_worker->ask([on](lab::Pilot& pilot) { pilot.setLabPauses(on); }); });
}

void LabController::setWaitsForReader(bool on)
{
    m_waitsForReader = on;
    callLater(m_worker, [this, on] { m_worker->ask([on](lab::Pilot& pilot) { pilot.setWaitsForReader(on); }); });
    if (!on)
        stopWaitingBeforeStep();
}

/// The resume is deferred, because the guide calls this while it handles an update.
void LabController::noteShown(int step)
{
    if (waitsBeforeStep() && step >= m_pause.beforeStep)
        callLater(this, [this] { stopWaitingBeforeStep(); });
}

void LabController::stopWaitingBeforeStep()
{
    if (waitsBeforeStep())
        setPaused(false);
}

/// Messages sent at the moment of the pause stay visible in mid-flight. At the end of a step or before a question, the
/// remaining messages arrive instead, so that the views are up to date.
void LabController::noteStandstill(const lab::Snapshot& snapshot)
{
    const auto& pause = snapshot.pause;
    if (std::exchange(m_isBack, false)) {
        m_pause.number = pause.number;
        return;
    }
    if (pause.number == m_pause.number) {
        const bool isShown = m_isPaused && m_pause.byLab && !m_pause.text.empty();
        // the student has done what the pause asked for
        if (isShown && std::exchange(m_pause.text, pause.text) != pause.text)
            Q_EMIT pauseChanged();
        return;
    }
    m_pause = pause;
    m_until = lab::RunUntil::Nothing;
    if (m_runsUnderWay > 0) {
        m_pause.question.clear();
        return m_pause.text.clear();
    }
    m_isPaused = true;
    constexpr qreal inTheMiddle = 0.5;
    const bool isQuiet = pause.text.empty();
    const auto seen = MessageAnimator::travelTime(m_options.speed) * (isQuiet ? m_options.speed : 0);
    m_presentation.landBefore(pause.event, snapshot.now - std::chrono::duration_cast<Duration>(seen));
    m_presentation.pause(Presentation::Clock::now(), inTheMiddle);
    if (isQuiet)
        m_presentation.landAll();
    Q_EMIT pauseChanged();
}

void LabController::showAgain()
{
    m_presentation.showAgain(Presentation::Clock::now());
    present();
}

void LabController::noteOpened(const QString& what)
{
    callLater(m_worker, [this, text = what.toStdString()] {
        if (auto* session = m_worker->session())
            session->opened(text);
    });
}

void LabController::answer(const QString& questionId, const QString& value)
{
    callLater(m_worker, [this, id = questionId.toStdString(), text = value.toStdString()] {
        if (auto* session = m_worker->session())
            session->answer(id, text);
    });
}

void LabController::showHint(int index)
{
    callLater(m_worker, [this, index, shown = m_snapshot] {
        if (auto* session = m_worker->session(); session && !isAhead(session, shown))
            m_worker->report(session->showHint(std::size_t(index)));
    });
}

void LabController::play()
{
    if (m_isPaused)
        setPaused(false);
    callLater(m_worker, [this] {
        if (auto* session = m_worker->session())
            m_worker->report(session->play());
    });
}

void LabController::tryStepAgain()
{
    callLater(m_worker, [this] { m_worker->ask(&lab::Pilot::tryStepAgain); });
}

void LabController::replayFinishedSteps()
{
    callLater(m_worker, [this] { m_worker->ask(&lab::Pilot::replayFinishedSteps); });
}

void LabController::solveStep()
{
    const auto shown = m_snapshot;
    if (m_isPaused)
        setPaused(false); // the solution cannot run while time is paused
    callLater(m_worker, [this, shown] {
        if (!isAhead(m_worker->session(), shown))
            m_worker->ask(&lab::Pilot::solveStep);
    });
}

void LabController::skipStep()
{
    callLater(m_worker, [this] { m_worker->ask(&lab::Pilot::skipStep); });
}

quint64 LabController::request(const Request& asked, QObject* context, std::function<void(const Answer&)> done)
{
    http::Request request;
    request.method = asked.method.toStdString();
    const auto mark = asked.target.indexOf('?');
    request.path = asked.target.left(mark < 0 ? asked.target.size() : mark).toStdString();
    request.query = mark < 0 ? std::string() : asked.target.mid(mark + 1).toStdString();
    request.body = asked.body.toStdString();
    if (!asked.body.isEmpty())
        request.headers.set("Content-Type", asked.contentType.toStdString());
    if (asked.method != "GET" && !asked.target.startsWith("/api/v1/query")) // long queries use POST but change nothing
        stopWaitingBeforeStep();
    const auto number = ++m_lastRequest;
    const auto question = asked.method == "GET"
        ? asked.node + u' ' + QString::fromUtf8(asked.target) + u' ' + QString::number(quintptr(context))
        : QString();
    auto toWindow = [this, number, node = asked.node.toStdString(), question = question.toStdString(),
                        context = QPointer<QObject>(context), done = std::move(done),
                        generation = m_generation](const Answer& answer) {
        callLater(this, [this, number, node, question, context, done, answer, generation] {
            if (m_cancelled.remove(number) || generation != m_generation)
                return;
            const auto deliver = [context, done, answer] {
                if (context)
                    done(answer);
            };
            m_presentation.addAnswer(
                {.number = number, .node = node, .question = question, .deliver = deliver}, Presentation::Clock::now());
            present();
        });
    };
    callLater(m_worker, [this, number, name = asked.node.toStdString(), request, timeout = asked.timeout, toWindow] {
        m_worker->request(number, name, request, timeout, toWindow);
    });
    return number;
}

void LabController::cancel(quint64 request)
{
    if (request == 0)
        return;
    m_cancelled.insert(request);
    m_presentation.dropAnswer(request);
    callLater(m_worker, [this, request] {
        m_worker->cancelRequest(request);
        // Any earlier response was queued before this call and has been dropped by the time it runs.
        callLater(this, [this, request] { m_cancelled.remove(request); });
    });
}

std::function<void(std::function<void()>)> LabController::toWindow(QObject* context)
{
    return [this, context = QPointer<QObject>(context), generation = m_generation](const std::function<void()>& done) {
        callLater(this, [this, context, generation, done] {
            if (context && generation == m_generation)
                done();
        });
    };
}

void LabController::settings(const QString& node, QObject* context, std::function<void(const lab::NodeSettings&)> done)
{
    callLater(m_worker, [this, name = node.toStdString(), toWindow = toWindow(context), done = std::move(done)] {
        auto* session = m_worker->session();
        const auto settings = session ? session->settings(name) : lab::NodeSettings{};
        toWindow([done, settings] { done(settings); });
    });
}

void LabController::fire(
    const lab::PostedAlert& alert, QObject* context, std::function<void(const QString& refusal)> done)
{
    callLater(m_worker, [this, alert, toWindow = toWindow(context), done = std::move(done)] {
        const auto tell = [toWindow, done](const Status& status) {
            toWindow([done, text = status ? QString() : shownText(status.error().toString())] { done(text); });
        };
        if (auto* session = m_worker->session())
            if (const auto fired = session->fire(alert, tell); !fired)
                tell(tl::unexpected(fired.error()));
    });
}

void LabController::resolve(quint64 alert)
{
    callLater(m_worker, [this, alert] {
        if (auto* session = m_worker->session())
            m_worker->report(session->resolve(alert));
    });
}

void LabController::addNode(lab::NodeKind kind, QObject* context, std::function<void(const QString& name)> done)
{
    callLater(m_worker, [this, kind, toWindow = toWindow(context), done = std::move(done)] {
        auto* session = m_worker->session();
        if (!session)
            return;
        const auto added = session->addNode(kind, lab::Actor::Student);
        if (!added)
            return m_worker->report(tl::unexpected(added.error()));
        toWindow([this, done, name = QString::fromStdString(*added)] {
            Q_EMIT changed();
            done(name);
        });
    });
}

void LabController::removeNode(const QString& node, QObject* context, std::function<void()> done)
{
    callLater(m_worker, [this, name = node.toStdString(), toWindow = toWindow(context), done = std::move(done)] {
        auto* session = m_worker->session();
        if (!session)
            return;
        if (const auto removed = session->removeNode(name, lab::Actor::Student); !removed)
            return m_worker->report(removed);
        toWindow([this, done] {
            Q_EMIT changed();
            done();
        });
    });
}

void LabController::restoreNode(const QString& node)
{
    callLater(m_worker, [this, name = node.toStdString()] {
        if (auto* session = m_worker->session())
            m_worker->report(session->restoreNode(name, lab::Actor::Student));
    });
}

void LabController::redesign(
    const lab::Redesign& change, QObject* context, std::function<void(const QString& result)> done)
{
    callLater(m_worker, [this, change, toWindow = toWindow(context), done = std::move(done)] {
        auto* session = m_worker->session();
        if (!session)
            return;
        const auto result = session->redesign(change, lab::Actor::Student);
        if (!result)
            return m_worker->report(tl::unexpected(result.error()));
        toWindow([this, done, name = QString::fromStdString(*result)] {
            Q_EMIT changed();
            Q_EMIT redesigned();
            done(name);
        });
    });
}

void LabController::recording(QObject* context, std::function<void(const QByteArray& file)> done)
{
    callLater(m_worker, [this, toWindow = toWindow(context), done = std::move(done)] {
        auto* session = m_worker->session();
        const auto file = session ? session->recording({}) : fail(ErrorKind::InvalidInput, "no lab is running");
        if (!file)
            m_worker->report(tl::unexpected(file.error()));
        toWindow([done, file = file ? QByteArray::fromStdString(*file) : QByteArray()] { done(file); });
    });
}

void LabController::labFiles(QObject* context, std::function<void(const std::map<std::string, std::string>&)> done)
{
    callLater(m_worker, [this, toWindow = toWindow(context), done = std::move(done)] {
        if (auto* session = m_worker->session())
            toWindow([done, files = session->asLabFiles()] { done(files); });
    });
}

} // namespace halab::app
