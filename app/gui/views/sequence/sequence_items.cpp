#include "gui/views/sequence/sequence_items.h"

#include "explain/evidence.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/session/event_text.h"
#include "host/vocabulary.h"
#include "lab/words/event_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

using Kind = SequenceItem::Kind;

/// Maximum depth to which a chain of causes is followed.
constexpr int ancestorsMax = 64;

struct LaneText {
    Q_DECLARE_TR_FUNCTIONS(SequenceItems)
};

std::string pendingKey(const Event& event) { return "pending\n" + event.node + '\n' + event.fieldText("fingerprint"); }

std::string linkKey(const Event& event)
{
    const auto [a, b] = std::minmax({event.fieldText("from"), event.fieldText("to")});
    return "link\n" + a + '\n' + b;
}

/// Returns a short description such as "stopped by you", worded as in the step story.
QString inBrief(const Event& event) { return QString::fromStdString(lab::eventInBrief(event)); }

bool isProbe(const std::string& message)
{
    return message == "ping" || message == "ack" || message == "nack" || message == "indirect_ping";
}

/// Returns the label of a decision. If an Alertmanager sends after its peer wait, the label explains that it found no
/// log entry from a peer.
QString decisionText(const Event& event)
{
    const bool isAfterWait = event.fieldInteger("position") > 0 && event.reason == reason::firstNotification;
    return isAfterWait && event.fieldText("outcome") == "sent" ? LaneText::tr("sent: no log entry found")
                                                               : inBrief(event);
}

} // namespace

const std::map<std::string_view, SequenceItems::Handler>& SequenceItems::handlers()
{
    using S = SequenceItems;
    static const std::map<std::string_view, Handler> all{
        {kind::scrapeOk, &S::addScrape},
        {kind::scrapeFailed, &S::addScrape},
        {kind::alertPost, &S::addPost},
        {kind::requestForwarded, &S::addForward},
        {kind::alertReceived, &S::addArrival},
        {kind::alertPostFailed, &S::addRefusal},
        {kind::gossipSend, &S::addGossip},
        {kind::gossipReceive, &S::addGossipArrival},
        {kind::nflogMerged, &S::addMerge},
        {kind::silenceMerged, &S::addMerge},
        {kind::notificationSend, &S::addNotification},
        {kind::notificationReceived, &S::addNotificationArrival},
        {kind::notificationFailed, &S::addRefusal},
        {kind::alertPending, &S::addPending},
        {kind::alertFiring, &S::endPending},
        {kind::alertResolved, &S::endPending},
        {kind::alertDropped, &S::endPending},
        {kind::groupCreated, &S::addGroup},
        {kind::groupFlush, &S::endGroup},
        {kind::notifyWait, &S::addPositionWait},
        {kind::decision, &S::addDecision},
        {kind::nodeStopped, &S::addAbsence},
        {kind::nodeKilled, &S::addAbsence},
        {kind::nodePaused, &S::addAbsence},
        {kind::nodeSilent, &S::addAbsence},
        {kind::nodeAnswers, &S::endAbsence},
        {kind::nodeStarted, &S::endAbsence},
        {kind::nodeResumed, &S::endAbsence},
        {kind::linkChanged, &S::addLink},
        // These events duplicate what an arrow or a decision already shows.
        {kind::alertPostOk, &S::ignore},
        {kind::alertMerged, &S::ignore},
        {kind::notificationRequest, &S::ignore},
        {kind::notificationSent, &S::ignore},
        {kind::nflogLogged, &S::ignore},
        {kind::nodeStopping, &S::ignore},
        {kind::log, &S::ignore},
    };
    return all;
}

void SequenceItems::clear()
{
    m_deliveries.clear();
    m_items.clear();
    m_dropped = 0;
    m_open.clear();
    m_places.clear();
    m_causes.clear();
    m_lastArrival.clear();
    m_unheard.clear();
    m_lost.clear();
    m_cutWays.clear();
}

void SequenceItems::add(const Event& event)
{
    if (event.cause != 0 && event.kind != kind::log) {
        m_causes[event.id] = event.cause;
        if (m_causes.size() > 2 * itemsMax)
            m_causes.erase(m_causes.begin());
    }
    m_place = m_deliveries.take(event);
    const auto found = handlers().find(event.kind);
    (this->*(found == handlers().end() ? &SequenceItems::addPoint : found->second))(event);
}

