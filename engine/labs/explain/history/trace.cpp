#include "explain/history/trace.h"

#include "explain/history/flushed_alerts.h"
#include "host/reason_texts.h"
#include "host/vocabulary.h"
#include "tracking/alerting_model.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace halab::explain {

namespace {

/// Returns true if the event was derived from a real program's output. Such an event has only the details that were
/// logged.
bool isFromLog(const Event& event) { return field::source.isIn(event); }

/// Returns whether the event's count of firing alerts is 0, or std::nullopt if the event has no such count.
std::optional<bool> hasNoFiringAlerts(const Event& event)
{
    if (!field::firing.isIn(event))
        return std::nullopt;
    return field::firing(event) == 0;
}

/// Matches gossiped notification log entries to the notifications that created them, for one alert group and receiver.
/// The match has to be inferred, because an nflog.merged event has only the forwarding peer and the alert counts.
class NflogEntryMatcher {
public:
    void addSent(const Event& sent)
    {
        m_latestIndexByMember[sent.node] = m_sentEvents.size();
        m_sentEvents.push_back(&sent);
    }

    /// Returns the notification.sent event that created a gossiped notification log entry. `event` is the entry's
    /// nflog.merged event. Returns nullptr if the notification was sent before the event trace began.
    const Event* matchMerged(const Event& event)
    {
        const auto peer = m_latestIndexByMember.find(field::from(event));
        for (auto i = peer == m_latestIndexByMember.end() ? m_sentEvents.size() : peer->second + 1; i-- > 0;) {
            const auto& sent = *m_sentEvents[i];
            if (field::firing.isIn(sent) && field::firing(sent) != field::firing(event))
                continue;
            m_latestIndexByMember[event.node] = i;
            return &sent;
        }
        return nullptr;
    }

private:
    std::vector<const Event*> m_sentEvents;
    /// Maps each Alertmanager to the notification log entry that it holds, given as an index into m_sentEvents.
    std::map<std::string, std::size_t> m_latestIndexByMember;
};

/// Finds the events of a trace which show that UDP between two nodes is blocked.
///
/// A link.changed event normally says so. If an exercise has set up the block in secret, only the lost packets show it.
/// They are withheld until the student changes that link, so that “Why?” does not solve the exercise.
class UdpBlockFinder {
public:
    void onEvent(const Event& event)
    {
        if (event.kind == kind::linkChanged)
            onLinkChanged(event);
        else if (event.kind == kind::gossipSend || event.kind == kind::gossipReceive)
            onGossip(event);
    }

    /// Returns link.changed events, and the gossip.send events of notification log entries that were lost.
    const std::vector<const Event*>& blocks() const { return m_blocks; }

private:
    using Link = std::pair<std::string, std::string>;

    void onLinkChanged(const Event& event)
    {
        constexpr std::size_t lostPacketsMin = 3; // fewer may still be in flight
        const Link link{field::from(event), field::to(event)};
        if (event.fieldText("blocked") == "UDP" && !event.fieldBool("cut"))
            m_blocks.push_back(&event);
        if (const auto& lost = m_unreceived[link]; m_changedLinks.insert(link).second && lost.size() >= lostPacketsMin)
            m_blocks.append_range(lost);
    }

    void onGossip(const Event& event)
    {
        if (event.fieldText("transport") != "udp")
            return;
        if (event.kind == kind::gossipReceive)
            m_unreceived.erase({field::from(event), event.node});
        else if (event.fieldText("message") == "nflog")
            m_unreceived[{event.node, field::to(event)}].push_back(&event);
    }

    std::vector<const Event*> m_blocks;
    /// The notification log entries that were sent over each link since a UDP packet last arrived.
    std::map<Link, std::vector<const Event*>> m_unreceived;
    std::set<Link> m_changedLinks;
};

/// Converts trace events to a ClusterHistory.
class TraceHistoryBuilder {
public:
    void onEvent(const Event& event)
    {
        m_now = event.at;
        m_currentAttempt = m_deliveries.onEvent(event).attempt;
        m_udpBlocks.onEvent(event);
        const auto found =
            std::ranges::find_if(handlers, [&](const auto& handler) { return handler.first == event.kind; });
        if (found == handlers.end())
            return;
        auto historyEvent = makeHistoryEvent(event);
        if ((this->*found->second)(event, historyEvent))
            m_clusterHistory.events.push_back(std::move(historyEvent));
    }

