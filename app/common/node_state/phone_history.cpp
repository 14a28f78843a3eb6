#include "common/node_state/phone_history.h"

#include "host/vocabulary.h"

#include <algorithm>
#include <iterator>
#include <vector>

namespace halab::app {

void PhoneHistory::add(const Event& event)
{
    const auto classified = m_classifier.onEvent(event);
    const bool isFull = m_entries.size() >= explain::NotificationClassifier::receiversMax;
    if (!classified || (isFull && !m_entries.contains(classified->receiver)))
        return;
    auto& entries = m_entries[classified->receiver];
    if (event.kind == kind::notificationSent) { // refines the classification of an earlier notification
        const auto found = std::ranges::lower_bound(entries, classified->number, {}, &Entry::receivedCount);
        if (found != entries.end() && found->notification.at == classified->at)
            found->notification.kind = classified->kind;
        return;
    }
    entries.push_back({.notification = {.kind = classified->kind,
                           .isResolved = classified->saysResolved,
                           .title = alertTitle(event),
                           .sender = classified->sender,
                           .at = classified->at,
                           .group = event.fieldText("group")},
        .receivedCount = std::max(classified->number, entries.empty() ? 0 : entries.back().receivedCount)});
    if (entries.size() > notificationsMax)
        entries.pop_front();
}

Time PhoneHistory::silentSince(const Entries& entries, const Entries::const_iterator& end, Time moment)
{
    constexpr std::size_t sampleCountMax = 6, sampleCountMin = 3;
    std::vector<Time> heartbeats; // newest first
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend() && heartbeats.size() < sampleCountMax;
         ++entry)
        if (const auto& notification = entry->notification; !notification.isResolved &&
            notification.kind != PhoneNotification::Kind::Failed && !explain::isUnwanted(notification.kind))
            heartbeats.push_back(entry->notification.at);
    if (heartbeats.size() < sampleCountMin)
        return zeroTime;
    std::vector<Duration> intervals;
    for (std::size_t i = 1; i < heartbeats.size(); ++i)
        intervals.push_back(heartbeats[i - 1] - heartbeats[i]);
    std::ranges::sort(intervals);
    return moment - heartbeats.front() > 2 * intervals[intervals.size() / 2] ? heartbeats.front() : zeroTime;
}

PhoneState PhoneHistory::at(const std::string& receiver, Time moment, bool expectsHeartbeat, Time countFrom) const
{
    using Kind = PhoneNotification::Kind;
    const auto found = m_entries.find(receiver);
    if (found == m_entries.end())
        return {};
    const auto& entries = found->second;
    const auto end =
        std::ranges::upper_bound(entries, moment, {}, [](const Entry& entry) { return entry.notification.at; });
    PhoneState out{.receivedCount = end == entries.begin() ? 0 : std::prev(end)->receivedCount};
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend() && entry->notification.at > countFrom;
         ++entry)
        if (entry->notification.kind != Kind::Failed)
            ++(entry->notification.isResolved ? out.resolvedCount : out.firingCount);
    std::size_t failuresFrom = 0; // index from which the list holds only consecutive failures
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend(); ++entry) {
        const auto& notification = entry->notification;
        const auto same = std::find_if(out.recentNotifications.begin() + std::ptrdiff_t(failuresFrom),
            out.recentNotifications.end(), [&](const PhoneNotification& other) {
                return other.sender == notification.sender && other.title == notification.title;
            });
        if (notification.kind == Kind::Failed && same != out.recentNotifications.end()) {
            ++same->attempts;
            continue;
        }
        if (out.recentNotifications.size() == notificationsShownMax)
            break;
        out.recentNotifications.push_back(notification);
        out.recentNotifications.back().isFromEarlierStep = notification.at <= countFrom;
        if (notification.kind != Kind::Failed) {
            failuresFrom = out.recentNotifications.size();
            out.isRinging =
                out.isRinging || (notification.at > countFrom && moment - notification.at < recentHighlightDuration);
        }
    }
    if (expectsHeartbeat)
        out.silentSince = silentSince(entries, end, moment);
    return out;
}

} // namespace halab::app