SequenceItem& SequenceItems::append(const Event& event, Kind kind)
{
    if (m_items.size() >= itemsMax) {
        m_places.erase(m_items.front().event);
        m_items.pop_front();
        ++m_dropped;
    }
    m_places[event.id] = m_dropped + m_items.size();
    auto& item = m_items.emplace_back();
    item.kind = kind;
    item.event = event.id;
    item.from = event.at;
    item.node = event.node;
    item.isConcluded = explain::isConcluded(event);
    item.isShown = m_accepts(event);
    return item;
}

SequenceItem* SequenceItems::at(std::size_t place) { return place < m_dropped ? nullptr : &m_items[place - m_dropped]; }

const SequenceItem* SequenceItems::find(EventId event) const
{
    const auto place = m_places.find(event);
    return place == m_places.end() || place->second < m_dropped ? nullptr : &m_items[place->second - m_dropped];
}

SequenceItem* SequenceItems::message(EventId sent)
{
    const auto place = m_places.find(sent);
    return place == m_places.end() ? nullptr : at(place->second);
}

void SequenceItems::open(const std::string& key) { m_open[key] = m_dropped + m_items.size() - 1; }

SequenceItem* SequenceItems::opened(const std::string& key)
{
    const auto place = m_open.find(key);
    return place == m_open.end() ? nullptr : at(place->second);
}

void SequenceItems::close(const std::string& key, const Event& event)
{
    arrive(opened(key), event);
    m_open.erase(key);
}

void SequenceItems::end(const std::optional<Event>& begin, const Event& event)
{
    if (begin)
        arrive(message(begin->id), event);
}

void SequenceItems::arrive(SequenceItem* message, const Event& event)
{
    if (!message || !isZero(message->to))
        return;
    message->to = event.at;
    message->last = event.id;
    m_places[event.id] = m_places[message->event];
}

/// Returns true if the filter would accept `event` if it were of `kind`. This lets messages be filtered by their
/// subject rather than their transport.
bool SequenceItems::acceptsAs(const Event& event, const char* kind) const
{
    auto other = event;
    other.kind = kind;
    return m_accepts(other);
}

void SequenceItems::addScrape(const Event& event)
{
    const bool failed = event.kind == kind::scrapeFailed;
    if (!m_accepts(event) && !(failed && acceptsAs(event, kind::targetDown)))
        return; // no later event refers to it, and in a large cluster scrapes would evict all other items
    auto& item = append(event, Kind::Message);
    item.isShown = true;
    item.peer = event.fieldText("to");
    item.to = event.at;
    item.last = event.id;
    item.from = event.at - std::chrono::nanoseconds(std::int64_t(event.fieldNumber("duration") * 1e9));
    item.picture = failed ? Glyph::ScrapeFailed : Glyph::Scrape;
    item.meaning = QStringLiteral("scrape");
    item.isLost = failed;
    item.text = failed ? LaneText::tr("no answer") : QString();
}

void SequenceItems::addPost(const Event& event)
{
    auto& item = append(event, Kind::Message);
    item.peer = event.fieldText("to");
    item.picture = event.fieldInteger("firing") > 0 ? Glyph::AlertFiring : Glyph::AlertResolved;
    item.meaning = QStringLiteral("alert");
    item.text = shownLine(event.fieldText("alertname"));
}

/// Handles a request forwarded by a load balancer: ends the incoming message and starts an identical outgoing one.
void SequenceItems::addForward(const Event& event)
{
    auto* came = message(event.cause);
    if (!came)
        return addPoint(event);
    arrive(came, event);
    const auto before = *came;
    auto& item = append(event, Kind::Message);
    item.peer = event.fieldText("to");
    item.picture = before.picture;
    item.meaning = before.meaning;
    item.text = before.text;
    item.isShown = before.isShown;
}

void SequenceItems::addArrival(const Event& event) { arrive(message(event.cause), event); }