    static std::vector<std::string_view> kinds()
    {
        std::vector<std::string_view> out(handlers.size());
        std::ranges::transform(handlers, out.begin(), [](const auto& handler) { return handler.first; });
        return out;
    }

    ClusterHistory finish()
    {
        for (auto& tracked : m_attempts)
            if (tracked.historyEvent.arrivedAt && (!tracked.attempt->outcome || tracked.attempt->isFailed()))
                m_clusterHistory.events.push_back(makeUnconfirmedEvent(tracked));
        for (const auto& [node, pause] : m_pauses)
            m_clusterHistory.events.push_back(makePauseEvent(*pause));
        m_clusterHistory.sort();
        // All kinds of nodes have lifecycle events, so only the other events identify an Alertmanager.
        for (const auto& historyEvent : m_clusterHistory.events)
            if (!isLifecycleEvent(historyEvent.kind))
                m_alertmanagers.insert(historyEvent.member);
        addUdpBlocks();
        copyPrometheusEvents();
        std::erase_if(m_clusterHistory.events,
            [&](const HistoryEvent& historyEvent) { return !m_alertmanagers.contains(historyEvent.member); });
        for (const auto& historyEvent : m_clusterHistory.events) {
            auto& member = m_clusterHistory.members[historyEvent.member];
            if (!member.hasLog)
                member = {.peerName = historyEvent.member,
                    .hasDebugLog = true,
                    .hasLog = true,
                    .from = historyEvent.at,
                    .until = m_now};
        }
        return std::move(m_clusterHistory);
    }

private:
    // Handles one kind of trace event. Returns true if `historyEvent` should be added to the history.
    using Handler = bool (TraceHistoryBuilder::*)(const Event& event, HistoryEvent& historyEvent);
    /// The name of an Alertmanager, and the target of its notifications.
    using SenderTarget = std::pair<std::string, NotificationTarget>;

    /// An attempt to notify a receiver, paired with the history event that describes the notification's content.
    struct TrackedAttempt {
        tracking::AttemptPtr attempt;
        HistoryEvent historyEvent;
        bool isAbandoned = false; ///< True if the sending Alertmanager was killed during the attempt.
    };

    /// When an alert fired on one Prometheus, as far as the trace shows.
    struct FiringPeriod {
        std::optional<Time> since = {}, until = {};
        /// The indexes, in the cluster history, of the AlertReceived events that belong to this firing period.
        std::vector<std::size_t> updateIndexes = {};
    };

    static HistoryEvent makeHistoryEvent(const Event& event)
    {
        HistoryEvent historyEvent;
        historyEvent.at = event.at;
        historyEvent.member = event.node;
        historyEvent.target = {
            .group = field::group(event), .receiver = field::receiver(event), .integration = field::integration(event)};
        historyEvent.source.message = event.kind;
        historyEvent.source.traceEventId = event.id;
        return historyEvent;
    }

    static std::string serverAlertKey(const std::string& server, const Event& alert)
    {
        return server + "\n" + field::alertName(alert) + "\n" + field::instance(alert);
    }

    /// Returns the history event for a notification that reached the receiver but was not confirmed to the sender. The
    /// kind is Sent while the response is pending. It is Unconfirmed if the attempt failed or the sender was killed.
    HistoryEvent makeUnconfirmedEvent(TrackedAttempt& tracked) const
    {
        auto historyEvent = std::move(tracked.historyEvent);
        const auto& outcome = tracked.attempt->outcome;
        if (outcome || tracked.isAbandoned) {
            historyEvent.kind = HistoryEventKind::Unconfirmed;
            historyEvent.text = outcome ? field::error(*outcome) : std::string();
            return historyEvent;
        }
        historyEvent.kind = HistoryEventKind::Sent;
        historyEvent.number = 0;
        historyEvent.duration = m_now - historyEvent.at;
        historyEvent.at = m_now;
        return historyEvent;
    }

