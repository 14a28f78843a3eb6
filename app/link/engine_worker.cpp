#include "link/engine_worker.h"

#include "host/vocabulary.h"
#include "lab/exercise/exercise.h"
#include "lab/journal/rehearsal.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace halab::app {

namespace {

/// The window is told when something has happened, and otherwise for the clocks: less often where they show seconds,
/// and nothing else moves.
constexpr int publishSoonMs = 40, publishForClocksMs = 120, publishForSecondsMs = 200;
/// Of a past that is told in pieces of a second: what a change was seen after is counted in the time between two looks.
constexpr double pastSpeed = 7;
constexpr auto solvedSlice = std::chrono::seconds{1};
constexpr auto solvedMax = std::chrono::hours{1};

/// It comes several times a second while nothing happens, and no view waits for what it changes.
bool isRoutine(const Event& event)
{
    static constexpr std::array<std::string_view, 5> routine{
        kind::gossipSend, kind::gossipReceive, kind::scrapeOk, kind::log, kind::labPace};
    return std::ranges::find(routine, event.kind) != routine.end();
}

bool showsOnlySeconds(const lab::Snapshot& snapshot)
{
    return snapshot.speed <= 1 &&
        std::ranges::none_of(snapshot.nodes, [](const lab::NodeView& node) { return node.waitFraction >= 0; });
}

} // namespace

EngineWorker::~EngineWorker() { close(); }

/// The listener goes with the session, which this owns.
lab::SessionOptions EngineWorker::heard(const lab::SessionOptions& options)
{
    m_options = options;
    auto heard = options;
    heard.records = true;
    heard.listener = [this](const Event& event) {
        if (m_events.size() < eventsPerBatchMax)
            m_events.push_back(event);
        else
            ++m_eventsDropped;
        publishSoonAfter(event);
    };
    return heard;
}

void EngineWorker::open(const lab::SessionOptions& options, quint64 generation)
{
    m_solving = {};
    start(options, generation);
}

void EngineWorker::start(const lab::SessionOptions& options, quint64 generation)
{
    endRun();
    m_generation = generation;
    m_eventsDropped = 0;
    auto session = lab::journal::open(heard(options));
    if (m_generation != generation)
        return; // opening lets time pass: meanwhile another lab was asked for, or none
    if (!session) {
        m_events.clear();
        Q_EMIT failed(QString::fromStdString(session.error().toString()), generation);
        return;
    }
    if (options.runtime == "simulated")
        (*session)->run(options.speed, lab::RunUntil::Nothing); // the other kind had its speed from the beginning
    begin(std::move(*session));
}

void EngineWorker::begin(std::unique_ptr<lab::journal::Keeper> session)
{
    m_session = std::move(session);
    if (!m_publisher) {
        m_publisher = new QTimer(this);
        connect(m_publisher, &QTimer::timeout, this, [this] {
            publish();
            lookAfterSolving();
        });
        m_time = new VirtualTime(this);
        connect(m_time, &VirtualTime::waitedInVain, this, [this] { Q_EMIT waitedInVain(m_generation); });
    }
    m_time->begin(*m_session);
    Q_EMIT opened(m_generation);
    // The first snapshot tells when the lab began: before the events, whose times count from there.
    Q_EMIT snapshotMade(std::make_shared<const lab::Snapshot>(m_session->snapshot()), m_generation);
    publish();
    lookAfterSolving(); // the step may have begun again for that
}

void EngineWorker::openPlayed(const lab::SessionOptions& options, quint64 generation,
    const std::function<Status(lab::journal::Keeper&, const lab::journal::GoOn&)>& play)
{
    endRun();
    m_generation = generation;
    m_eventsDropped = 0;
    auto session = lab::journal::open(heard(options));
    auto played = session ? Status{} : Status(tl::unexpected(session.error()));
    if (session) {
        const auto tellPast = [&](double done) {
            auto snapshot = (*session)->snapshot();
            snapshot.speed = pastSpeed;
            snapshot.guide.isOnWayBack = true; // it may lead beyond the steps that the run itself began with
            snapshot.guide.resuming = std::max(1, snapshot.guide.resuming); // not yet how far the student is
            Q_EMIT pastMade(std::make_shared<const std::vector<Event>>(std::exchange(m_events, {})),
                std::make_shared<const lab::Snapshot>(std::move(snapshot)), done, generation);
            return m_wanted == generation;
        };
        played = play(**session, tellPast);
        tellPast(1);
    }
    if (m_wanted != generation)
        return close();
    if (!played) {
        close();
        Q_EMIT failed(QString::fromStdString(played.error().toString()), generation);
        return;
    }
    (*session)->run(0, lab::RunUntil::Nothing);
    begin(std::move(*session));
}

