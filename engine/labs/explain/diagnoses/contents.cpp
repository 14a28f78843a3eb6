#include "explain/diagnoses/contents.h"

#include <algorithm>
#include <iterator>

namespace halab::explain {

namespace {

std::vector<std::string> sortedHashKeys(const std::vector<double>& hashes)
{
    std::vector<std::string> out;
    out.reserve(hashes.size());
    for (const double hash : hashes)
        out.push_back(std::to_string(hash));
    std::ranges::sort(out);
    return out;
}

/// Returns the sorted fingerprints of the notification's firing and resolved alerts. The result is empty for releases
/// that log no fingerprints.
NotificationContent contentFromFingerprints(const SentNotification& notification)
{
    NotificationContent out;
    for (const auto& alert : notification.alerts)
        if (!alert.fingerprint.empty())
            (alert.isFiring ? out.firing : out.resolved).push_back(alert.fingerprint);
    std::ranges::sort(out.firing);
    std::ranges::sort(out.resolved);
    return out;
}

} // namespace

std::pair<NotificationContent, NotificationContent> contentsOf(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    const auto& current = repeat.current;
    if (previous.entry && current.entry && (!previous.entry->firing.empty() || !previous.entry->resolved.empty()))
        return {{sortedHashKeys(previous.entry->firing), sortedHashKeys(previous.entry->resolved)},
            {sortedHashKeys(current.entry->firing), sortedHashKeys(current.entry->resolved)}};
    return {contentFromFingerprints(previous), contentFromFingerprints(current)};
}

/// Returns the alerts that were resolved in the previous notification and are firing in the current notification. Omits
/// alerts without a fingerprint.
/// Sometimes only the previous notification's log entry is known. If that entry lists only resolved alerts, all
/// currently firing alerts count as firing again.
std::vector<AlertRef> alertsFiringAgain(const RepeatedNotification& repeat)
{
    const auto& previous = repeat.previous;
    const auto& entry = previous.entry;
    const bool wasAllResolved = previous.alerts.empty() && entry && entry->firing.empty() && !entry->resolved.empty();
    std::vector<AlertRef> out;
    std::ranges::copy_if(repeat.current.alerts, std::back_inserter(out), [&](const AlertRef& alert) {
        const AlertRef resolved{.name = alert.name, .fingerprint = alert.fingerprint, .isFiring = false};
        return alert.isFiring && !alert.fingerprint.empty() &&
            (wasAllResolved || std::ranges::binary_search(previous.alerts, resolved));
    });
    return out;
}

} // namespace halab::explain
