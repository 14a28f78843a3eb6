#include "gui/session/presentation.h"

#include "gui/session/event_text.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::app {

namespace {

/// Longest wait of an event, in message travel times. Two covers a notification and the log entry that follows it.
constexpr int messagesInARow = 2;
constexpr std::chrono::milliseconds leeway{300};
/// Events that arrive this soon after a pause began were already in progress, and are not user actions.
constexpr std::chrono::milliseconds pauseSettles{500};

/// Returns true for a successful scrape of one server by another. The topology view has no line for those, unless the
/// step shows samples, in which case this returns false.
bool isScrapeOfServer(const Event& event, const lab::Snapshot& snapshot)
{
    const auto& steps = snapshot.guide.steps;
    const auto step = std::size_t(snapshot.guide.currentStep);
    if (event.kind != kind::scrapeOk || (step < steps.size() && steps[step].picture.samples))
        return false;
    const auto target = std::ranges::find(snapshot.nodes, event.fieldText("to"), &lab::NodeView::name);
    // An application is represented by a target or a receiver.
    return target != snapshot.nodes.end() && target->kind != lab::NodeKind::Target &&
        target->kind != lab::NodeKind::Receiver;
}

bool hasWeight(const MovingGlyph& glyph)
{
    return glyph.layer != lab::LinkLayer::Scrape && glyph.glyph != Glyph::Membership;
}

} // namespace

void Presentation::clear()
{
    const double speed = m_speed;
    *this = Presentation();
    setSpeed(speed);
}

void Presentation::setSpeed(double speed)
{
    m_speed = speed;
    m_messages.setSpeed(speed);
}

void Presentation::noteCauses(const std::vector<Event>& events)
{
    for (const auto& event : events) {
        EventId message = 0;
        if (const auto sent = m_sent.find(event.cause);
            sent != m_sent.end() && (sent->second.isPull || sent->second.from != event.node))
            message = event.cause;
        else if (const auto known = m_broughtBy.find(event.cause); known != m_broughtBy.end())
            message = known->second;
        if (message != 0) {
            m_broughtBy[event.id] = message;
            if (auto& sent = m_sent[message]; !sent.isNews && !isChatter(event)) {
                sent.isNews = true;
                m_messages.markNews(message);
            }
        }
        if (const auto glyph = MessageAnimator::glyphOf(event); glyph && !glyph->to.isEmpty())
            m_sent[event.id] = {.from = event.node, .at = event.at, .isPull = glyph->layer == lab::LinkLayer::Scrape};
    }
}

bool Presentation::hasLanded(EventId message) const
{
    const auto sent = m_sent.find(message);
    return message < m_landedBefore && (sent == m_sent.end() || sent->second.at < m_landedUntil);
}

void Presentation::landBefore(EventId event, Time at)
{
    m_landedBefore = event;
    m_landedUntil = at;
    m_messages.land([this](EventId message) { return hasLanded(message); });
}

void Presentation::addEvents(const lab::EventBatch& events, Clock::time_point now)
{
    m_messages.advance(now);
    forget();
    noteCauses(*events);
    for (std::size_t i = 0; i < events->size(); ++i) {
        m_isLanding = m_isLanding || isSomebodysDoing((*events)[i], now);
        add({.place = ++m_place, .since = now, .batch = events, .index = i, .answer = {}}, now);
    }
    if (m_isLanding)
        landAll();
}

void Presentation::addAnswer(Answer answer, Clock::time_point now)
{
    if (!isWaiting(answer.node)) {
        m_ready.push_back({.place = ++m_place, .since = now, .batch = {}, .answer = std::move(answer)});
        return;
    }
    // Keep only the newest and the oldest response. Without the oldest, none would ever be delivered at high speed.
    bool isFirst = true;
    const auto isOvertaken = [&](const Item& item) {
        return !item.batch && item.answer.question == answer.question && !std::exchange(isFirst, false);
    };
    if (!answer.question.empty())
        std::erase_if(m_queue, isOvertaken);
    m_queue.push_back({.place = ++m_place, .since = now, .batch = {}, .answer = std::move(answer)});
}

void Presentation::dropAnswer(std::uint64_t number)
{
    std::erase_if(m_queue, [number](const Item& item) { return !item.batch && item.answer.number == number; });
}

