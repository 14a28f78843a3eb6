#include "gui/session/presentation_queue.h"

#include "gui/session/event_text.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::app {

namespace {

/// The longest time that the GUI delays showing an event, as a multiple of the duration of one message animation. Two
/// animations are enough for a notification and the gossiped log entry that follows it.
constexpr int chainedMessagesMax = 2;
constexpr std::chrono::milliseconds waitTimeoutMargin{300};
/// Events that arrive this soon after a pause began were already in progress, and are not user actions.
constexpr std::chrono::milliseconds pauseSettleTime{500};

/// Returns true if `event` is a successful scrape of one server by another, and not worth an animation. A step that
/// shows samples does animate the scrapes of a Prometheus.
bool isScrapeOfServer(const Event& event, const lab::Snapshot& snapshot)
{
    const auto& steps = snapshot.guide.steps;
    const auto step = std::size_t(snapshot.guide.currentStep);
    if (event.kind != kind::scrapeOk)
        return false;
    const auto* target = snapshot.node(field::to(event));
    if (target && target->kind == lab::NodeKind::Prometheus)
        return step >= steps.size() || !steps[step].topologyOptions.samples;
    // An application is represented by a target or a receiver.
    return target && target->kind != lab::NodeKind::Target && target->kind != lab::NodeKind::Receiver;
}

/// Returns true if `event` only tells a Prometheus how its post of alerts has ended. Its card must not wait for that:
/// over real sockets, the snapshot before it may be older than the firing of the alert.
bool isResultOfOwnPost(const Event& event)
{
    return event.kind == kind::alertPostOk || event.kind == kind::alertPostFailed;
}

bool isWorthReplaying(const MovingGlyph& glyph)
{
    return glyph.layer != lab::LinkLayer::Scrape && glyph.glyph != Glyph::Membership;
}

/// Copies into the current step of `guide` the checks that passed in `newest` at the very moment of the step's action.
/// They depend on no message, but their verdict comes a little later and may be queued behind one.
void showImmediateChecks(lab::GuideView& guide, const lab::Snapshot& newest)
{
    const auto step = std::size_t(guide.currentStep);
    if (step >= guide.steps.size() || step >= newest.guide.steps.size())
        return;
    for (const auto& check : newest.guide.steps[step].checks) {
        auto& shownChecks = guide.steps[step].checks;
        const auto shown = std::ranges::find(shownChecks, check.id, &lab::CheckView::id);
        if (shown != shownChecks.end() && check.verdict == lab::ExerciseVerdict::Pass &&
            check.elapsed == Duration::zero())
            *shown = check;
    }
}

} // namespace

void PresentationQueue::clear()
{
    const double speed = m_speed;
    *this = PresentationQueue();
    setSpeed(speed);
}

void PresentationQueue::setSpeed(double speed)
{
    m_speed = speed;
    m_animator.setSpeed(speed);
}

void PresentationQueue::trackCauses(const std::vector<Event>& events)
{
    for (const auto& event : events) {
        EventId message = 0;
        if (const auto sent = m_sentMessages.find(event.cause);
            sent != m_sentMessages.end() && (sent->second.isPull || sent->second.from != event.node))
            message = event.cause;
        else if (const auto known = m_causingMessage.find(event.cause); known != m_causingMessage.end())
            message = known->second;
        if (message != 0) {
            m_causingMessage[event.id] = message;
            if (auto& sent = m_sentMessages[message]; !sent.hasEffect && !isChatter(event)) {
                sent.hasEffect = true;
                m_animator.markNews(message);
            }
        }
        if (const auto glyph = MessageAnimator::glyphOf(event); glyph && !glyph->to.isEmpty())
            m_sentMessages[event.id] = {
                .from = event.node, .at = event.at, .isPull = glyph->layer == lab::LinkLayer::Scrape};
    }
}

bool PresentationQueue::hasLanded(EventId message) const
{
    const auto sent = m_sentMessages.find(message);
    return message < m_landedBefore && (sent == m_sentMessages.end() || sent->second.at < m_landedUntil);
}