    /// Returns a Paused history event for a suspended node. It covers the time from the trace event `pause` to the
    /// latest trace event processed so far.
    HistoryEvent makePauseEvent(const Event& pause) const
    {
        auto historyEvent = makeHistoryEvent(pause);
        historyEvent.kind = HistoryEventKind::Paused;
        historyEvent.at = m_now;
        historyEvent.duration = m_now - pause.at;
        return historyEvent;
    }

    void addUdpBlocks()
    {
        for (const auto* block : m_udpBlocks.blocks()) {
            auto historyEvent = makeHistoryEvent(*block);
            historyEvent.kind = HistoryEventKind::UdpBlocked;
            historyEvent.member = block->kind == kind::linkChanged ? field::from(*block) : block->node;
            historyEvent.peer = field::to(*block);
            if (m_alertmanagers.contains(historyEvent.member) && m_alertmanagers.contains(historyEvent.peer))
                m_clusterHistory.events.push_back(std::move(historyEvent));
        }
        m_clusterHistory.sort();
    }

    /// Keeps the lifecycle events of the nodes that send alerts, because they explain why an alert was not sent again.
    void copyPrometheusEvents()
    {
        for (const auto& historyEvent : m_clusterHistory.events)
            if (isLifecycleEvent(historyEvent.kind) && m_alertSenders.contains(historyEvent.member))
                m_clusterHistory.prometheusEvents[historyEvent.member].push_back(historyEvent);
    }

    void endPause(const std::string& node)
    {
        if (const auto pause = m_pauses.extract(node))
            m_clusterHistory.events.push_back(makePauseEvent(*pause.mapped()));
    }

    /// Copies a notification attempt's number and destination from `event` to `historyEvent`. Takes the alerts from the
    /// group's latest flush. Leaves the alert list empty if some flushed alerts were muted or omitted from the
    /// notification.
    void fillAttemptDetails(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.number = static_cast<int>(field::attempt.valueOr(event, 1));
        historyEvent.peer = field::to(event);
        historyEvent.isAllResolved = hasNoFiringAlerts(event);
        historyEvent.alerts = m_lastFlushedAlerts[{event.node, historyEvent.target.group}];
        if (field::resolved(event) == 0)
            std::erase_if(historyEvent.alerts, [](const AlertRef& alert) { return !alert.isFiring; });
        if (std::ssize(historyEvent.alerts) != field::firing(event) + field::resolved(event))
            historyEvent.alerts.clear();
        if (const auto checkTime = m_logCheckTimes.find({event.node, historyEvent.target});
            checkTime != m_logCheckTimes.end())
            historyEvent.startedAt = checkTime->second;
    }

    bool onNodeStarted(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = HistoryEventKind::Started;
        m_alerts.erase(event.node);
        if (event.fieldText("node_kind") == "alertmanager")
            m_alertmanagers.insert(event.node);
        else if (event.fieldText("node_kind") == "balancer") // It forwards the alerts of a Prometheus.
            m_alertSenders.insert(event.node);
        return true;
    }

    bool onNodeEnded(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = event.kind == kind::nodeKilled ? HistoryEventKind::Killed : HistoryEventKind::Stopping;
        endPause(event.node);
        if (historyEvent.kind == HistoryEventKind::Killed)
            for (auto& tracked : m_attempts)
                tracked.isAbandoned = tracked.isAbandoned || tracked.historyEvent.member == event.node;
        return true;
    }

    bool onNodeWiped(const Event& /*event*/, HistoryEvent& historyEvent)
    {
        historyEvent.kind = HistoryEventKind::Wiped;
        return true;
    }

    bool onConfigReloaded(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = HistoryEventKind::ConfigLoaded;
        return event.fieldBool("ok");
    }

    bool onNodePaused(const Event& event, HistoryEvent& /*historyEvent*/)
    {
        m_pauses[event.node] = &event;
        return false;
    }

    bool onNodeResumed(const Event& event, HistoryEvent& /*historyEvent*/)
    {
        endPause(event.node);
        return false;
    }

