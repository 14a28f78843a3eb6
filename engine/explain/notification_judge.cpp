#include "explain/notification_judge.h"

#include "host/vocabulary.h"
#include "model/heartbeat.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <functional>
#include <initializer_list>
#include <string_view>

namespace halab::explain {

namespace notification_judge_detail {

std::size_t hashOf(const Event& event, std::initializer_list<const char*> fields)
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

} // namespace notification_judge_detail

std::optional<JudgedNotification> NotificationJudge::take(const Event& event)
{
    const auto& what = event.kind;
    if (what == kind::notificationReceived)
        return arrive(event);
    if (what == kind::notificationSent)
        return noteReason(event);
    if (what == kind::notificationFailed)
        return JudgedNotification{.kind = NotificationKind::Failed,
            .event = event.id,
            .at = event.at,
            .receiver = event.fieldText("to"),
            .sender = event.node,
            .saysResolved = event.fieldText("status") == "resolved"};
    if (what == kind::groupFlush || what == kind::nflogLogged || what == kind::nflogMerged)
        noteGroup(event);
    else if (what == kind::alertPending || what == kind::alertFiring || what == kind::alertResolved ||
        what == kind::alertDropped)
        noteAlert(event);
    else if (what == kind::nodeStopped || what == kind::nodeKilled)
        for (auto& [fingerprint, alert] : m_alerts)
            alert.activeOn.erase(event.node);
    return std::nullopt;
}

const JudgedNotification* NotificationJudge::last(const std::string& receiver) const
{
    const auto found = m_entries.find(receiver);
    return found == m_entries.end() ? nullptr : &found->second.back().judged;
}

std::optional<JudgedNotification> NotificationJudge::arrive(const Event& event)
{
    using namespace notification_judge_detail;
    if (m_entries.size() >= receiversMax && !m_entries.contains(event.node))
        return std::nullopt;
    auto& entries = m_entries[event.node];
    Entry entry{.judged = {.event = event.id,
                    .at = event.at,
                    .receiver = event.node,
                    .sender = event.fieldText("from"),
                    .number = entries.empty() ? 1 : entries.back().judged.number + 1,
                    .saysResolved = event.fieldText("status") == "resolved"},
        .group = hashOf(event, {"group"}),
        .alerts = hashOf(event, {"alertname", "instances", "labels"}),
        .content = hashOf(event, {"alertname", "instances", "labels", "status", "firing", "resolved", "service"})};
    entry.flushed = groupOf(entry.judged.sender, entry.group).flushed;
    const auto name = event.fieldText("alertname");
    entry.facts = {.saysResolved = entry.judged.saysResolved,
        .isAlertStillActive = entry.judged.saysResolved && isStillActive(event),
        .isHeartbeat = model::isHeartbeatName(name)};
    if (!name.empty()) // some services' payloads do not name the alert
        compare(entry, entries);
    entry.judged.kind = classify(entry.facts);
    if (const auto told = event.fieldText("reason_told"); !told.empty())
        weighReason(entry, told == "repeat interval elapsed");
    entries.push_back(std::move(entry));
    if (entries.size() > arrivalsKept)
        entries.pop_front();
    return entries.back().judged;
}

/// Compares with the last notification of the same group or the same alerts, since alerts can take two routes.
void NotificationJudge::compare(Entry& entry, const Entries& earlier) const
{
    auto& judged = entry.judged;
    const auto isOfMatter = [&](const Entry& other) {
        return other.group == entry.group || other.alerts == entry.alerts;
    };
    const auto before = std::find_if(earlier.rbegin(), earlier.rend(), isOfMatter);
    if (before == earlier.rend())
        return;
    if (before->judged.saysResolved != judged.saysResolved && !isZero(entry.flushed) &&
        entry.flushed < before->flushed) {
        entry.facts.isOvertaken = true;
        judged.original = before->judged.at;
    }
    if (before->content != entry.content || before->hasEnded)
        return;
    judged.original = before->judged.at;
    const auto own = std::find_if(before, earlier.rend(),
        [&](const Entry& other) { return isOfMatter(other) && other.judged.sender == judged.sender; });
    entry.facts.senderKnewPrevious = groupOf(judged.sender, entry.group).heard >= before->judged.at;
    entry.facts.sincePrevious = judged.at - before->judged.at;
    if (own != earlier.rend())
        entry.facts.sinceSameSender = judged.at - own->judged.at;
}

std::optional<JudgedNotification> NotificationJudge::noteReason(const Event& event)
{
    const auto known = m_entries.find(event.fieldText("to"));
    if (known == m_entries.end() || event.reason.empty())
        return std::nullopt;
    const auto group = notification_judge_detail::hashOf(event, {"group"});
    auto& entries = known->second;
    const auto sent = std::find_if(entries.rbegin(), entries.rend(),
        [&](const Entry& entry) { return entry.group == group && entry.judged.sender == event.node; });
    if (sent == entries.rend() || sent->hasReason)
        return std::nullopt;
    weighReason(*sent, event.reason == reason::repeatInterval);
    return sent->judged;
}

void NotificationJudge::weighReason(Entry& entry, bool isReminder)
{
    auto& judged = entry.judged;
    entry.hasReason = true;
    entry.facts.senderSaysReminder = isReminder;
    entry.facts.repeatsPrevious = !isZero(judged.original); // Until now it might have been a reminder.
    judged.kind = classify(entry.facts);
}

void NotificationJudge::noteGroup(const Event& event)
{
    const std::pair key{event.node, notification_judge_detail::hashOf(event, {"group"})};
    if (m_groups.size() >= groupsMax && !m_groups.contains(key))
        m_groups.clear();
    if (event.kind == kind::groupFlush) {
        m_groups[key].flushed = event.at;
        return;
    }
    if (event.kind == kind::nflogMerged)
        m_groups[key].heard = event.at;
    if (event.fieldInteger("firing", 1) > 0)
        return;
    // Without send_resolved, the next outage brings the same notification again. That is no duplicate.
    for (auto& [receiver, entries] : m_entries) {
        const auto newest = std::find_if(
            entries.rbegin(), entries.rend(), [&](const Entry& entry) { return entry.group == key.second; });
        if (newest != entries.rend())
            newest->hasEnded = !newest->judged.saysResolved;
    }
}

NotificationJudge::Group NotificationJudge::groupOf(const std::string& sender, std::size_t group) const
{
    const auto found = m_groups.find({sender, group});
    return found == m_groups.end() ? Group{} : found->second;
}

void NotificationJudge::noteAlert(const Event& event)
{
    const auto fingerprint = event.fieldText("fingerprint");
    if (m_alerts.size() >= alertsMax && !m_alerts.contains(fingerprint))
        m_alerts.clear();
    auto& alert = m_alerts[fingerprint];
    alert.name = event.fieldText("alertname");
    alert.instance = event.fieldText("instance");
    if (event.kind == kind::alertPending || event.kind == kind::alertFiring)
        alert.activeOn.insert(event.node);
    else
        alert.activeOn.erase(event.node);
    if (event.kind == kind::alertFiring || event.kind == kind::alertResolved)
        alert.isUnresolved = event.kind == kind::alertFiring;
}

/// A notification identifies alerts only by name and instance, so every matching alert must still be active.
bool NotificationJudge::isStillActive(const Event& notification) const
{
    using notification_judge_detail::isListed;
    const auto names = notification.fieldText("alertname"), instances = notification.fieldText("instances");
    bool isAny = false;
    for (const auto& [fingerprint, alert] : m_alerts) {
        if (!isListed(names, alert.name) || !isListed(instances, alert.instance))
            continue;
        if (!alert.isUnresolved || alert.activeOn.empty())
            return false;
        isAny = true;
    }
    return isAny;
}

} // namespace halab::explain