void Presentation::add(Item item, Clock::time_point now)
{
    if (m_queue.empty() && !mustWait(item, now))
        return pass(item, now);
    if (!isWaiting(item.event().node))
        launch(item, now); // the sender is shown in its current state, so the message leaves now
    count(item, 1);
    m_queue.push_back(std::move(item));
}

void Presentation::count(const Item& item, int by)
{
    if (!item.batch || isChatter(item.event()))
        return;
    const auto& node = item.event().node;
    auto& waiting = m_waiting[node];
    waiting += by;
    if (waiting <= 0)
        m_waiting.erase(node);
}

bool Presentation::mustWait(const Item& item, Clock::time_point now) const
{
    if (!item.batch)
        return false;
    const auto message = m_broughtBy.find(item.event().id);
    if (message == m_broughtBy.end())
        return false;
    const auto sent = m_sent.find(message->second);
    if (sent == m_sent.end() || !sent->second.isNews || !m_messages.isUnderWay(message->second))
        return false;
    const auto patience = messagesInARow * MessageAnimator::travelTime(m_speed) + leeway;
    return m_isPaused || now - item.since < patience;
}

void Presentation::launch(Item& item, Clock::time_point now)
{
    if (std::exchange(item.isLaunched, true))
        return;
    const auto& event = item.event();
    const auto sent = m_sent.find(event.id);
    if (sent == m_sent.end())
        return;
    if (!sent->second.isNews && !m_snapshots.empty() && isScrapeOfServer(event, *m_snapshots.back().second))
        return;
    if (!hasLanded(event.id))
        m_messages.add(event, now, sent->second.isNews || sent->second.isPull);
    if (sent->second.isNews)
        rememberMessage(event);
}

void Presentation::rememberMessage(const Event& event)
{
    const auto glyph = MessageAnimator::glyphOf(event);
    if (!glyph || !hasWeight(*glyph))
        return;
    constexpr std::size_t receiversMax = 20;
    if (!m_lastMessages.empty() &&
        (m_lastMessages.front().cause != event.cause || m_lastMessages.size() >= receiversMax))
        m_lastMessages.clear();
    m_lastMessages.push_back(event);
}

void Presentation::pass(Item& item, Clock::time_point now)
{
    if (item.batch) {
        launch(item, now);
        if (item.event().kind == kind::stepStarted || item.event().kind == kind::labFinished)
            m_stepSince = item.place;
    }
    m_ready.push_back(std::move(item));
}

void Presentation::passWhatMay(Clock::time_point now)
{
    while (!m_queue.empty() && !mustWait(m_queue.front(), now)) {
        auto item = std::move(m_queue.front());
        m_queue.pop_front();
        count(item, -1);
        pass(item, now);
        m_isStale = true;
    }
    if (!m_queue.empty())
        return;
    if (std::exchange(m_isLanding, false) && m_isPaused)
        m_messages.hold(0);
}

void Presentation::forget()
{
    const auto isEvent = [](const Item& item) { return item.batch != nullptr; };
    const auto first = std::find_if(m_queue.begin(), m_queue.end(), isEvent);
    const auto hasPassed = [&](EventId id) { return first == m_queue.end() || id < first->event().id; };
    std::erase_if(
        m_sent, [&](const auto& sent) { return hasPassed(sent.first) && !m_messages.isUnderWay(sent.first); });
    std::erase_if(m_broughtBy, [this](const auto& brought) { return !m_sent.contains(brought.second); });
}

void Presentation::addSnapshot(const lab::SnapshotPtr& snapshot)
{
    if (!m_snapshots.empty() && m_snapshots.back().first == m_place)
        m_snapshots.pop_back(); // nothing has happened in between
    m_snapshots.emplace_back(m_place, snapshot);
    m_isStale = true;
}

Presentation::News Presentation::take(Clock::time_point now)
{
    m_messages.advance(now);
    passWhatMay(now);
    News out;
    out.events = takeEvents();
    for (auto& item : m_ready) {
        if (!item.batch)
            out.answers.push_back(std::move(item.answer.deliver));
    }
    m_ready.clear();
    if (std::exchange(m_isStale, false) && !m_snapshots.empty())
        out.snapshot = compose();
    return out;
}