    bool onLinkChanged(const Event& event, HistoryEvent& /*historyEvent*/)
    {
        m_clusterHistory.links.push_back({.at = event.at,
            .from = field::from(event),
            .to = field::to(event),
            .isHealthy = field::state(event) == "healthy",
            .isCut = event.fieldBool("cut")});
        return false;
    }

    bool onMembershipChanged(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.peer = event.fieldText("member");
        historyEvent.kind = event.kind == kind::memberJoined ? HistoryEventKind::PeerJoined
            : event.kind == kind::memberSuspected            ? HistoryEventKind::PeerSuspected
                                                             : HistoryEventKind::PeerLeft;
        return true;
    }

    bool onAlertFiring(const Event& event, HistoryEvent& /*historyEvent*/)
    {
        m_firingPeriods[serverAlertKey(event.node, event)] = {.since = event.at};
        return false;
    }

    bool onAlertResolved(const Event& event, HistoryEvent& /*historyEvent*/)
    {
        auto& firing = m_firingPeriods[serverAlertKey(event.node, event)];
        firing.until = event.at;
        for (const auto index : firing.updateIndexes)
            m_clusterHistory.events[index].duration = event.at - m_clusterHistory.events[index].at;
        return false;
    }

    bool onAlertPosted(const Event& event, HistoryEvent& /*historyEvent*/)
    {
        m_alertSenders.insert(event.node);
        return false;
    }

    bool onAlertReceived(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = HistoryEventKind::AlertReceived;
        historyEvent.text = field::labels(event);
        historyEvent.alerts = {m_alerts[event.node].onAlertReceived(event)};
        if (const auto from = field::from(event); m_alertSenders.contains(from))
            historyEvent.peer = from;
        auto& firing = m_firingPeriods[serverAlertKey(historyEvent.peer, event)];
        historyEvent.startedAt = firing.since;
        if (firing.until)
            historyEvent.duration = *firing.until - event.at;
        else
            firing.updateIndexes.push_back(m_clusterHistory.events.size());
        return true;
    }

    bool onGroupFlush(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = HistoryEventKind::Flushed;
        historyEvent.number = static_cast<int>(field::alerts(event));
        historyEvent.alerts = m_alerts[event.node].onGroupFlush(event);
        historyEvent.isAllResolved = hasNoFiringAlerts(event);
        m_lastFlushedAlerts[{event.node, historyEvent.target.group}] = historyEvent.alerts;
        if (field::position.isIn(event))
            historyEvent.position = static_cast<int>(field::position(event));
        return true;
    }

    bool onPeerWait(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = HistoryEventKind::PeerWaitStarted;
        historyEvent.duration = field::wait(event);
        historyEvent.position = static_cast<int>(field::position(event));
        return true;
    }

    bool onDecision(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = field::hasFailed(event) ? HistoryEventKind::GaveUp : HistoryEventKind::Skipped;
        historyEvent.text = field::hasFailed(event) ? field::error(event) : reasonAsCause(event.reason);
        historyEvent.number = static_cast<int>(field::attempts.valueOr(event, isFromLog(event) ? 1 : 0));
        return !field::wasSent(event);
    }

    bool onNotificationSend(const Event& event, HistoryEvent& historyEvent)
    {
        if (!m_currentAttempt || historyEvent.target.receiver.empty())
            return false;
        if (m_currentAttempt->number() == 1 && !isFromLog(event))
            m_logCheckTimes[{event.node, historyEvent.target}] = event.at;
        fillAttemptDetails(event, historyEvent);
        m_attempts.push_back({.attempt = m_currentAttempt, .historyEvent = std::move(historyEvent)});
        return false;
    }

    /// Records when a notification attempt reached its receiver. The sender may already have abandoned the attempt,
    /// because a paused receiver processes old requests when it resumes.
    bool onNotificationReceived(const Event& event, HistoryEvent& historyEvent)
    {
        const auto matchesArrival = [&](const TrackedAttempt& tracked) {
            const auto& attemptEvent = tracked.historyEvent;
            if (m_currentAttempt && field::status(m_currentAttempt->begin) == field::status(event))
                return tracked.attempt == m_currentAttempt;
            return !attemptEvent.arrivedAt && attemptEvent.peer == event.node &&
                attemptEvent.member == field::from(event) && attemptEvent.target.group == historyEvent.target.group &&
                attemptEvent.isAllResolved == hasNoFiringAlerts(event);
        };
        if (const auto found = std::ranges::find_if(std::views::reverse(m_attempts), matchesArrival);
            found != m_attempts.rend())
            found->historyEvent.arrivedAt = event.at;
        return false;
    }

