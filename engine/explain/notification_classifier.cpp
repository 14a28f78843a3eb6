#include "explain/notification_classifier.h"

#include "explain/reload_survivors.h"
#include "host/vocabulary.h"
#include "prometheus/rules/heartbeat.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <functional>
#include <initializer_list>
#include <string_view>

namespace halab::explain {

namespace {

std::size_t hashEventFields(const Event& event, std::initializer_list<const char*> fields)
{
    std::string text;
    for (const auto* field : fields)
        text += event.fieldText(field) + '\n';
    return std::hash<std::string>{}(text);
}

/// Returns true if `item` is in a list of the form "a, b, c".
bool isListed(const std::string& list, const std::string& item)
{
    return (", " + list + ", ").find(", " + item + ", ") != std::string::npos;
}

} // namespace

std::optional<ClassifiedNotification> NotificationClassifier::onEvent(const Event& event)
{
    const auto& eventKind = event.kind;
    if (eventKind == kind::notificationReceived)
        return onNotificationReceived(event);
    if (eventKind == kind::notificationSent)
        return onNotificationSent(event);
    if (eventKind == kind::notificationFailed)
        return ClassifiedNotification{.kind = NotificationKind::Failed,
            .event = event.id,
            .at = event.at,
            .receiver = event.fieldText("to"),
            .sender = event.node,
            .saysResolved = event.fieldText("status") == "resolved"};
    if (eventKind == kind::groupFlush || eventKind == kind::nflogLogged || eventKind == kind::nflogMerged)
        onGroupEvent(event);
    else if (eventKind == kind::alertPending || eventKind == kind::alertFiring || eventKind == kind::alertResolved ||
        eventKind == kind::alertDropped)
        onAlertEvent(event);
    else if (eventKind == kind::targetDown || eventKind == kind::targetUp)
        onTargetEvent(event);
    else if (eventKind == kind::nodeStopped || eventKind == kind::nodeKilled)
        onServerStopped(event.node);
    else if (eventKind == kind::nodeStarted)
        onHostRecovered(event.node);
    if (listsReloadSurvivors(event))
        for (auto& [fingerprint, alert] : m_alerts)
            if (!survivesReload(event, fingerprint))
                alert.activeOn.erase(event.node);
    return std::nullopt;
}

const ClassifiedNotification* NotificationClassifier::last(const std::string& receiver) const
{
    const auto found = m_entries.find(receiver);
    return found == m_entries.end() ? nullptr : &found->second.back().notification;
}

std::optional<ClassifiedNotification> NotificationClassifier::onNotificationReceived(const Event& event)
{
    if (m_entries.size() >= receiversMax && !m_entries.contains(event.node))
        return std::nullopt;
    auto& entries = m_entries[event.node];
    Entry entry{.notification = {.event = event.id,
                    .at = event.at,
                    .receiver = event.node,
                    .sender = event.fieldText("from"),
                    .number = entries.empty() ? 1 : entries.back().notification.number + 1,
                    .saysResolved = event.fieldText("status") == "resolved"},
        .groupHash = hashEventFields(event, {"group"}),
        .alertsHash = hashEventFields(event, {"alertname", "instances", "labels"}),
        .contentHash =
            hashEventFields(event, {"alertname", "instances", "labels", "status", "firing", "resolved", "service"})};
    entry.flushedAt = groupOf(entry.notification.sender, entry.groupHash).flushedAt;
    const auto name = event.fieldText("alertname");
    entry.facts = {.saysResolved = entry.notification.saysResolved,
        .isAlertStillActive = entry.notification.saysResolved && isStillActive(event),
        .isHeartbeat = prometheus::hasHeartbeatName(name)};
    if (!name.empty()) // some services' payloads do not name the alert
        compareWithPrevious(entry, entries);
    entry.notification.kind = classify(entry.facts);
    if (const auto reportedReason = event.fieldText("reason_told"); !reportedReason.empty())
        applySenderReason(entry, reportedReason == "repeat interval elapsed");
    entries.push_back(std::move(entry));
    if (entries.size() > retainedArrivalsMax)
        entries.pop_front();
    return entries.back().notification;
}

/// Classifies the notification in `entry` by comparing it with the latest related notification in `earlier`.
/// Notifications are related if they have the same alert group or the same alerts. Comparing groups alone is not
/// enough, because an alert can match two routes.
void NotificationClassifier::compareWithPrevious(Entry& entry, const Entries& earlier) const
{
    auto& notification = entry.notification;
    const auto isRelated = [&](const Entry& other) {
        return other.groupHash == entry.groupHash || other.alertsHash == entry.alertsHash;
    };
    const auto previous = std::find_if(earlier.rbegin(), earlier.rend(), isRelated);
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

std::optional<ClassifiedNotification> NotificationClassifier::onNotificationSent(const Event& event)
{
    const auto known = m_entries.find(event.fieldText("to"));
    if (known == m_entries.end() || event.reason.empty())
        return std::nullopt;
    const auto group = hashEventFields(event, {"group"});
    auto& entries = known->second;
    const auto sent = std::find_if(entries.rbegin(), entries.rend(),
        [&](const Entry& entry) { return entry.groupHash == group && entry.notification.sender == event.node; });
    if (sent == entries.rend() || sent->hasReason)
        return std::nullopt;
    applySenderReason(*sent, event.reason == reason::repeatInterval);
    return sent->notification;
}

void NotificationClassifier::applySenderReason(Entry& entry, bool isReminder)
{
    auto& notification = entry.notification;
    entry.hasReason = true;
    entry.facts.senderSaysReminder = isReminder;
    // A repeat is flagged only now, because without the sender's reason it could have been a reminder.
    entry.facts.repeatsPrevious = !isZero(notification.originalAt);
    notification.kind = classify(entry.facts);
}

void NotificationClassifier::onGroupEvent(const Event& event)
{
    const std::pair key{event.node, hashEventFields(event, {"group"})};
    if (m_groups.size() >= groupsMax && !m_groups.contains(key))
        m_groups.clear();
    if (event.kind == kind::groupFlush) {
        m_groups[key].flushedAt = event.at;
        return;
    }
    if (event.kind == kind::nflogMerged)
        m_groups[key].peerEntryReceivedAt = event.at;
    if (event.fieldInteger("firing", 1) > 0)
        return;
    // Without send_resolved, the next outage brings the same notification again. That is no duplicate.
    for (auto& [receiver, entries] : m_entries) {
        const auto newest = std::find_if(
            entries.rbegin(), entries.rend(), [&](const Entry& entry) { return entry.groupHash == key.second; });
        if (newest != entries.rend())
            newest->hasEnded = !newest->notification.saysResolved;
    }
}

NotificationClassifier::Group NotificationClassifier::groupOf(const std::string& sender, std::size_t group) const
{
    const auto found = m_groups.find({sender, group});
    return found == m_groups.end() ? Group{} : found->second;
}

void NotificationClassifier::onTargetEvent(const Event& event)
{
    const auto instance = event.fieldText("instance");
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
void NotificationClassifier::onHostRecovered(const std::string& host)
{
    for (auto& [fingerprint, alert] : m_alerts)
        if (alert.instance.starts_with(host + ':'))
            alert.hasLostServer = false;
}

void NotificationClassifier::onServerStopped(const std::string& server)
{
    for (auto& [fingerprint, alert] : m_alerts)
        if (alert.activeOn.erase(server) > 0)
            alert.hasLostServer = true;
    for (auto& [instance, servers] : m_failingScrapers)
        servers.erase(server);
}

void NotificationClassifier::onAlertEvent(const Event& event)
{
    const auto fingerprint = event.fieldText("fingerprint");
    if (m_alerts.size() >= alertsMax && !m_alerts.contains(fingerprint))
        m_alerts.clear();
    auto& alert = m_alerts[fingerprint];
    alert.name = event.fieldText("alertname");
    alert.instance = event.fieldText("instance");
    alert.hasLostServer = false;
    if (event.kind == kind::alertPending || event.kind == kind::alertFiring)
        alert.activeOn.insert(event.node);
    else
        alert.activeOn.erase(event.node);
    // A server that has lost the target resolves its alerts because their series are stale. A peer that still scrapes
    // the target knows better.
    const auto target = m_failingScrapers.find(alert.instance);
    const auto hasLostTarget = [&](const std::string& server) {
        return target != m_failingScrapers.end() && target->second.contains(server);
    };
    const bool isOverruled = hasLostTarget(event.node) && !std::ranges::all_of(alert.activeOn, hasLostTarget);
    if (event.kind == kind::alertFiring || (event.kind == kind::alertResolved && !isOverruled))
        alert.isUnresolved = event.kind == kind::alertFiring;
}

/// Returns true if at least one known alert matches the notification, and all matching alerts are still active. Several
/// alerts may match, because a notification identifies alerts only by name and instance.
bool NotificationClassifier::isStillActive(const Event& notification) const
{
    const auto names = notification.fieldText("alertname"), instances = notification.fieldText("instances");
    bool hasMatch = false;
    for (const auto& [fingerprint, alert] : m_alerts) {
        if (!isListed(names, alert.name) || !isListed(instances, alert.instance))
            continue;
        if (!alert.isUnresolved || (alert.activeOn.empty() && !alert.hasLostServer))
            return false;
        hasMatch = true;
    }
    return hasMatch;
}

} // namespace halab::explain