void SequenceItems::addGossip(const Event& event)
{
    const auto about = event.fieldText("message");
    const bool isEntry = about == "nflog", isSilence = about == "silence";
    if (isProbe(about) && !m_accepts(event))
        return; // probes are nine in ten events and not worth storing
    auto& item = append(event, Kind::Message);
    item.peer = event.fieldText("to");
    item.bytes = event.fieldInteger("bytes");
    item.picture = isEntry ? Glyph::LogEntry : isSilence ? Glyph::Silence : Glyph::Membership;
    item.meaning = QStringLiteral("gossip");
    item.text = isEntry ? LaneText::tr("log entry") : isSilence ? LaneText::tr("silence") : shownLine(about);
    item.topic = about;
    m_unheard.insert(m_dropped + m_items.size() - 1);
}

void SequenceItems::addGossipArrival(const Event& event)
{
    auto* sent = message(event.cause);
    if (!sent) // stream connections don't carry the ID of the cause
        for (auto place = m_unheard.rbegin(); place != m_unheard.rend() && !sent; ++place) {
            auto* item = at(*place);
            if (item && item->node == event.fieldText("from") && item->peer == event.node &&
                item->topic == event.fieldText("message"))
                sent = item;
        }
    if (!sent)
        return;
    arrive(sent, event);
    m_unheard.erase(m_places[sent->event]);
}

/// Reveals the gossip message that caused a merge. Of all retransmissions, only the one that brought new state is worth
/// showing.
void SequenceItems::addMerge(const Event& event)
{
    auto* came = message(event.cause);
    if (!came)
        return addPoint(event);
    const bool isEntry = event.kind == kind::nflogMerged;
    came->isShown = came->isShown || m_accepts(event);
    came->picture = isEntry ? Glyph::LogEntry : Glyph::Silence;
    came->text = isEntry ? LaneText::tr("log entry") : LaneText::tr("silence");
    m_places[event.id] = m_places[came->event];
}

void SequenceItems::settle(Time now)
{
    while (!m_unheard.empty()) {
        if (auto* sent = at(*m_unheard.begin())) {
            auto& item = *sent;
            if (now - item.from < lostAfter)
                return;
            const auto cause = m_causes.find(item.event);
            const auto what = item.node + '\n' + item.peer + '\n' + item.topic +
                std::to_string(cause == m_causes.end() ? 0 : cause->second);
            item.isLost = true;
            item.to = item.from;
            Event asTopic;
            asTopic.node = item.node;
            asTopic.kind = item.topic == "nflog" ? kind::nflogMerged
                : item.topic == "silence"        ? kind::silenceMerged
                                                 : kind::gossipSend;
            item.isShown = item.isShown || (m_lost.insert(what).second && m_accepts(asTopic));
            if (item.isShown)
                item.text = LaneText::tr("%1 lost").arg(item.text);
        }
        m_unheard.erase(m_unheard.begin());
    }
}

void SequenceItems::addNotification(const Event& event)
{
    end(m_place.delivery->wait, event);
    auto& item = append(event, Kind::Message);
    const auto status = event.fieldText("status");
    item.peer = event.fieldText("to");
    item.picture = status == "resolved" ? Glyph::NotificationResolved : Glyph::NotificationFiring;
    item.meaning = QStringLiteral("notification");
    item.text = shownLine(status);
    item.topic = event.fieldText("group") + '\n' + status;
}

void SequenceItems::addNotificationArrival(const Event& event)
{
    auto* sent = m_place.attempt ? message(m_place.attempt->begin.id) : nullptr;
    if (!sent || !isZero(sent->to))
        return addPoint(event);
    arrive(sent, event);
    const auto [last, isFirst] = m_lastArrival.emplace(event.node + '\n' + sent->topic, event.at);
    if (!isFirst)
        sent->previous = std::exchange(last->second, event.at);
}

void SequenceItems::addRefusal(const Event& event)
{
    auto* sent = message(m_place.attempt ? m_place.attempt->begin.id : event.cause);
    if (!sent)
        return;
    arrive(sent, event);
    sent->isLost = true;
    sent->text = LaneText::tr("failed");
}

void SequenceItems::addPending(const Event& event)
{
    auto& item = append(event, Kind::Wait);
    item.meaning = QStringLiteral("pending");
    item.text = LaneText::tr("pending");
    item.topic = event.fieldText("alertname");
    open(pendingKey(event));
}