void EngineWorker::repeat(const lab::journal::Journal& journal, const lab::journal::Place& until, int fork,
    const lab::journal::Place& end, const lab::SessionOptions& options, quint64 generation)
{
    m_solving = {};
    openPlayed(lab::journal::optionsOf(journal, options), generation,
        [&](lab::journal::Keeper& run, const lab::journal::GoOn& goOn) -> Status {
            HALAB_TRY(lab::journal::follow(run, journal, until, goOn));
            if (fork < 0)
                return {};
            HALAB_TRY(run.tryFork(std::size_t(fork)));
            return lab::journal::follow(run, lab::journal::Journal(run.journal()), end, goOn);
        });
}

void EngineWorker::openSolved(const lab::SessionOptions& options, quint64 generation)
{
    m_solving = {};
    openPlayed(options, generation, [](lab::journal::Keeper& run, const lab::journal::GoOn& goOn) -> Status {
        int solved = -1;
        while (!run.runner().isFinished()) {
            if (run.runner().isReady() && run.runner().currentStep() > solved && !run.isSolving()) {
                solved = run.runner().currentStep();
                HALAB_TRY(run.solveStep());
            }
            run.run(1, lab::RunUntil::Nothing);
            run.world().runUntil([&] { return run.runner().isFinished(); }, solvedSlice);
            if (!run.solveError().empty())
                return fail(ErrorKind::Internal, run.solveError());
            const auto done = double(std::max(0, run.runner().currentStep())) / double(run.exercise().steps.size());
            if (!goOn(done) || run.world().now() - run.startedAt() > solvedMax)
                return fail(ErrorKind::Canceled, "the lab's own solution did not finish");
        }
        return {};
    });
}

void EngineWorker::run(double speed, lab::RunUntil until)
{
    if (!m_session)
        return;
    m_session->run(speed, until);
    m_time->setUntil(until);
    publishIfStopped();
}

/// Without an event: before a question.
void EngineWorker::publishIfStopped()
{
    if (m_session && m_session->world().speed() <= 0)
        m_publisher->start(publishSoonMs);
}

void EngineWorker::setLabPauses(bool on)
{
    m_options.labPauses = on;
    if (m_session)
        m_session->setLabPauses(on);
}

void EngineWorker::tryStepAgain()
{
    if (!m_session)
        return;
    m_solving = {};
    const auto generation = m_generation;
    const auto beginning = lab::journal::passableBeginning(*m_session, [&, told = -1](double done) mutable {
        if (const int percent = qRound(done * 100); std::exchange(told, percent) != percent)
            Q_EMIT rehearsing(done, generation);
        return m_wanted == generation;
    });
    if (m_wanted != generation)
        return;
    if (beginning == lab::journal::Beginning::AsItWas)
        return beginStepAgain(beginning);
    if (m_session->runner().currentStep() >= 0 && lab::journal::hasEarlierEdits(*m_session))
        return Q_EMIT editsAtStake(generation);
    replayFinishedSteps();
}

void EngineWorker::replayFinishedSteps()
{
    const bool isNews = m_session && m_options.runtime == "simulated" && m_session->runner().currentStep() > 0 &&
        !m_session->isResuming(); // on real time it is the only way
    beginStepAgain(lab::journal::Beginning::AsSolved);
    if (isNews)
        Q_EMIT refused(QString::fromStdString(lab::journal::whyNotAsItWas()));
}

