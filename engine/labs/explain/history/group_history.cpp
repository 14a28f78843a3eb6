#include "explain/history/group_history.h"

#include "tracking/group_key.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace halab::explain {

namespace {

/// A notification is matched to a notification log entry only if their times are at most this far apart.
constexpr Duration entryMatchTolerance = std::chrono::seconds{1};

/// Splits the cluster's events into one GroupHistory for each pair of alert group and receiver integration. A flush is
/// added to every history of its alert group.
std::vector<GroupHistory> groupEventsByTarget(const ClusterHistory& clusterHistory)
{
    std::map<NotificationTarget, GroupHistory> histories;
    std::map<std::string, std::vector<const HistoryEvent*>> shared; // by group: flushes, and events without a receiver
    std::map<std::string, std::vector<const HistoryEvent*>> ambiguous; // by group
    for (const auto& event : clusterHistory.events) {
        for (const auto& group : event.candidateGroups)
            ambiguous[group].push_back(&event);
        if (event.target.group.empty())
            continue;
        if (event.target.receiver.empty() || event.kind == HistoryEventKind::Flushed)
            shared[event.target.group].push_back(&event);
        else
            histories[event.target].events.push_back(&event);
    }
    for (const auto& [group, events] : shared) {
        const auto first = histories.lower_bound({.group = group, .receiver = {}, .integration = {}});
        if (first == histories.end() || first->first.group != group)
            histories[{.group = group, .receiver = {}, .integration = {}}];
    }
    std::vector<GroupHistory> out;
    for (auto& [target, history] : histories) {
        history.target = target;
        const auto& sharedEvents = shared[target.group];
        history.events.append_range(sharedEvents);
        // Events are stored in one sorted vector, so pointer order is time order.
        std::ranges::sort(history.events, std::less<>());
        for (const HistoryEvent* failure : ambiguous[target.group]) {
            if (target.receiver.empty() ||
                (failure->target.receiver == target.receiver && failure->target.integration == target.integration))
                history.ambiguousFailures.push_back(failure);
        }
        out.push_back(std::move(history));
    }
    return out;
}

/// An Alertmanager's latest flush of an alert group, and how long it then waited for its peers.
struct FlushContext {
    const HistoryEvent* flush = nullptr;
    std::optional<Duration> peerWait;
};

/// Sent notifications, keyed by their time. Used to find the notification that a notification log entry belongs to.
using NotificationsByTime = std::multimap<Time, SentNotification>;

/// Returns whether all alerts are resolved. Returns std::nullopt if the list is empty or has no fingerprints, because
/// the states are then unknown.
std::optional<bool> areAlertsAllResolved(const std::vector<AlertRef>& alerts)
{
    if (alerts.empty() || alerts.front().fingerprint.empty())
        return std::nullopt;
    return std::ranges::none_of(alerts, &AlertRef::isFiring);
}

void addSentNotification(const HistoryEvent& sent, const FlushContext& context, NotificationsByTime& notifications)
{
    const bool isUnconfirmed = sent.kind == HistoryEventKind::Unconfirmed;
    const bool usesOwnAlerts = sent.source.traceEventId != 0 || context.flush == nullptr;
    SentNotification notification{.member = sent.member,
        .at = isUnconfirmed ? *sent.arrivedAt : sent.at,
        .arrivedAt = sent.arrivedAt,
        .flushedAt = context.flush == nullptr ? std::nullopt : std::optional(context.flush->at),
        .logCheckedAt = sent.startedAt,
        .peerWait = context.peerWait,
        .responseTime = sent.number <= 1 ? sent.duration : std::nullopt,
        .attempts = std::max(sent.number, 1),
        .isAwaitingResponse = sent.isAwaitingResponse(),
        .alerts = usesOwnAlerts ? sent.alerts : context.flush->alerts,
        .receiverNode = sent.peer,
        .source = sent.source,
        .flush = context.flush,
        .sent = &sent};
    std::ranges::sort(notification.alerts);
    notification.isAllResolved = sent.isAllResolved ? sent.isAllResolved : areAlertsAllResolved(notification.alerts);
    if (isUnconfirmed)
        notification.senderError = sent.text;
    else
        notification.reason = sent.text;
    const auto at = notification.at;
    notifications.emplace(at, std::move(notification));
}

/// Attaches the notification log entry in `event` to the matching notification that is nearest in time. If no
/// notification matches, the sender's log file is probably missing, so a notification is created from the entry. A
/// lab's event trace needs no such fallback. An entry that appears in several log files is recognized by its timestamp
/// and attached only once.
void attachNflogEntry(const HistoryEvent& event, NotificationsByTime& notifications)
{
    const auto& entry = *event.entry;
    const auto couldBeWriter = [&](const SentNotification& notification) {
        // own entries are not gossiped back
        return (event.kind != HistoryEventKind::EntryReceived || notification.member != event.member) &&
            (entry.writer.empty() || notification.member.empty() || entry.writer == notification.member);
    };
    SentNotification* nearest = nullptr;
    const auto end = notifications.upper_bound(entry.at + entryMatchTolerance);
    for (auto it = notifications.lower_bound(entry.at - entryMatchTolerance); it != end; ++it) {
        auto& notification = it->second;
        if (notification.entry && notification.entry->at == entry.at)
            return;
        const bool isNearer = nearest == nullptr ||
            std::chrono::abs(notification.at - entry.at) < std::chrono::abs(nearest->at - entry.at);
        if (!notification.entry && !notification.senderError && isNearer && couldBeWriter(notification))
            nearest = &notification;
    }
    if (nearest != nullptr)
        nearest->entry = entry;
    else if (event.source.traceEventId == 0) // a trace already has every notification
        notifications.emplace(
            entry.at, SentNotification{.member = entry.writer, .at = entry.at, .entry = entry, .source = event.source});
}

/// Estimates repeat_interval as half the lifetime of a notification log entry. The estimate is too low if the retention
/// (120 hours by default) capped the lifetime. Returns std::nullopt if no entry has an expiry time.
std::optional<Duration> inferRepeatInterval(const std::vector<SentNotification>& notifications)
{
    for (const auto& notification : notifications)
        if (notification.entry && !isZero(notification.entry->expires) &&
            notification.entry->expires > notification.entry->at)
            return (notification.entry->expires - notification.entry->at) / 2;
    return std::nullopt;
}

std::vector<SentNotification> collectNotifications(const GroupHistory& history)
{
    NotificationsByTime notifications;
    std::map<std::string, FlushContext> contexts; // by member
    for (const auto* event : history.events) {
        if (event->kind == HistoryEventKind::Flushed)
            contexts[event->member] = {.flush = event, .peerWait = {}};
        else if (event->kind == HistoryEventKind::PeerWaitStarted)
            contexts[event->member].peerWait = event->duration;
        else if (event->kind == HistoryEventKind::Sent || event->kind == HistoryEventKind::Unconfirmed)
            addSentNotification(*event, contexts[event->member], notifications);
    }
    for (const auto* event : history.events)
        if (event->entry && !isZero(event->entry->at))
            attachNflogEntry(*event, notifications);
    std::vector<SentNotification> out;
    out.reserve(notifications.size());
    for (auto& [at, notification] : notifications)
        out.push_back(std::move(notification));
    std::ranges::stable_sort(out, {}, &SentNotification::deliveryTime);
    return out;
}

} // namespace