    bool onNotificationSent(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = HistoryEventKind::Sent;
        historyEvent.text = event.reason;
        historyEvent.isEntryAhead = field::isEntryAhead(event);
        fillAttemptDetails(event, historyEvent);
        fillAttemptTimes(historyEvent);
        m_entryMatchers[historyEvent.target].addSent(event);
        return true;
    }

    bool onNotificationFailed(const Event& event, HistoryEvent& historyEvent)
    {
        historyEvent.kind = HistoryEventKind::AttemptFailed;
        historyEvent.number = static_cast<int>(field::attempt.valueOr(event, 1));
        historyEvent.text = field::error(event);
        fillAttemptTimes(historyEvent);
        return true;
    }

    void fillAttemptTimes(HistoryEvent& outcome) const
    {
        if (!m_currentAttempt)
            return;
        outcome.duration = outcome.at - m_currentAttempt->begin.at;
        if (m_currentAttempt->arrival)
            outcome.arrivedAt = m_currentAttempt->arrival->at;
    }

    bool onNflogMerged(const Event& event, HistoryEvent& historyEvent)
    {
        const auto* sent = m_entryMatchers[historyEvent.target].matchMerged(event);
        if (sent == nullptr)
            return false;
        historyEvent.kind = HistoryEventKind::EntryReceived;
        historyEvent.entry = NflogEntry{
            .target = historyEvent.target, .at = sent->at, .firing = {}, .resolved = {}, .writer = sent->node};
        return true;
    }

    static const std::array<std::pair<const char*, Handler>, 24> handlers;

    ClusterHistory m_clusterHistory;
    Time m_now = zeroTime; ///< The time of the latest event.
    std::set<std::string> m_alertmanagers, m_alertSenders;
    /// The pause event of each node that is currently paused, keyed by node name.
    std::map<std::string, const Event*> m_pauses;
    /// The period during which each alert fired on a Prometheus, keyed by server and alert.
    std::map<std::string, FiringPeriod> m_firingPeriods;
    /// Tracks the alerts that each Alertmanager holds, keyed by Alertmanager name.
    std::map<std::string, FlushedAlertTracker> m_alerts;
    /// The alerts in each group's latest flush, keyed by Alertmanager and group.
    std::map<std::pair<std::string, std::string>, std::vector<AlertRef>> m_lastFlushedAlerts;
    UdpBlockFinder m_udpBlocks;
    tracking::DeliveryTracker m_deliveries;
    /// The notification send attempt to which the current trace event belongs, or nullptr.
    tracking::AttemptPtr m_currentAttempt;
    std::vector<TrackedAttempt> m_attempts;
    /// When each sender last checked its notification log before notifying, per alert group and receiver. This is the
    /// start of the first send attempt of its latest notification.
    std::map<SenderTarget, Time> m_logCheckTimes;
    std::map<NotificationTarget, NflogEntryMatcher> m_entryMatchers;
};

const std::array<std::pair<const char*, TraceHistoryBuilder::Handler>, 24> TraceHistoryBuilder::handlers{{
    {kind::nodeStarted, &TraceHistoryBuilder::onNodeStarted},
    {kind::nodeStopping, &TraceHistoryBuilder::onNodeEnded},
    {kind::nodeKilled, &TraceHistoryBuilder::onNodeEnded},
    {kind::nodeWiped, &TraceHistoryBuilder::onNodeWiped},
    {kind::configReloaded, &TraceHistoryBuilder::onConfigReloaded},
    {kind::nodePaused, &TraceHistoryBuilder::onNodePaused},
    {kind::nodeResumed, &TraceHistoryBuilder::onNodeResumed},
    {kind::linkChanged, &TraceHistoryBuilder::onLinkChanged},
    {kind::memberJoined, &TraceHistoryBuilder::onMembershipChanged},
    {kind::memberLeft, &TraceHistoryBuilder::onMembershipChanged},
    {kind::memberFailed, &TraceHistoryBuilder::onMembershipChanged},
    {kind::memberSuspected, &TraceHistoryBuilder::onMembershipChanged},
    {kind::alertFiring, &TraceHistoryBuilder::onAlertFiring},
    {kind::alertResolved, &TraceHistoryBuilder::onAlertResolved},
    {kind::alertPost, &TraceHistoryBuilder::onAlertPosted},
    {kind::alertReceived, &TraceHistoryBuilder::onAlertReceived},
    {kind::groupFlush, &TraceHistoryBuilder::onGroupFlush},
    {kind::notifyWait, &TraceHistoryBuilder::onPeerWait},
    {kind::decision, &TraceHistoryBuilder::onDecision},
    {kind::notificationSend, &TraceHistoryBuilder::onNotificationSend},
    {kind::notificationReceived, &TraceHistoryBuilder::onNotificationReceived},
    {kind::notificationSent, &TraceHistoryBuilder::onNotificationSent},
    {kind::notificationFailed, &TraceHistoryBuilder::onNotificationFailed},
    {kind::nflogMerged, &TraceHistoryBuilder::onNflogMerged},
}};

} // namespace

