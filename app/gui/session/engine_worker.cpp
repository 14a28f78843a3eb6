#include "gui/session/engine_worker.h"

#include "gui/kit/platform/engine_thread.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::app {

namespace {

/// Delays until the next snapshot of the lab is published.
/// publishAfterEventMs: after an event.
/// publishIntervalMs: without events, to keep the displayed clocks moving.
/// idlePublishIntervalMs: without events, if all moving clocks show only whole seconds.
constexpr int publishAfterEventMs = 40, publishIntervalMs = 120, idlePublishIntervalMs = 1000;
/// Upper limit for the enforced delay between two snapshots, in milliseconds. The delay is one millisecond per link
/// between nodes, because each link makes a snapshot more expensive.
constexpr std::size_t snapshotSpacingMsMax = 400;

/// Returns true for background events such as gossip and scrapes. They occur several times a second even in an idle
/// lab, and no view needs to show them promptly.
bool isRoutine(const Event& event)
{
    static constexpr std::array<std::string_view, 6> routineKinds{
        kind::gossipSend, kind::gossipReceive, kind::scrapeOk, kind::scrapeFailed, kind::log, kind::labPace};
    return std::ranges::contains(routineKinds, event.kind);
}

/// Returns true if infrequent snapshots suffice: the lab runs at normal speed or slower, and no node or check shows a
/// countdown.
bool showsOnlySeconds(const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    const auto countsDown = [](const lab::CheckView& check) {
        const bool hasProgressBar = check.windowTo > Duration::zero() || check.progress > 0; // a question has none
        return check.running && hasProgressBar && check.windowTo < lab::Temporal::studentWindowMin;
    };
    const bool hasCountdown =
        guide.currentStep >= 0 && std::ranges::any_of(guide.steps[std::size_t(guide.currentStep)].checks, countsDown);
    return snapshot.speed <= 1 && !hasCountdown &&
        std::ranges::none_of(snapshot.nodes, [](const lab::NodeView& node) { return node.waitFraction >= 0; });
}

} // namespace

EngineWorker::EngineWorker()
    : m_pilot(*this)
    , m_time(new VirtualTime(this))
    , m_publisher(new QTimer(this))
{
    connect(m_publisher, &QTimer::timeout, this, [this] {
        publish();
        m_pilot.processRequests();
    });
    connect(m_time, &VirtualTime::waitTimedOut, this, [this] { Q_EMIT waitedInVain(m_generation); });
}

EngineWorker::~EngineWorker() { m_pilot.close(); }

void EngineWorker::open(const lab::SessionOptions& options, quint64 generation,
    const std::function<void(lab::LessonController&, const lab::SessionOptions&)>& opening)
{
    m_generation = generation;
    auto sessionOptions = options;
    sessionOptions.records = true;
    // the listener is destroyed with the session, which this worker owns
    sessionOptions.listener = [this](const Event& event) { hear(event); };
    opening(m_pilot, sessionOptions);
}

void EngineWorker::ask(const std::function<void(lab::LessonController&)>& request)
{
    m_rehearsed = -1;
    request(m_pilot);
    m_pilot.processRequests();
    publishIfStopped();
}

void EngineWorker::askLater(std::function<void(lab::LessonController&)> request)
{
    callLater(this, [this, request = std::move(request)] { ask(request); });
}

void EngineWorker::run(double speed, lab::RunUntil until)
{
    if (!session())
        return;
    session()->run(speed, until);
    m_time->setUntil(until);
    publishIfStopped();
}

bool EngineWorker::isPausedAfterScene(std::uint64_t sceneNumber)
{
    const auto scenes = session() && session()->world().speed() <= 0 ? m_pilot.snapshot().scenes : nullptr;
    return scenes && !scenes->empty() && scenes->back().number > sceneNumber;
}

bool EngineWorker::onProgress(double done)
{
    if (m_pilot.mode() == lab::LabMode::Replaying) {
        auto snapshot = std::make_shared<const lab::Snapshot>(m_pilot.snapshot());
        Q_EMIT pastMade(
            std::make_shared<const std::vector<Event>>(std::exchange(m_events, {})), snapshot, done, m_generation);
    } else if (const int percent = qRound(done * 100); std::exchange(m_rehearsed, percent) != percent) {
        Q_EMIT rehearsing(done, m_generation);
    }
    return m_wanted == m_generation;
}

void EngineWorker::onEditsWouldBeLost() { Q_EMIT editsAtStake(m_generation); }