std::vector<GroupHistory> buildGroupHistories(const ClusterHistory& clusterHistory)
{
    auto out = groupEventsByTarget(clusterHistory);
    for (auto& history : out) {
        history.notifications = collectNotifications(history);
        history.repeatInterval = inferRepeatInterval(history.notifications);
    }
    return out;
}

bool shareAnAlert(const SentNotification& first, const SentNotification& second)
{
    return std::ranges::any_of(first.alerts, [&](const AlertRef& alert) {
        return !alert.fingerprint.empty() && std::ranges::binary_search(second.alerts, alert);
    });
}

std::vector<NotificationRef> mergeNotifications(const std::vector<const GroupHistory*>& histories)
{
    std::vector<NotificationRef> out;
    for (const auto* history : histories)
        for (const auto& notification : history->notifications)
            out.push_back({.history = history, .notification = &notification});
    std::ranges::stable_sort(out, {}, [](const NotificationRef& ref) { return ref.notification->deliveryTime(); });
    return out;
}

std::vector<std::string> differingLabels(const tracking::ParsedGroupKey& first, const tracking::ParsedGroupKey& second)
{
    std::vector<std::string> out;
    for (const auto& [name, value] : first.values)
        if (const auto found = second.values.find(name); found == second.values.end() || found->second != value)
            out.push_back(name);
    for (const auto& [name, value] : second.values)
        if (!first.values.contains(name))
            out.push_back(name);
    return out;
}

bool isReplicaLabel(const std::string& label)
{
    return label.contains("replica") || label.contains("prometheus") || label == "monitor";
}

} // namespace halab::explain