void PresentationQueue::landBefore(EventId event, Time at)
{
    m_landedBefore = event;
    m_landedUntil = at;
    m_animator.land([this](EventId message) { return hasLanded(message); });
}

void PresentationQueue::releaseThrough(EventId event, Clock::time_point now)
{
    // After releaseUnblocked(), the first item is an event that waits for a message.
    for (releaseUnblocked(now); !m_queue.empty() && m_queue.front().event().id <= event; releaseUnblocked(now)) {
        const auto waiting = m_causingMessage.extract(m_queue.front().event().id);
        m_animator.landFlightOf(waiting.mapped());
    }
}

void PresentationQueue::addEvents(const lab::EventBatch& events, Clock::time_point now)
{
    m_animator.advance(now);
    pruneLandedMessages();
    trackCauses(*events);
    for (std::size_t i = 0; i < events->size(); ++i) {
        m_isDrainingQueue = m_isDrainingQueue || isUserActionDuringPause((*events)[i], now);
        add({.sequence = ++m_lastSequence, .queuedAt = now, .batch = events, .index = i, .response = {}}, now);
    }
    if (m_isDrainingQueue)
        landAll();
}

void PresentationQueue::addResponse(PendingResponse response, Clock::time_point now)
{
    if (!hasQueuedEvents(response.node)) {
        m_ready.push_back(
            {.sequence = ++m_lastSequence, .queuedAt = now, .batch = {}, .response = std::move(response)});
        return;
    }
    // Keep only the newest and the oldest response. Without the oldest, none would ever be delivered at high speed.
    bool isFirst = true;
    const auto isSuperseded = [&](const Item& item) {
        return !item.batch && item.response.coalescingKey == response.coalescingKey && !std::exchange(isFirst, false);
    };
    if (!response.coalescingKey.empty())
        std::erase_if(m_queue, isSuperseded);
    m_queue.push_back({.sequence = ++m_lastSequence, .queuedAt = now, .batch = {}, .response = std::move(response)});
}

void PresentationQueue::dropResponse(std::uint64_t requestId)
{
    std::erase_if(
        m_queue, [requestId](const Item& item) { return !item.batch && item.response.requestId == requestId; });
}

void PresentationQueue::add(Item item, Clock::time_point now)
{
    if (m_queue.empty() && !mustWait(item, now))
        return release(item, now);
    if (!hasQueuedEvents(item.event().node))
        startAnimation(item, now); // the sender is shown in its current state, so the message leaves now
    adjustQueuedCount(item, 1);
    m_queue.push_back(std::move(item));
}

void PresentationQueue::adjustQueuedCount(const Item& item, int delta)
{
    if (!item.batch || isChatter(item.event()))
        return;
    const auto& node = item.event().node;
    auto& waiting = m_queuedEventCounts[node];
    waiting += delta;
    if (waiting <= 0)
        m_queuedEventCounts.erase(node);
}

bool PresentationQueue::mustWait(const Item& item, Clock::time_point now) const
{
    if (!item.batch)
        return false;
    const auto message = m_causingMessage.find(item.event().id);
    if (message == m_causingMessage.end())
        return false;
    const auto sent = m_sentMessages.find(message->second);
    if (sent == m_sentMessages.end() || !sent->second.hasEffect || !m_animator.isUnderWay(message->second))
        return false;
    const auto timeout = chainedMessagesMax * MessageAnimator::travelTime(m_speed) + waitTimeoutMargin;
    return m_isPaused || now - item.queuedAt < timeout;
}

void PresentationQueue::startAnimation(Item& item, Clock::time_point now)
{
    if (std::exchange(item.isLaunched, true))
        return;
    const auto& event = item.event();
    const auto sent = m_sentMessages.find(event.id);
    if (sent == m_sentMessages.end())
        return;
    if (!sent->second.hasEffect && !m_snapshots.empty() && isScrapeOfServer(event, *m_snapshots.back().second))
        return;
    if (!hasLanded(event.id))
        m_animator.add(event, now, sent->second.hasEffect || sent->second.isPull);
    if (sent->second.hasEffect)
        rememberForReplay(event);
}

