#include "gui/views/sequence/sequence_items.h"

#include "explain/evidence.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/event_text.h"
#include "host/vocabulary.h"
#include "lab/words/event_text.h"
#include "lab/words/timeline_block.h"
#include "tracking/event_fields.h"

#include <QCoreApplication>

#include <algorithm>

namespace halab::app {

namespace {

using Kind = SequenceItem::Kind;

/// The maximum number of steps to follow from a trace event back through the events that caused it.
constexpr int ancestorsMax = 64;

constexpr std::size_t dropsPerCleanup = 2000;

struct LaneText {
    Q_DECLARE_TR_FUNCTIONS(SequenceItems)
};

std::string pendingKey(const Event& event) { return "pending\n" + event.node + '\n' + field::fingerprint(event); }

std::string linkKey(const Event& event)
{
    const auto [a, b] = std::minmax({field::from(event), field::to(event)});
    return "link\n" + a + '\n' + b;
}

/// Returns a short description of `event`, such as "stopped by you". The timeline of an exercise step uses the same
/// wording.
QString briefEventText(const Event& event) { return QString::fromStdString(lab::formatEventBrief(event)); }

bool isProbe(const std::string& message)
{
    return message == "ping" || message == "ack" || message == "nack" || message == "indirect_ping";
}

/// Returns the sequence diagram's label for an Alertmanager's decision whether to notify. The label is "sent: no log
/// entry found" if the Alertmanager waited for its peers and then sent the group's first notification. Otherwise it is
/// the label of the step's timeline.
QString decisionText(const Event& event, const std::optional<Event>& flush)
{
    const bool isAfterWait = field::position(event) > 0 && event.reason == reason::firstNotification;
    return isAfterWait && field::wasSent(event) ? LaneText::tr("sent: no log entry found")
                                                : sanitizeLine(lab::decisionLabel(event, flush));
}

} // namespace

const std::map<std::string_view, SequenceItems::Handler>& SequenceItems::handlersByEventKind()
{
    using S = SequenceItems;
    static const std::map<std::string_view, Handler> table{
        {kind::scrapeOk, &S::addScrape},
        {kind::scrapeFailed, &S::addScrape},
        {kind::alertPost, &S::addAlertPost},
        {kind::requestForwarded, &S::addForward},
        {kind::alertReceived, &S::addAlertArrival},
        {kind::alertPostFailed, &S::markMessageFailed},
        {kind::gossipSend, &S::addGossip},
        {kind::gossipReceive, &S::addGossipArrival},
        {kind::nflogMerged, &S::addMerge},
        {kind::silenceMerged, &S::addMerge},
        {kind::notificationSend, &S::addNotification},
        {kind::notificationReceived, &S::addNotificationArrival},
        {kind::notificationFailed, &S::markMessageFailed},
        {kind::alertPending, &S::addPendingAlert},
        {kind::alertFiring, &S::endPendingAlert},
        {kind::alertResolved, &S::endPendingAlert},
        {kind::alertDropped, &S::endPendingAlert},
        {kind::groupCreated, &S::addGroupWait},
        {kind::groupFlush, &S::endGroupWait},
        {kind::notifyWait, &S::addPeerWait},
        {kind::decision, &S::addDecision},
        {kind::nodeStopped, &S::addDowntime},
        {kind::nodeKilled, &S::addDowntime},
        {kind::nodePaused, &S::addDowntime},
        {kind::nodeSilent, &S::addDowntime},
        {kind::nodeAnswers, &S::endDowntime},
        {kind::nodeStarted, &S::endDowntime},
        {kind::nodeResumed, &S::endDowntime},
        {kind::linkChanged, &S::addLinkChange},
        {kind::configReloaded, &S::addReload},
        // These events duplicate what an arrow or a decision already shows.
        {kind::alertPostOk, &S::ignore},
        {kind::alertMerged, &S::ignore},
        {kind::notificationRequest, &S::ignore},
        {kind::notificationSent, &S::ignore},
        {kind::nflogLogged, &S::ignore},
        {kind::nodeStopping, &S::ignore},
        {kind::log, &S::ignore},
    };
    return table;
}

void SequenceItems::clear() { *this = SequenceItems(std::move(m_filter)); }

void SequenceItems::add(const Event& event)
{
    if (event.cause != 0 && event.kind != kind::log) {
        m_causeByEvent[event.id] = event.cause;
        if (m_causeByEvent.size() > 2 * itemsMax)
            m_causeByEvent.erase(m_causeByEvent.begin());
    }
    m_deliveryContext = m_model.add(event).pipeline;
    const auto found = handlersByEventKind().find(event.kind);
    (this->*(found == handlersByEventKind().end() ? &SequenceItems::addPoint : found->second))(event);
}

SequenceItem& SequenceItems::append(const Event& event, Kind kind)
{
    if (m_items.size() >= itemsMax) {
        m_items.pop_front();
        if (++m_droppedCount % dropsPerCleanup == 0)
            forgetDroppedItems();
    }
    m_indexByEvent[event.id] = m_droppedCount + m_items.size();
    auto& item = m_items.emplace_back();
    item.kind = kind;
    item.event = event.id;
    item.from = event.at;
    item.node = event.node;
    item.isInferred = explain::isInferred(event);
    item.passesFilter = m_filter(event);
    return item;
}

/// Erases what refers to the items that were dropped from the front.
void SequenceItems::forgetDroppedItems()
{
    const auto isDropped = [this](const auto& entry) { return entry.second < m_droppedCount; };
    std::erase_if(m_indexByEvent, isDropped);
    std::erase_if(m_openItems, isDropped);
    std::erase_if(m_lastArrival, [this](const auto& entry) { return entry.second < m_items.front().from; });
    m_gossipInFlight.erase(m_gossipInFlight.begin(), m_gossipInFlight.lower_bound(m_droppedCount));
    m_reportedLosses.clear();
}

SequenceItem* SequenceItems::itemAt(std::size_t index)
{
    return index < m_droppedCount ? nullptr : &m_items[index - m_droppedCount];
}

const SequenceItem* SequenceItems::find(EventId event) const
{
    const auto found = m_indexByEvent.find(event);
    return found == m_indexByEvent.end() || found->second < m_droppedCount ? nullptr
                                                                           : &m_items[found->second - m_droppedCount];
}

SequenceItem* SequenceItems::message(EventId eventId)
{
    const auto found = m_indexByEvent.find(eventId);
    return found == m_indexByEvent.end() ? nullptr : itemAt(found->second);
}

void SequenceItems::markLastItemOpen(const std::string& key) { m_openItems[key] = m_droppedCount + m_items.size() - 1; }

SequenceItem* SequenceItems::findOpenItem(const std::string& key)
{
    const auto found = m_openItems.find(key);
    return found == m_openItems.end() ? nullptr : itemAt(found->second);
}

void SequenceItems::closeOpenItem(const std::string& key, const Event& event)
{
    finishItem(findOpenItem(key), event);
    m_openItems.erase(key);
}

void SequenceItems::finishItemStartedBy(const std::optional<Event>& begin, const Event& event)
{
    if (begin)
        finishItem(message(begin->id), event);
}

void SequenceItems::finishItem(SequenceItem* item, const Event& event)
{
    if (!item || !isZero(item->to))
        return;
    item->to = event.at;
    item->endEvent = event.id;
    m_indexByEvent[event.id] = m_indexByEvent[item->event];
}

/// Applies the filter to a copy of `event` whose kind is replaced by `kind`. This lets a message be filtered by its
/// subject rather than its transport. For example, a failed scrape is also tested as kind::targetDown.
bool SequenceItems::acceptsAs(const Event& event, const char* kind) const
{
    auto other = event;
    other.kind = kind;
    return m_filter(other);
}

void SequenceItems::addScrape(const Event& event)
{
    const bool failed = event.kind == kind::scrapeFailed;
    if (!m_filter(event) && !(failed && acceptsAs(event, kind::targetDown)))
        return; // no later event refers to it, and in a large cluster scrapes would evict all other items
    auto& item = append(event, Kind::Message);
    item.passesFilter = true;
    item.peer = field::to(event);
    item.to = event.at;
    item.endEvent = event.id;
    item.from = event.at - field::duration(event);
    item.icon = failed ? Glyph::ScrapeFailed : Glyph::Scrape;
    item.colorName = QStringLiteral("scrape");
    item.isLost = failed;
    item.text = failed ? LaneText::tr("no answer") : QString();
}

void SequenceItems::addAlertPost(const Event& event)
{
    auto& item = append(event, Kind::Message);
    item.peer = field::to(event);
    item.icon = field::firing(event) > 0 ? Glyph::AlertFiring : Glyph::AlertResolved;
    item.colorName = QStringLiteral("alert");
    item.text = sanitizeLine(field::alertName(event));
}

/// Handles a request forwarded by a load balancer: ends the incoming message and starts an identical outgoing one.
void SequenceItems::addForward(const Event& event)
{
    auto* incoming = message(event.cause);
    if (!incoming)
        return addPoint(event);
    finishItem(incoming, event);
    const auto original = *incoming;
    auto& item = append(event, Kind::Message);
    item.peer = field::to(event);
    item.icon = original.icon;
    item.colorName = original.colorName;
    item.text = original.text;
    item.passesFilter = original.passesFilter;
}

void SequenceItems::addAlertArrival(const Event& event) { finishItem(message(event.cause), event); }

void SequenceItems::addGossip(const Event& event)
{
    const auto messageType = event.fieldText("message");
    const bool isLogEntry = messageType == "nflog", isSilence = messageType == "silence";
    if (isProbe(messageType) && !m_filter(event))
        return; // probes are nine in ten events and not worth storing
    auto& item = append(event, Kind::Message);
    item.peer = field::to(event);
    item.bytes = std::int64_t(field::bytes(event));
    item.icon = isLogEntry ? Glyph::LogEntry : isSilence ? Glyph::Silence : Glyph::Membership;
    item.colorName = QStringLiteral("gossip");
    item.text = isLogEntry ? LaneText::tr("log entry")
        : isSilence        ? LaneText::tr("silence")
                           : sanitizeLine(messageType);
    item.topic = messageType;
    m_gossipInFlight.insert(m_droppedCount + m_items.size() - 1);
}

void SequenceItems::addGossipArrival(const Event& event)
{
    auto* sent = message(event.cause);
    // A datagram carries the ID of only one of its messages, and a stream connection carries none.
    if (sent && (!isZero(sent->to) || sent->topic != event.fieldText("message")))
        sent = nullptr;
    if (!sent)
        for (auto it = m_gossipInFlight.rbegin(); it != m_gossipInFlight.rend() && !sent; ++it) {
            auto* item = itemAt(*it);
            if (!item || event.at - item->from > lossTimeout) // this one and all earlier ones count as lost
                break;
            if (item->node == field::from(event) && item->peer == event.node &&
                item->topic == event.fieldText("message"))
                sent = item;
        }
    if (!sent)
        return;
    finishItem(sent, event);
    m_gossipInFlight.erase(m_indexByEvent[sent->event]);
}

/// Handles an event in which an Alertmanager merges a gossiped notification log entry or silence. If `event` passes the
/// diagram's filter, the gossip message that carried the update becomes visible. Retransmissions without new state
/// cause no merge, so they are not made visible. If the message is unknown, the merge is drawn as a point instead.
void SequenceItems::addMerge(const Event& event)
{
    auto* incoming = message(event.cause);
    if (!incoming)
        return addPoint(event);
    const bool isLogEntry = event.kind == kind::nflogMerged;
    incoming->passesFilter = incoming->passesFilter || m_filter(event);
    incoming->icon = isLogEntry ? Glyph::LogEntry : Glyph::Silence;
    incoming->text = isLogEntry ? LaneText::tr("log entry") : LaneText::tr("silence");
    m_indexByEvent[event.id] = m_indexByEvent[incoming->event];
}

void SequenceItems::markLostGossip(Time now)
{
    while (!m_gossipInFlight.empty()) {
        if (auto* sent = itemAt(*m_gossipInFlight.begin())) {
            auto& item = *sent;
            if (now - item.from < lossTimeout)
                return;
            const auto cause = m_causeByEvent.find(item.event);
            const auto lossKey = item.node + '\n' + item.peer + '\n' + item.topic +
                std::to_string(cause == m_causeByEvent.end() ? 0 : cause->second);
            item.isLost = true;
            item.to = item.from;
            Event filterProbe;
            filterProbe.node = item.node;
            filterProbe.kind = item.topic == "nflog" ? kind::nflogMerged
                : item.topic == "silence"            ? kind::silenceMerged
                                                     : kind::gossipSend;
            item.passesFilter = item.passesFilter || (m_reportedLosses.insert(lossKey).second && m_filter(filterProbe));
            if (item.passesFilter)
                item.text = LaneText::tr("%1 lost").arg(item.text);
        }
        m_gossipInFlight.erase(m_gossipInFlight.begin());
    }
}

void SequenceItems::addNotification(const Event& event)
{
    finishItemStartedBy(m_deliveryContext.delivery->wait, event);
    auto& item = append(event, Kind::Message);
    const auto status = field::status(event);
    item.peer = field::to(event);
    item.icon = status == "resolved" ? Glyph::NotificationResolved : Glyph::NotificationFiring;
    item.colorName = QStringLiteral("notification");
    item.text = sanitizeLine(status);
    item.topic = field::group(event) + '\n' + status;
}

void SequenceItems::addNotificationArrival(const Event& event)
{
    auto* sent = m_deliveryContext.attempt ? message(m_deliveryContext.attempt->begin.id) : nullptr;
    if (!sent || !isZero(sent->to))
        return addPoint(event);
    finishItem(sent, event);
    const auto [last, isFirst] = m_lastArrival.emplace(event.node + '\n' + sent->topic, event.at);
    if (!isFirst)
        sent->previousArrival = std::exchange(last->second, event.at);
}

void SequenceItems::markMessageFailed(const Event& event)
{
    auto* sent = message(m_deliveryContext.attempt ? m_deliveryContext.attempt->begin.id : event.cause);
    if (!sent)
        return;
    finishItem(sent, event);
    sent->isLost = true;
    sent->text = LaneText::tr("failed");
}

void SequenceItems::addPendingAlert(const Event& event)
{
    auto& item = append(event, Kind::Wait);
    item.colorName = QStringLiteral("pending");
    item.text = LaneText::tr("pending");
    item.topic = field::alertName(event);
    item.fingerprint = field::fingerprint(event);
    markLastItemOpen(pendingKey(event));
}

void SequenceItems::endPendingAlert(const Event& event)
{
    if (event.kind == kind::alertResolved || !findOpenItem(pendingKey(event)))
        addPoint(event);
    closeOpenItem(pendingKey(event), event);
}

void SequenceItems::addGroupWait(const Event& event)
{
    auto& item = append(event, Kind::Wait);
    item.colorName = QStringLiteral("pending");
    item.text = LaneText::tr("group waits");
    item.shortText = LaneText::tr("waits");
}

void SequenceItems::endGroupWait(const Event& event) { finishItemStartedBy(m_deliveryContext.group->created, event); }

void SequenceItems::addPeerWait(const Event& event)
{
    auto& item = append(event, Kind::Wait);
    item.colorName = QStringLiteral("pending");
    item.text = briefEventText(event);
    item.shortText = LaneText::tr("waits");
    item.isEmphasized = true;
}

void SequenceItems::addDecision(const Event& event)
{
    finishItemStartedBy(m_deliveryContext.delivery->wait, event);
    auto& item = append(event, Kind::Decision);
    item.to = event.at;
    item.isEmphasized = field::wasSent(event);
    item.colorName = item.isEmphasized ? QStringLiteral("notification")
        : field::hasFailed(event)      ? QStringLiteral("alert")
                                       : QString();
    item.icon = item.isEmphasized ? Symbol::Check : field::hasFailed(event) ? Symbol::Cross : Symbol::Minus;
    item.text = decisionText(event, m_deliveryContext.group->flush);
}

void SequenceItems::addDowntime(const Event& event)
{
    const auto key = "node\n" + event.node;
    closeOpenItem(key, event);
    if (event.kind == kind::nodeKilled || event.kind == kind::nodeStopped) // its waits end with the process
        for (auto& wait : m_items)
            if (wait.kind == Kind::Wait && isZero(wait.to) && wait.node == event.node)
                wait.to = event.at;
    auto& item = append(event, Kind::Downtime);
    const bool killed = event.kind == kind::nodeKilled, paused = event.kind == kind::nodePaused;
    item.icon = killed ? Symbol::Cross : paused ? Symbol::Pause : Symbol::Stop;
    item.text = briefEventText(event);
    markLastItemOpen(key);
}

void SequenceItems::endDowntime(const Event& event)
{
    closeOpenItem("node\n" + event.node, event);
    addPoint(event);
}

/// Ends the waits that a reload ends: those of an Alertmanager's groups, and of pending alerts whose rule is gone.
void SequenceItems::addReload(const Event& event)
{
    addPoint(event);
    if (!event.fieldBool("ok"))
        return;
    for (auto& wait : m_items) {
        if (wait.kind != Kind::Wait || !isZero(wait.to) || wait.node != event.node)
            continue;
        if (wait.fingerprint.empty() ||
            (field::fingerprints.isIn(event) && !m_model.alerts().isActiveOn(event.node, wait.fingerprint)))
            wait.to = event.at;
    }
}

void SequenceItems::addLinkChange(const Event& event)
{
    // A cut and its repair are each reported once per direction.
    const auto direction = field::from(event) + '\n' + field::to(event);
    const bool wasCut = findOpenItem(linkKey(event)) != nullptr;
    if (!event.fieldBool("cut")) {
        m_cutDirections.erase(direction);
        if (wasCut && !m_cutDirections.contains(field::to(event) + '\n' + field::from(event)))
            closeOpenItem(linkKey(event), event);
        if (field::state(event) == "bad")
            addPoint(event);
        return;
    }
    m_cutDirections.insert(direction);
    if (wasCut)
        return;
    auto& item = append(event, Kind::LinkCut);
    item.node = field::from(event);
    item.peer = field::to(event);
    item.icon = Symbol::TornLink;
    item.colorName = QStringLiteral("alert");
    item.text = LaneText::tr("link %1", "cut by you").arg(briefEventText(event));
    markLastItemOpen(linkKey(event));
}

void SequenceItems::addPoint(const Event& event)
{
    if (!m_filter(event))
        return;
    const auto mark = runMarkOf(event);
    auto& item = append(event, Kind::Point);
    if (event.kind == kind::linkChanged)
        item.node = field::from(event);
    item.to = event.at;
    item.text = sanitizeLine(eventSentence(event));
    if (mark) {
        item.icon = mark->icon;
        item.colorName = mark->colorName;
    }
}

std::set<EventId> SequenceItems::causalAncestors(const SequenceItem& item) const
{
    std::set<EventId> ids;
    for (const auto first : {item.event, item.endEvent}) {
        auto event = first;
        for (int i = 0; event != 0 && i < ancestorsMax && ids.insert(event).second; ++i) {
            const auto cause = m_causeByEvent.find(event);
            event = cause == m_causeByEvent.end() ? 0 : cause->second;
        }
    }
    return ids;
}

bool SequenceItems::isCausallyRelated(const SequenceItem& a, const SequenceItem& b) const
{
    const auto leadsTo = [&](const SequenceItem& cause, const SequenceItem& effect) {
        const auto causes = causalAncestors(effect);
        return causes.contains(cause.event) || (cause.endEvent != 0 && causes.contains(cause.endEvent));
    };
    return leadsTo(a, b) || leadsTo(b, a);
}

} // namespace halab::app