lab::EventBatch Presentation::takeEvents()
{
    const auto isEvent = [](const Item& item) { return item.batch != nullptr; };
    const auto first = std::find_if(m_ready.begin(), m_ready.end(), isEvent);
    if (first == m_ready.end())
        return nullptr;
    const auto isOfFirst = [&](const Item& item) { return item.batch == first->batch; };
    if (std::size_t(std::count_if(m_ready.begin(), m_ready.end(), isOfFirst)) == first->batch->size() &&
        std::count_if(m_ready.begin(), m_ready.end(), isEvent) ==
            std::count_if(m_ready.begin(), m_ready.end(), isOfFirst))
        return first->batch; // exactly one complete batch, so no copy is needed
    std::vector<Event> events;
    for (const auto& item : m_ready) {
        if (item.batch)
            events.push_back(item.event());
    }
    return std::make_shared<const std::vector<Event>>(std::move(events));
}

lab::SnapshotPtr Presentation::before(Place place) const
{
    const auto later =
        std::find_if(m_snapshots.begin(), m_snapshots.end(), [place](const auto& s) { return s.first >= place; });
    return later == m_snapshots.begin() ? later->second : std::prev(later)->second;
}

/// A single snapshot may contain both that step and the effects of in-flight messages. It must be used anyway, because
/// no other snapshot follows during a pause.
lab::SnapshotPtr Presentation::guideBefore(Place place) const
{
    const auto knowing =
        std::find_if(m_snapshots.begin(), m_snapshots.end(), [this](const auto& s) { return s.first >= m_stepSince; });
    return knowing == m_snapshots.end() || knowing->first < place ? before(place) : knowing->second;
}

lab::SnapshotPtr Presentation::compose()
{
    auto newest = m_snapshots.back().second;
    std::map<std::string, Place> waiting; // first queued event of each node
    Place first = 0;
    for (const auto& item : m_queue) {
        if (!item.batch || isChatter(item.event()))
            continue;
        waiting.emplace(item.event().node, item.place);
        first = first == 0 ? item.place : first;
    }
    if (first == 0) {
        m_snapshots.erase(m_snapshots.begin(), std::prev(m_snapshots.end()));
        return newest;
    }
    while (m_snapshots.size() > 1 && m_snapshots[1].first < first)
        m_snapshots.pop_front();
    auto out = *newest;
    out.guide = guideBefore(first)->guide;
    for (auto& node : out.nodes) {
        const auto held = waiting.find(node.name);
        if (held == waiting.end())
            continue;
        const auto shown = before(held->second);
        const auto known =
            std::find_if(shown->nodes.begin(), shown->nodes.end(), [&](const auto& n) { return n.name == node.name; });
        if (known != shown->nodes.end())
            node = *known;
        const auto isOfNode = [&](const lab::AnswerView& answer) { return answer.node == held->first; };
        std::erase_if(out.answers, isOfNode);
        std::ranges::copy_if(shown->answers, std::back_inserter(out.answers), isOfNode);
    }
    return std::make_shared<const lab::Snapshot>(std::move(out));
}

void Presentation::pause(Clock::time_point now, qreal atLeast)
{
    m_messages.advance(now);
    if (!m_isPaused)
        m_pausedAt = now;
    m_isPaused = true;
    m_messages.hold(atLeast);
}

void Presentation::goOn(Clock::time_point now)
{
    m_messages.advance(now);
    m_isPaused = m_isLanding = false;
    m_messages.goOn();
    for (auto& item : m_queue)
        item.since = now;
}

void Presentation::landAll()
{
    m_isLanding = isBehind();
    if (m_isLanding)
        m_messages.goOn();
}

bool Presentation::isSomebodysDoing(const Event& event, Clock::time_point now) const
{
    static constexpr std::array<std::string_view, 4> consequences{
        kind::checkChanged, kind::stepPassed, kind::stepStarted, kind::labFinished};
    const bool isConsequence = std::find(consequences.begin(), consequences.end(), event.kind) != consequences.end();
    if (!m_isPaused || now - m_pausedAt < pauseSettles || isConsequence || isChatter(event))
        return false;
    if (event.kind != kind::uiOpened)
        return true;
    // e.g. "alertmanager-1/silences"; opening a page asks for its current state
    const auto what = event.fieldText("what");
    return isWaiting(what.substr(0, what.find('/')));
}

bool Presentation::showAgain(Clock::time_point now)
{
    for (const auto& message : m_lastMessages)
        m_messages.addAgain(message, now);
    return hasMessage();
}

} // namespace halab::app