void PresentationQueue::rememberForReplay(const Event& event)
{
    const auto glyph = MessageAnimator::glyphOf(event);
    if (!glyph || !isWorthReplaying(*glyph))
        return;
    constexpr std::size_t receiversMax = 20;
    if (!m_lastMessages.empty() &&
        (m_lastMessages.front().cause != event.cause || m_lastMessages.size() >= receiversMax))
        m_lastMessages.clear();
    m_lastMessages.push_back(event);
}

void PresentationQueue::release(Item& item, Clock::time_point now)
{
    if (item.batch) {
        startAnimation(item, now);
        if (item.event().kind == kind::stepStarted || item.event().kind == kind::labFinished)
            m_stepSequence = item.sequence;
    }
    m_ready.push_back(std::move(item));
}

void PresentationQueue::releaseUnblocked(Clock::time_point now)
{
    while (!m_queue.empty() && !mustWait(m_queue.front(), now)) {
        auto item = std::move(m_queue.front());
        m_queue.pop_front();
        adjustQueuedCount(item, -1);
        release(item, now);
        m_isSnapshotStale = true;
    }
    if (!m_queue.empty())
        return;
    if (std::exchange(m_isDrainingQueue, false) && m_isPaused)
        m_animator.hold(0);
}

void PresentationQueue::pruneLandedMessages()
{
    const auto isEvent = [](const Item& item) { return item.batch != nullptr; };
    const auto first = std::ranges::find_if(m_queue, isEvent);
    const auto isReleased = [&](EventId id) { return first == m_queue.end() || id < first->event().id; };
    std::erase_if(
        m_sentMessages, [&](const auto& sent) { return isReleased(sent.first) && !m_animator.isUnderWay(sent.first); });
    std::erase_if(m_causingMessage, [this](const auto& entry) { return !m_sentMessages.contains(entry.second); });
}

void PresentationQueue::addSnapshot(const lab::SnapshotPtr& snapshot)
{
    if (!m_snapshots.empty() && m_snapshots.back().first == m_lastSequence)
        m_snapshots.pop_back(); // nothing has happened in between
    m_snapshots.emplace_back(m_lastSequence, snapshot);
    m_isSnapshotStale = true;
}

PresentationQueue::Updates PresentationQueue::take(Clock::time_point now)
{
    m_animator.advance(now);
    releaseUnblocked(now);
    Updates out;
    out.events = takeEvents();
    for (auto& item : m_ready) {
        if (!item.batch)
            out.responseCallbacks.push_back(std::move(item.response.deliver));
    }
    m_ready.clear();
    if (std::exchange(m_isSnapshotStale, false) && !m_snapshots.empty())
        out.snapshot = composeSnapshot();
    return out;
}

lab::EventBatch PresentationQueue::takeEvents()
{
    const auto isEvent = [](const Item& item) { return item.batch != nullptr; };
    const auto first = std::ranges::find_if(m_ready, isEvent);
    if (first == m_ready.end())
        return nullptr;
    const auto isInFirstBatch = [&](const Item& item) { return item.batch == first->batch; };
    const auto eventCount = std::ranges::count_if(m_ready, isEvent);
    if (eventCount == std::ssize(*first->batch) && eventCount == std::ranges::count_if(m_ready, isInFirstBatch))
        return first->batch; // exactly one complete batch, so no copy is needed
    std::vector<Event> events;
    for (const auto& item : m_ready) {
        if (item.batch)
            events.push_back(item.event());
    }
    return std::make_shared<const std::vector<Event>>(std::move(events));
}

lab::SnapshotPtr PresentationQueue::snapshotBefore(Sequence sequence) const
{
    const auto later = std::ranges::find_if(m_snapshots, [sequence](const auto& s) { return s.first >= sequence; });
    return later == m_snapshots.begin() ? later->second : std::prev(later)->second;
}

