#include "topology/phone_history.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <vector>

namespace halab::app {

namespace phone_history_detail {

std::size_t hashOf(const Event& event, std::initializer_list<const char*> fields)
{
    std::string text;
    for (const auto* field : fields)
        text += event.fieldText(field) + '\n';
    return std::hash<std::string>{}(text);
}

/// Of "a, b, c".
bool isListed(const std::string& list, const std::string& item)
{
    return (", " + list + ", ").find(", " + item + ", ") != std::string::npos;
}

} // namespace phone_history_detail

void PhoneHistory::add(const Event& event)
{
    const auto& what = event.kind;
    if (what == kind::notificationReceived)
        addArrival(event);
    else if (what == kind::notificationFailed)
        addFailure(event);
    else if (what == kind::notificationSent)
        addReason(event);
    else if (what == kind::nflogLogged || what == kind::nflogMerged)
        addEnd(event);
    else if (what == kind::alertPending || what == kind::alertFiring || what == kind::alertResolved ||
        what == kind::alertDropped)
        addAlert(event);
    else if (what == kind::nodeStopped || what == kind::nodeKilled)
        for (auto& [fingerprint, alert] : m_alerts)
            alert.activeOn.erase(event.node);
}

void PhoneHistory::keep(const std::string& receiver, Entry entry)
{
    if (m_entries.size() >= receiversMax && !m_entries.contains(receiver))
        return;
    auto& entries = m_entries[receiver];
    entry.received += entries.empty() ? 0 : entries.back().received;
    entries.push_back(std::move(entry));
    if (entries.size() > callsMax)
        entries.pop_front();
}

void PhoneHistory::addArrival(const Event& event)
{
    using Kind = PhoneCall::Kind;
    using phone_history_detail::hashOf;
    const bool isResolved = event.fieldText("status") == "resolved";
    Entry entry{.call = {.kind = isResolved ? Kind::Resolved : Kind::Firing,
                    .saysResolved = isResolved,
                    .title = alertTitle(event),
                    .sender = event.fieldText("from"),
                    .at = event.at},
        .received = 1,
        .group = hashOf(event, {"group"}),
        .alerts = hashOf(event, {"alertname", "instances", "labels"}),
        .content = hashOf(event, {"alertname", "instances", "labels", "status", "firing", "resolved", "service"})};
    if (const auto known = m_entries.find(event.node); known != m_entries.end()) {
        const auto& entries = known->second;
        const auto before = std::find_if(entries.rbegin(), entries.rend(), [&](const Entry& other) {
            return other.call.kind != Kind::Failed && (other.group == entry.group || other.alerts == entry.alerts);
        });
        entry.repeats = before != entries.rend() && before->content == entry.content && !before->hasEnded &&
            !event.fieldText("alertname").empty();
    }
    if (isResolved && isStillActive(event))
        entry.call.kind = Kind::FalseResolved;
    if (const auto told = event.fieldText("reason_told"); !told.empty())
        judge(entry, told == "repeat interval elapsed");
    keep(event.node, std::move(entry));
}

void PhoneHistory::addFailure(const Event& event)
{
    keep(event.fieldText("to"),
        {.call = {.kind = PhoneCall::Kind::Failed,
             .saysResolved = event.fieldText("status") == "resolved",
             .title = alertTitle(event),
             .sender = event.node,
             .at = event.at}});
}

/// Before release 0.32 a notification does not say why it was sent. Its sender does, when it has the answer.
void PhoneHistory::addReason(const Event& event)
{
    const auto known = m_entries.find(event.fieldText("to"));
    if (known == m_entries.end() || event.reason.empty())
        return;
    const auto group = phone_history_detail::hashOf(event, {"group"});
    auto& entries = known->second;
    const auto sent = std::find_if(entries.rbegin(), entries.rend(),
        [&](const Entry& entry) { return entry.group == group && entry.call.sender == event.node; });
    if (sent != entries.rend() && !sent->hasReason)
        judge(*sent, event.reason == reason::repeatInterval);
}

void PhoneHistory::judge(Entry& entry, bool isReminder)
{
    entry.hasReason = true;
    if (entry.call.kind == PhoneCall::Kind::FalseResolved)
        return;
    if (isReminder)
        entry.call.kind = PhoneCall::Kind::Reminder;
    else if (entry.repeats)
        entry.call.kind = PhoneCall::Kind::Duplicate;
}

/// Without send_resolved, the next outage brings the same notification again. That is no duplicate.
void PhoneHistory::addEnd(const Event& event)
{
    if (event.fieldInteger("firing", 1) > 0)
        return;
    const auto group = phone_history_detail::hashOf(event, {"group"});
    for (auto& [receiver, entries] : m_entries) {
        const auto last =
            std::find_if(entries.rbegin(), entries.rend(), [&](const Entry& entry) { return entry.group == group; });
        if (last != entries.rend())
            last->hasEnded = !last->call.saysResolved;
    }
}

void PhoneHistory::addAlert(const Event& event)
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

/// A notification names alerts only by name and instance. So this has to hold for all that it may be about.
bool PhoneHistory::isStillActive(const Event& notification) const
{
    using phone_history_detail::isListed;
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

Time PhoneHistory::silentSince(const Entries& entries, const Entries::const_iterator& end, Time moment)
{
    constexpr std::size_t beatsSeen = 6, beatsLeast = 3;
    std::vector<Time> beats; // the newest first
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend() && beats.size() < beatsSeen; ++entry)
        if (entry->call.kind == PhoneCall::Kind::Firing || entry->call.kind == PhoneCall::Kind::Reminder)
            beats.push_back(entry->call.at);
    if (beats.size() < beatsLeast)
        return zeroTime;
    std::vector<Duration> intervals;
    for (std::size_t i = 1; i < beats.size(); ++i)
        intervals.push_back(beats[i - 1] - beats[i]);
    std::ranges::sort(intervals);
    return moment - beats.front() > 2 * intervals[intervals.size() / 2] ? beats.front() : zeroTime;
}

Phone PhoneHistory::at(const std::string& receiver, Time moment, bool expectsHeartbeat) const
{
    using Kind = PhoneCall::Kind;
    const auto known = m_entries.find(receiver);
    if (known == m_entries.end())
        return {};
    const auto& entries = known->second;
    const auto end = std::ranges::upper_bound(entries, moment, {}, [](const Entry& entry) { return entry.call.at; });
    Phone out{.received = end == entries.begin() ? 0 : std::prev(end)->received};
    std::size_t failuresFrom = 0; // of the calls: those from here on are failures without an arrival between them
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend(); ++entry) {
        const auto& call = entry->call;
        const auto same = std::find_if(out.calls.begin() + std::ptrdiff_t(failuresFrom), out.calls.end(),
            [&](const PhoneCall& other) { return other.sender == call.sender && other.title == call.title; });
        if (call.kind == Kind::Failed && same != out.calls.end()) {
            ++same->attempts;
            continue;
        }
        if (out.calls.size() == callsShown)
            break;
        out.calls.push_back(call);
        if (call.kind != Kind::Failed) {
            failuresFrom = out.calls.size();
            out.isRinging = out.isRinging || moment - call.at < newsLasts;
        }
    }
    if (expectsHeartbeat)
        out.silentSince = silentSince(entries, end, moment);
    return out;
}

} // namespace halab::app
