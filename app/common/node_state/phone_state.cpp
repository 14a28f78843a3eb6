#include "common/node_state/phone_state.h"

#include <algorithm>
#include <iterator>
#include <vector>

namespace halab::app {

namespace {

using PhoneEntries = tracking::NotificationHistory::Entries;

constexpr std::size_t notificationsShownMax = 5;

/// Returns the time of the last heartbeat if the next heartbeat is overdue at `moment`. Returns zeroTime otherwise, or
/// if fewer than three heartbeats have arrived.
Time findMissedHeartbeat(const PhoneEntries& entries, const PhoneEntries::const_iterator& end, Time moment)
{
    constexpr std::size_t sampleCountMax = 6, sampleCountMin = 3;
    std::vector<Time> heartbeats; // newest first
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend() && heartbeats.size() < sampleCountMax;
         ++entry)
        if (const auto& notification = entry->notification; !notification.saysResolved &&
            notification.kind != PhoneNotification::Kind::Failed && !tracking::isUnwanted(notification.kind))
            heartbeats.push_back(entry->notification.at);
    if (heartbeats.size() < sampleCountMin)
        return zeroTime;
    std::vector<Duration> intervals;
    for (std::size_t i = 1; i < heartbeats.size(); ++i)
        intervals.push_back(heartbeats[i - 1] - heartbeats[i]);
    std::ranges::sort(intervals);
    return moment - heartbeats.front() > 2 * intervals[intervals.size() / 2] ? heartbeats.front() : zeroTime;
}

} // namespace

PhoneState makePhoneState(const tracking::NotificationHistory& history, const std::string& receiver, Time moment,
    bool expectsHeartbeat, Time countFrom)
{
    using Kind = PhoneNotification::Kind;
    const auto& entries = history.entriesOf(receiver);
    const auto end =
        std::ranges::upper_bound(entries, moment, {}, [](const auto& entry) { return entry.notification.at; });
    PhoneState out{.receivedCount = end == entries.begin() ? 0 : std::prev(end)->notification.receivedCount};
    for (auto entry = std::make_reverse_iterator(end); entry != entries.rend() && entry->notification.at > countFrom;
         ++entry)
        if (entry->notification.kind != Kind::Failed)
            ++(entry->notification.saysResolved ? out.resolvedCount : out.firingCount);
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
        out.recentNotifications.push_back({.kind = notification.kind,
            .isResolved = notification.saysResolved,
            .title = notification.title,
            .sender = notification.sender,
            .at = notification.at,
            .isFromEarlierStep = notification.at <= countFrom,
            .group = notification.group});
        if (notification.kind != Kind::Failed) {
            failuresFrom = out.recentNotifications.size();
            out.isRinging = out.isRinging ||
                (notification.at > countFrom && moment - notification.at < tracking::recentHighlightDuration);
        }
    }
    if (expectsHeartbeat)
        out.silentSince = findMissedHeartbeat(entries, end, moment);
    return out;
}

} // namespace halab::app