/// Returns the lab snapshot that the exercise guide displays. This is normally the last snapshot before the queue item
/// numbered `sequence`.
/// If the views have already received the start of a newer exercise step, returns that step's first snapshot instead.
/// That snapshot may reveal the effects of messages that are still being animated. The guide needs it anyway, because a
/// paused lab sends no further snapshot.
lab::SnapshotPtr PresentationQueue::guideSnapshotBefore(Sequence sequence) const
{
    const auto firstWithStep =
        std::ranges::find_if(m_snapshots, [this](const auto& s) { return s.first >= m_stepSequence; });
    return firstWithStep == m_snapshots.end() || firstWithStep->first < sequence ? snapshotBefore(sequence)
                                                                                 : firstWithStep->second;
}

lab::SnapshotPtr PresentationQueue::composeSnapshot()
{
    auto newest = m_snapshots.back().second;
    std::map<std::string, Sequence> waiting; // first queued event of each node
    Sequence first = 0;
    for (const auto& item : m_queue) {
        if (!item.batch || isChatter(item.event()))
            continue;
        if (!isResultOfOwnPost(item.event()))
            waiting.emplace(item.event().node, item.sequence);
        first = first == 0 ? item.sequence : first;
    }
    if (first == 0) {
        m_snapshots.erase(m_snapshots.begin(), std::prev(m_snapshots.end()));
        return newest;
    }
    while (m_snapshots.size() > 1 && m_snapshots[1].first < first)
        m_snapshots.pop_front();
    auto out = *newest;
    out.eventsKnownUntil = m_queue.front().event().at; // only an event blocks the queue
    out.guide = guideSnapshotBefore(first)->guide;
    if (m_isPaused)
        showImmediateChecks(out.guide, *newest);
    for (auto& node : out.nodes) {
        const auto held = waiting.find(node.name);
        if (held == waiting.end())
            continue;
        const auto shown = snapshotBefore(held->second);
        if (const auto* earlierNode = shown->node(node.name))
            node = *earlierNode;
        const auto isOfNode = [&](const lab::ResponseView& response) { return response.node == held->first; };
        std::erase_if(out.responses, isOfNode);
        std::ranges::copy_if(shown->responses, std::back_inserter(out.responses), isOfNode);
    }
    return std::make_shared<const lab::Snapshot>(std::move(out));
}

void PresentationQueue::pause(Clock::time_point now, qreal minProgress)
{
    m_animator.advance(now);
    if (!m_isPaused)
        m_pausedAt = now;
    m_isPaused = true;
    m_animator.hold(minProgress);
}

void PresentationQueue::resume(Clock::time_point now)
{
    m_animator.advance(now);
    m_isPaused = m_isDrainingQueue = false;
    m_animator.goOn();
    for (auto& item : m_queue)
        item.queuedAt = now;
}

void PresentationQueue::landAll()
{
    m_isDrainingQueue = hasDelayedUpdates();
    if (m_isDrainingQueue)
        m_animator.goOn();
}

bool PresentationQueue::isUserActionDuringPause(const Event& event, Clock::time_point now) const
{
    static constexpr std::array<std::string_view, 4> consequences{
        kind::checkChanged, kind::stepPassed, kind::stepStarted, kind::labFinished};
    const bool isConsequence = std::ranges::contains(consequences, event.kind);
    if (!m_isPaused || now - m_pausedAt < pauseSettleTime || isConsequence || isChatter(event))
        return false;
    if (event.kind != kind::uiOpened)
        return true;
    // e.g. "alertmanager-1/silences"; opening a page asks for its current state
    const auto openedPage = event.fieldText("what");
    return hasQueuedEvents(openedPage.substr(0, openedPage.find('/')));
}

bool PresentationQueue::replayLastMessage(Clock::time_point now)
{
    for (const auto& message : m_lastMessages)
        m_animator.addAgain(message, now);
    return hasMessageToReplay();
}

} // namespace halab::app