void SequenceItems::endPending(const Event& event)
{
    if (event.kind == kind::alertResolved || !opened(pendingKey(event)))
        addPoint(event);
    close(pendingKey(event), event);
}

void SequenceItems::addGroup(const Event& event)
{
    auto& item = append(event, Kind::Wait);
    item.meaning = QStringLiteral("pending");
    item.text = LaneText::tr("group waits");
    item.brief = LaneText::tr("waits");
}

void SequenceItems::endGroup(const Event& event) { end(m_place.group->created, event); }

void SequenceItems::addPositionWait(const Event& event)
{
    auto& item = append(event, Kind::Wait);
    item.meaning = QStringLiteral("pending");
    item.text = inBrief(event);
    item.brief = LaneText::tr("waits");
    item.isStrong = true;
}

void SequenceItems::addDecision(const Event& event)
{
    end(m_place.delivery->wait, event);
    auto& item = append(event, Kind::Decision);
    item.to = event.at;
    item.isStrong = event.fieldText("outcome") == "sent";
    item.meaning = item.isStrong                 ? QStringLiteral("notification")
        : event.fieldText("outcome") == "failed" ? QStringLiteral("alert")
                                                 : QString();
    item.picture = item.isStrong ? Symbol::Check : Symbol::Cross;
    item.text = decisionText(event);
}

void SequenceItems::addAbsence(const Event& event)
{
    const auto key = "node\n" + event.node;
    close(key, event);
    auto& item = append(event, Kind::Absence);
    const bool killed = event.kind == kind::nodeKilled, paused = event.kind == kind::nodePaused;
    item.picture = killed ? Symbol::Cross : paused ? Symbol::Pause : Symbol::Stop;
    item.text = inBrief(event);
    open(key);
}

void SequenceItems::endAbsence(const Event& event)
{
    close("node\n" + event.node, event);
    addPoint(event);
}

void SequenceItems::addLink(const Event& event)
{
    // A cut and its repair are each reported once per direction.
    const auto way = event.fieldText("from") + '\n' + event.fieldText("to");
    const bool wasCut = opened(linkKey(event)) != nullptr;
    if (!event.fieldBool("cut")) {
        m_cutWays.erase(way);
        if (wasCut && !m_cutWays.contains(event.fieldText("to") + '\n' + event.fieldText("from")))
            close(linkKey(event), event);
        if (event.fieldText("state") == "bad")
            addPoint(event);
        return;
    }
    m_cutWays.insert(way);
    if (wasCut)
        return;
    auto& item = append(event, Kind::Cut);
    item.node = event.fieldText("from");
    item.peer = event.fieldText("to");
    item.picture = Symbol::TornLink;
    item.meaning = QStringLiteral("alert");
    item.text = LaneText::tr("link %1", "cut by you").arg(inBrief(event));
    open(linkKey(event));
}

void SequenceItems::addPoint(const Event& event)
{
    if (!m_accepts(event))
        return;
    const auto mark = runMarkOf(event);
    auto& item = append(event, Kind::Point);
    if (event.kind == kind::linkChanged)
        item.node = event.fieldText("from");
    item.to = event.at;
    item.text = shownLine(eventSentence(event));
    if (mark) {
        item.picture = mark->picture;
        item.meaning = mark->meaning;
    }
}

std::set<EventId> SequenceItems::ancestors(const SequenceItem& item) const
{
    std::set<EventId> all;
    for (const auto first : {item.event, item.last}) {
        auto event = first;
        for (int i = 0; event != 0 && i < ancestorsMax && all.insert(event).second; ++i) {
            const auto cause = m_causes.find(event);
            event = cause == m_causes.end() ? 0 : cause->second;
        }
    }
    return all;
}

bool SequenceItems::isRelated(const SequenceItem& a, const SequenceItem& b) const
{
    const auto leadsTo = [&](const SequenceItem& cause, const SequenceItem& effect) {
        const auto before = ancestors(effect);
        return before.contains(cause.event) || (cause.last != 0 && before.contains(cause.last));
    };
    return leadsTo(a, b) || leadsTo(b, a);
}

} // namespace halab::app