ClusterHistory readTrace(std::span<const Event> events)
{
    TraceHistoryBuilder builder;
    for (const auto& event : events)
        builder.onEvent(event);
    return builder.finish();
}

std::vector<std::string_view> traceKinds() { return TraceHistoryBuilder::kinds(); }

std::optional<NotificationCause> findNotificationCause(std::span<const Event> events, const std::string& sender,
    Time arrived, const std::function<bool(const NotificationTarget&)>& targetFilter)
{
    const DiagnosisReport report = explain(readTrace(events));
    for (const NotificationStory& story : report.stories)
        for (const NotificationExplanation& explanation : story.explanations) {
            const auto& notifications = explanation.notifications;
            if (notifications.empty() || notifications.back().notification->deliveryTime() != arrived ||
                !targetFilter(notifications.back().history->target))
                continue;
            // Two notifications that arrive at the same instant may be listed in either order.
            const SentNotification &first = *notifications.front().notification,
                                   &last = *notifications.back().notification;
            if (last.member == sender || (first.member == sender && first.deliveryTime() == arrived))
                return NotificationCause{.name = explanation.cause,
                    .summary = explanation.diagnosis.summary,
                    .brief = explanation.diagnosis.brief,
                    .advice = explanation.diagnosis.advice,
                    .previousSender = last.member == sender ? first.member : last.member};
        }
    return std::nullopt;
}

DiagnosisReport explainTrace(std::span<const Event> events)
{
    tracking::AlertingModel alerting;
    std::map<EventId, tracking::ClassifiedNotification> classified;
    for (const auto& event : events)
        if (const auto* notification = alerting.add(event).notification;
            notification && notification->kind != tracking::NotificationKind::Failed)
            classified[notification->event] = *notification;
    std::multimap<std::tuple<Time, std::string, std::string>, tracking::NotificationKind>
        kinds; // by time, sender and group
    for (const auto& [id, notification] : classified)
        kinds.emplace(std::tuple(notification.at, notification.sender, notification.group), notification.kind);
    auto out = explain(readTrace(events));
    for (auto& story : out.stories) {
        for (auto& notification : story.notifications) {
            const std::tuple key(notification.at, notification.member, notification.group);
            if (const auto found = kinds.lower_bound(key); found != kinds.end() && found->first == key)
                notification.kind = kinds.extract(found).mapped();
        }
        // If two notifications arrived at the same instant, the story may list the duplicate first.
        for (std::size_t i = 1; i < story.notifications.size(); ++i)
            if (auto &before = story.notifications[i - 1], &next = story.notifications[i];
                before.at == next.at && before.kind == tracking::NotificationKind::Duplicate)
                std::swap(before.kind, next.kind);
    }
    return out;
}

} // namespace halab::explain