void EngineWorker::solveStep()
{
    lookAfterSolving(); // the step before may have ended just now
    m_solving.begin();
    lookAfterSolving();
    publishIfStopped();
}

void EngineWorker::skipStep()
{
    m_solving = {};
    if (m_session)
        report(m_session->skipStep());
}

void EngineWorker::lookAfterSolving()
{
    const auto beginning = m_session ? m_solving.look(*m_session) : std::nullopt;
    if (!beginning)
        return;
    const auto error = m_solving.takeError();
    beginStepAgain(*beginning);
    if (!error.empty())
        Q_EMIT refused(QString::fromStdString(error));
}

void EngineWorker::beginStepAgain(lab::journal::Beginning beginning)
{
    if (!m_session)
        return;
    const auto way = lab::journal::wayBack(*m_session, beginning);
    if (!way)
        return report(tl::unexpected(way.error()));
    const auto generation = m_generation;
    const auto options = lab::journal::optionsOf(way->journal, m_options);
    Q_EMIT startingAgain(generation);
    if (options.runtime != "simulated")
        return start(options, generation); // what it plays is seen as it happens
    openPlayed(options, generation, [&](lab::journal::Keeper& run, const lab::journal::GoOn& goOn) {
        return lab::journal::goBack(run, *way, goOn);
    });
}

void EngineWorker::close()
{
    m_solving = {};
    endRun();
}

void EngineWorker::endRun()
{
    if (m_publisher)
        m_publisher->stop();
    if (m_time)
        m_time->end();
    m_session.reset();
    m_requests.clear();
    m_events.clear();
    m_generation = 0; // no lab of the window has this number
}

void EngineWorker::publish()
{
    if (!m_session)
        return;
    publishEvents();
    auto snapshot = m_session->snapshot();
    snapshot.eventsDropped = m_eventsDropped;
    m_time->setHurrying(snapshot.guide.resuming > 0);
    const bool isQuiet = !std::exchange(m_hasNews, false) && showsOnlySeconds(snapshot);
    m_publisher->start(isQuiet ? publishForSecondsMs : publishForClocksMs);
    Q_EMIT snapshotMade(std::make_shared<const lab::Snapshot>(std::move(snapshot)), m_generation);
}

void EngineWorker::publishSoonAfter(const Event& event)
{
    const bool standsStill = m_session && m_session->world().speed() <= 0; // maybe at this event
    if (!m_session || (!standsStill && isRoutine(event)))
        return;
    m_hasNews = true;
    if (m_publisher->remainingTime() > publishSoonMs)
        m_publisher->start(publishSoonMs);
}

void EngineWorker::publishEvents()
{
    if (m_events.empty())
        return;
    Q_EMIT eventsMade(std::make_shared<const std::vector<Event>>(std::exchange(m_events, {})), m_generation);
}

void EngineWorker::perform(const lab::Deed& deed)
{
    if (m_session)
        report(m_session->perform(deed, lab::Actor::Student));
}

void EngineWorker::report(const Status& status)
{
    if (!status)
        Q_EMIT refused(QString::fromStdString(status.error().toString()));
}

void EngineWorker::request(quint64 number, const std::string& node, http::Request request, Duration timeout,
    std::function<void(const LabController::Answer&)> done)
{
    if (!m_session)
        return done({.status = 0, .body = "no lab is open"});
    const auto asked = m_session->request(node, std::move(request), timeout,
        [this, number, done = std::move(done)](const Result<http::Response>& response) {
            m_requests.erase(number);
            publishEvents(); // what the answer builds on comes before it
            if (response)
                done({.status = response->status, .body = QByteArray::fromStdString(response->body)});
            else
                done({.status = 0, .body = QByteArray::fromStdString(response.error().message)});
        });
    if (asked == 0)
        return;
    m_requests.emplace(number, asked);
    m_time->letAnswer([this, number] { return !m_requests.contains(number); });
}

void EngineWorker::cancelRequest(quint64 number)
{
    const auto found = m_requests.find(number);
    if (found == m_requests.end())
        return;
    if (m_session)
        m_session->cancelRequest(found->second);
    m_requests.erase(found);
}

} // namespace halab::app
