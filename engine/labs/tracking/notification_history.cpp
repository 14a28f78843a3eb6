#include "tracking/notification_history.h"

#include "host/vocabulary.h"
#include "prometheus/rules/heartbeat.h"
#include "tracking/alert_title.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <functional>
#include <ranges>

namespace halab::tracking {

namespace {

template <class... EventFields> std::size_t hashEventFields(const Event& event, const EventFields&... fields)
{
    return std::hash<std::string>{}(((fields.text(event) + '\n') + ...));
}

/// Returns true if `item` is in a list of the form "a, b, c".
bool isListed(const std::string& list, const std::string& item)
{
    return (", " + list + ", ").contains(", " + item + ", ");
}

} // namespace

const ClassifiedNotification* NotificationHistory::add(const Event& event, const AlertHistory& alerts)
{
    const auto& eventKind = event.kind;
    if (eventKind == kind::notificationReceived)
        return onNotificationReceived(event, alerts);
    if (eventKind == kind::notificationSent)
        return onNotificationSent(event);
    if (eventKind == kind::notificationFailed)
        return onNotificationFailed(event);
    if (eventKind == kind::groupFlush || eventKind == kind::nflogLogged || eventKind == kind::nflogMerged)
        onGroupEvent(event);
    else if (eventKind == kind::alertPending || eventKind == kind::alertFiring || eventKind == kind::alertResolved ||
        eventKind == kind::alertDropped)
        onAlertEvent(event, alerts);
    else if (eventKind == kind::targetDown || eventKind == kind::targetUp)
        onTargetEvent(event);
    else if (eventKind == kind::nodeStopped || eventKind == kind::nodeKilled)
        onServerStopped(event.node, alerts);
    else if (eventKind == kind::nodeStarted)
        onHostRecovered(event.node);
    return nullptr;
}

const NotificationHistory::Entries& NotificationHistory::entriesOf(const std::string& receiver) const
{
    static const Entries empty;
    const auto found = m_entries.find(receiver);
    return found == m_entries.end() ? empty : found->second;
}

const ClassifiedNotification* NotificationHistory::last(const std::string& receiver) const
{
    for (const auto& entry : std::views::reverse(entriesOf(receiver)))
        if (entry.notification.kind != NotificationKind::Failed)
            return &entry.notification;
    return nullptr;
}

NotificationTotals NotificationHistory::totalsOf(const std::string& node) const
{
    const auto found = m_totals.find(node);
    return found == m_totals.end() ? NotificationTotals{} : found->second;
}

int NotificationHistory::countFiring(const std::string& group, Time since, Time until) const
{
    const auto isCounted = [&](const ClassifiedNotification& one) {
        return one.kind != NotificationKind::Failed && !one.saysResolved && one.group == group && one.at >= since &&
            one.at <= until;
    };
    int most = 0;
    for (const auto& [receiver, entries] : m_entries)
        most = std::max(most, int(std::ranges::count_if(entries, isCounted, &Entry::notification)));
    return most;
}

bool NotificationHistory::canTrack(const std::string& receiver) const
{
    return m_entries.size() < receiversMax || m_entries.contains(receiver);
}

NotificationHistory::Entry NotificationHistory::makeEntry(
    const Event& event, const std::string& sender, const std::string& receiver) const
{
    return {.notification = {.event = event.id,
                .at = event.at,
                .receiver = receiver,
                .sender = sender,
                .group = field::group(event),
                .title = alertTitle(event),
                .receivedCount = totalsOf(receiver).received,
                .saysResolved = field::isResolved(event)}};
}

const ClassifiedNotification* NotificationHistory::store(Entry entry)
{
    auto& entries = m_entries[entry.notification.receiver];
    if (entries.size() >= notificationsMax)
        entries.pop_front();
    return &entries.emplace_back(std::move(entry)).notification;
}

const ClassifiedNotification* NotificationHistory::onNotificationFailed(const Event& event)
{
    auto entry = makeEntry(event, event.node, field::to(event));
    entry.notification.kind = NotificationKind::Failed;
    return canTrack(entry.notification.receiver) ? store(std::move(entry)) : nullptr;
}

const ClassifiedNotification* NotificationHistory::onNotificationReceived(
    const Event& event, const AlertHistory& alerts)
{
    auto& totals = m_totals[event.node];
    ++totals.received;
    totals.receivedFiring += int(field::isFiring(event));
    if (!canTrack(event.node))
        return nullptr;
    auto entry = makeEntry(event, field::from(event), event.node);
    entry.groupHash = hashEventFields(event, field::group);
    entry.alertsHash = hashEventFields(event, field::alertName, field::instances, field::labels);
    entry.contentHash = hashEventFields(event, field::alertName, field::instances, field::labels, field::status,
        field::firing, field::resolved, field::service);
    entry.flushedAt = groupOf(entry.notification.sender, entry.groupHash).flushedAt;
    const auto name = field::alertName(event);
    entry.facts = {.saysResolved = entry.notification.saysResolved,
        .isAlertStillActive = entry.notification.saysResolved && isStillActive(event, alerts),
        .isHeartbeat = prometheus::hasHeartbeatName(name)};
    if (!name.empty()) // some services' payloads do not name the alert
        compareWithPrevious(entry, entriesOf(event.node));
    entry.notification.kind = classify(entry.facts);
    if (const auto reportedReason = field::reportedReason(event); !reportedReason.empty())
        applySenderReason(entry, reportedReason == "repeat interval elapsed");
    return store(std::move(entry));
}

/// Classifies the notification in `entry` by comparing it with the latest related notification in `earlier`.
/// Notifications are related if they have the same alert group or the same alerts. Comparing groups alone is not
/// enough, because an alert can match two routes.
void NotificationHistory::compareWithPrevious(Entry& entry, const Entries& earlier) const
{
    auto& notification = entry.notification;
    const auto isRelated = [&](const Entry& other) {
        return other.groupHash == entry.groupHash || other.alertsHash == entry.alertsHash;
    };
    const auto previous = std::ranges::find_if(std::views::reverse(earlier), isRelated);
    if (previous == earlier.rend())
        return;
    if (previous->notification.saysResolved != notification.saysResolved && !isZero(entry.flushedAt) &&
        entry.flushedAt < previous->flushedAt) {
        entry.facts.isOvertaken = true;
        notification.originalAt = previous->notification.at;
    }
    if (previous->contentHash != entry.contentHash || previous->hasEnded)
        return;
    notification.originalAt = previous->notification.at;
    const auto fromSameSender = std::find_if(previous, earlier.rend(),
        [&](const Entry& other) { return isRelated(other) && other.notification.sender == notification.sender; });
    entry.facts.senderKnewPrevious =
        groupOf(notification.sender, entry.groupHash).peerEntryReceivedAt >= previous->notification.at;
    entry.facts.sincePrevious = notification.at - previous->notification.at;
    if (fromSameSender != earlier.rend())
        entry.facts.sinceSameSender = notification.at - fromSameSender->notification.at;
}

const ClassifiedNotification* NotificationHistory::onNotificationSent(const Event& event)
{
    ++m_totals[event.node].sent;
    const auto known = m_entries.find(field::to(event));
    if (known == m_entries.end() || event.reason.empty())
        return nullptr;
    const auto group = hashEventFields(event, field::group);
    auto& entries = known->second;
    const auto sent = std::ranges::find_if(std::views::reverse(entries),
        [&](const Entry& entry) { return entry.groupHash == group && entry.notification.sender == event.node; });
    if (sent == entries.rend() || sent->hasReason)
        return nullptr;
    applySenderReason(*sent, event.reason == reason::repeatInterval);
    return &sent->notification;
}

void NotificationHistory::applySenderReason(Entry& entry, bool isReminder)
{
    auto& notification = entry.notification;
    entry.hasReason = true;
    entry.facts.senderSaysReminder = isReminder;
    // A repeat is flagged only now, because without the sender's reason it could have been a reminder.
    entry.facts.repeatsPrevious = !isZero(notification.originalAt);
    notification.kind = classify(entry.facts);
}

void NotificationHistory::onGroupEvent(const Event& event)
{
    const std::pair key{event.node, hashEventFields(event, field::group)};
    if (m_groups.size() >= groupsMax && !m_groups.contains(key))
        m_groups.clear();
    if (event.kind == kind::groupFlush) {
        m_groups[key].flushedAt = event.at;
        return;
    }
    if (event.kind == kind::nflogMerged)
        m_groups[key].peerEntryReceivedAt = event.at;
    if (field::firing.valueOr(event, 1) > 0)
        return;
    // Without send_resolved, the next outage brings the same notification again. That is no duplicate.
    for (auto& [receiver, entries] : m_entries) {
        const auto newest = std::ranges::find_if(
            std::views::reverse(entries), [&](const Entry& entry) { return entry.groupHash == key.second; });
        if (newest != entries.rend())
            newest->hasEnded = !newest->notification.saysResolved;
    }
}

NotificationHistory::Group NotificationHistory::groupOf(const std::string& sender, std::size_t group) const
{
    const auto found = m_groups.find({sender, group});
    return found == m_groups.end() ? Group{} : found->second;
}

void NotificationHistory::onTargetEvent(const Event& event)
{
    const auto instance = field::instance(event);
    if (m_failingScrapers.size() >= targetsMax && !m_failingScrapers.contains(instance))
        m_failingScrapers.clear();
    if (event.kind == kind::targetDown)
        m_failingScrapers[instance].insert(event.node);
    else
        m_failingScrapers[instance].erase(event.node);
    if (event.kind == kind::targetUp)
        onHostRecovered(instance.substr(0, instance.rfind(':')));
}

/// The alerts about `host` that a stopped server has left behind may really be over now.
void NotificationHistory::onHostRecovered(const std::string& host)
{
    for (auto& [fingerprint, alert] : m_alerts)
        if (alert.instance.starts_with(host + ':'))
            alert.hasLostServer = false;
}

void NotificationHistory::onServerStopped(const std::string& server, const AlertHistory& alerts)
{
    for (auto& [fingerprint, alert] : m_alerts)
        if (alerts.isActiveOn(server, fingerprint))
            alert.hasLostServer = true;
    for (auto& [instance, servers] : m_failingScrapers)
        servers.erase(server);
}

void NotificationHistory::onAlertEvent(const Event& event, const AlertHistory& alerts)
{
    const auto fingerprint = field::fingerprint(event);
    if (m_alerts.size() >= alertsMax && !m_alerts.contains(fingerprint))
        m_alerts.clear();
    auto& alert = m_alerts[fingerprint];
    alert.name = field::alertName(event);
    alert.instance = field::instance(event);
    alert.hasLostServer = false;
    // A server that has lost the target resolves its alerts because their series are stale. A peer that still scrapes
    // the target knows better.
    const auto target = m_failingScrapers.find(alert.instance);
    const auto hasLostTarget = [&](const std::string& server) {
        return target != m_failingScrapers.end() && target->second.contains(server);
    };
    const bool isOverruled =
        hasLostTarget(event.node) && !std::ranges::all_of(alerts.findServersWith(fingerprint), hasLostTarget);
    if (event.kind == kind::alertFiring || (event.kind == kind::alertResolved && !isOverruled))
        alert.isUnresolved = event.kind == kind::alertFiring;
}

/// Returns true if at least one known alert matches the notification, and all matching alerts are still active. Several
/// alerts may match, because a notification identifies alerts only by name and instance.
bool NotificationHistory::isStillActive(const Event& notification, const AlertHistory& alerts) const
{
    const auto names = field::alertName(notification), instances = field::instances(notification);
    bool hasMatch = false;
    for (const auto& [fingerprint, alert] : m_alerts) {
        if (!isListed(names, alert.name) || !isListed(instances, alert.instance))
            continue;
        if (!alert.isUnresolved || (alerts.findServersWith(fingerprint).empty() && !alert.hasLostServer))
            return false;
        hasMatch = true;
    }
    return hasMatch;
}

} // namespace halab::tracking