void EngineWorker::onStepRestarting() { Q_EMIT startingAgain(m_generation); }

void EngineWorker::onRunEnding()
{
    m_publisher->stop();
    m_time->end();
}

void EngineWorker::onRunOpening()
{
    m_requests.clear();
    m_events.clear();
    m_eventsDropped = 0;
}

void EngineWorker::onRunStarted()
{
    m_time->begin(*session());
    Q_EMIT opened(m_generation);
    // Send a snapshot before the events: it holds the lab's start time, to which event times are relative.
    Q_EMIT snapshotMade(std::make_shared<const lab::Snapshot>(m_pilot.snapshot()), m_generation);
    publish();
}

void EngineWorker::onRunFailed(const Error& error)
{
    Q_EMIT failed(QString::fromStdString(error.toString()), m_generation);
}

void EngineWorker::onRequestRejected(const std::string& why) { Q_EMIT refused(QString::fromStdString(why)); }

void EngineWorker::onNotice(const std::string& text) { Q_EMIT notice(QString::fromStdString(text)); }

void EngineWorker::hear(const Event& event)
{
    if (m_events.size() < eventsPerBatchMax)
        m_events.push_back(event);
    else
        ++m_eventsDropped;
    publishSoonAfter(event);
}

/// Schedules a snapshot if lab time is paused. Time can stop without an event, for example before a question.
void EngineWorker::publishIfStopped()
{
    if (session() && session()->world().speed() <= 0)
        m_publisher->start(publishAfterEventMs);
}

void EngineWorker::publish()
{
    if (!session())
        return;
    publishEvents();
    auto snapshot = m_pilot.snapshot();
    snapshot.eventsDropped = m_eventsDropped;
    m_time->setFastForward(snapshot.guide.isCatchingUp() || (snapshot.guide.incident && !snapshot.guide.ready));
    const bool isIdle = !std::exchange(m_hasNews, false) && showsOnlySeconds(snapshot);
    m_apartMs = int(std::min(snapshot.links.size(), snapshotSpacingMsMax));
    m_publisher->start(std::max(m_apartMs, isIdle ? idlePublishIntervalMs : publishIntervalMs));
    Q_EMIT snapshotMade(std::make_shared<const lab::Snapshot>(std::move(snapshot)), m_generation);
}

void EngineWorker::publishSoonAfter(const Event& event)
{
    const bool isPaused = session() && session()->world().speed() <= 0; // possibly because of this event
    if (m_events.size() == eventsPerBatchMax / 2 && m_publisher->isActive())
        m_publisher->start(0); // otherwise a large cluster at high speed would overflow the batch
    if (!session() || (!isPaused && isRoutine(event)))
        return;
    m_hasNews = true;
    if (const int delayMs = std::max(m_apartMs, publishAfterEventMs); m_publisher->remainingTime() > delayMs)
        m_publisher->start(delayMs);
}

void EngineWorker::publishEvents()
{
    if (m_events.empty())
        return;
    Q_EMIT eventsMade(std::make_shared<const std::vector<Event>>(std::exchange(m_events, {})), m_generation);
}

bool EngineWorker::perform(const lab::LabCommand& command)
{
    if (!session())
        return false;
    const auto status = session()->perform(command, lab::Actor::Student);
    report(status);
    return status.has_value();
}

void EngineWorker::report(const Status& status)
{
    if (!status)
        onRequestRejected(status.error().toString());
}

void EngineWorker::request(quint64 number, const std::string& node, http::Request request, Duration timeout,
    std::function<void(const LabController::Answer&)> done)
{
    if (!session())
        return done({.status = 0, .body = "no lab is open"});
    const auto sessionRequestId = session()->request(node, std::move(request), timeout,
        [this, number, done = std::move(done)](const Result<http::Response>& response) {
            m_requests.erase(number);
            publishEvents(); // events that the response reflects must arrive before it
            if (response)
                done({.status = response->status, .body = QByteArray::fromStdString(response->body)});
            else
                done({.status = 0, .body = QByteArray::fromStdString(response.error().message)});
        });
    if (sessionRequestId == 0)
        return;
    m_requests.emplace(number, sessionRequestId);
    m_time->advanceUntilResponse([this, number] { return !m_requests.contains(number); });
}

void EngineWorker::cancelRequest(quint64 number)
{
    const auto found = m_requests.find(number);
    if (found == m_requests.end())
        return;
    if (session())
        session()->cancelRequest(found->second);
    m_requests.erase(found);
}

} // namespace halab::app
