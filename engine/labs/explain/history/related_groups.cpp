#include "explain/history/related_groups.h"

#include "explain/logs/log_events.h"
#include "tracking/group_key.h"

#include <algorithm>
#include <chrono>
#include <set>

namespace halab::explain {

namespace {

/// The maximum time between two notifications of different alert groups for them to count as duplicates.
constexpr Duration duplicateWindow = std::chrono::minutes{5};
/// The search for duplicates across alert groups compares each notification with at most this many earlier
/// notifications.
constexpr std::size_t comparedNotificationsMax = 50;

/// Returns true if both notifications have an alert with the same `key`. Relies on their alerts being sorted.
template <class Key> bool shareAlertBy(const SentNotification& first, const SentNotification& second, Key key)
{
    return std::ranges::any_of(first.alerts,
        [&](const AlertRef& alert) { return std::ranges::binary_search(second.alerts, key(alert), {}, key); });
}

/// Returns true if the groups have different values for a label, so that no alert can be in both.
bool haveConflictingLabels(const tracking::ParsedGroupKey& first, const tracking::ParsedGroupKey& second)
{
    return std::ranges::any_of(first.values, [&](const auto& label) {
        const auto found = second.values.find(label.first);
        return found != second.values.end() && found->second != label.second;
    });
}

} // namespace

RelatedGroups::RelatedGroups(const std::vector<GroupHistory>& histories)
    : m_histories(histories)
{
    std::map<std::string, std::vector<const GroupHistory*>> receivers;
    for (const auto& history : histories) {
        m_parents.push_back(m_keys.size());
        m_keys.push_back(tracking::parseGroupKey(history.target.group));
        receivers[history.target.receiver].push_back(&history);
    }
    for (const auto& [receiver, receiverHistories] : receivers)
        linkDuplicates(mergeNotifications(receiverHistories));
}

/// Finds notifications that duplicate a notification of another alert group. Links each duplicate to its original, and
/// marks the two groups as related. An original and its duplicates form a "round", which has at most one notification
/// per group.
void RelatedGroups::linkDuplicates(const std::vector<NotificationRef>& arrivals)
{
    std::vector<std::size_t> rounds(arrivals.size()); // for each notification, the first index of its round
    std::set<std::pair<std::size_t, const GroupHistory*>> contributions;
    for (std::size_t i = 0; i < arrivals.size(); ++i) {
        const auto& current = arrivals[i];
        rounds[i] = i;
        std::set<const GroupHistory*> seen; // only each history's latest notification counts
        for (auto earlier = i; earlier-- > 0 && i - earlier <= comparedNotificationsMax && rounds[i] == i;) {
            const auto& previous = arrivals[earlier];
            if (previous.history == current.history ||
                current.notification->deliveryTime() - previous.notification->deliveryTime() > duplicateWindow)
                break;
            if (!seen.insert(previous.history).second)
                continue;
            if (!contributions.contains({rounds[earlier], current.history}) && isDuplicateOf(current, previous)) {
                rounds[i] = rounds[earlier];
                m_originals.emplace(current.notification, previous);
                const auto first = findRoot(indexOf(current.history)), second = findRoot(indexOf(previous.history));
                m_parents[std::max(first, second)] = std::min(first, second);
            } else if (current.notification == &current.history->notifications.front() &&
                shareRouteAndAlertName(current, previous)) {
                m_sameNameNotifications.emplace(current.notification, previous);
            }
        }
        contributions.emplace(rounds[i], current.history);
    }
}

bool RelatedGroups::isDuplicateOf(const NotificationRef& current, const NotificationRef& previous) const
{
    const auto& target = current.history->target;
    const auto& earlier = previous.history->target;
    if (current.notification->isAllResolved != previous.notification->isAllResolved)
        return false;
    if (target.integration != earlier.integration)
        return target.group == earlier.group &&
            integrationKind(target.integration) == integrationKind(earlier.integration) &&
            !current.notification->receiverNode.empty() &&
            current.notification->receiverNode == previous.notification->receiverNode;
    const auto& currentKey = m_keys[indexOf(current.history)];
    const auto& previousKey = m_keys[indexOf(previous.history)];
    if (shareRouteAndAlertName(current, previous) &&
        std::ranges::all_of(differingLabels(previousKey, currentKey), isReplicaLabel))
        return true;
    // Without fingerprints, alerts with the same name count as identical only if they took different routes.
    const bool isProven = shareAnAlert(*current.notification, *previous.notification);
    return isProven ||
        (currentKey.route != previousKey.route && !haveConflictingLabels(currentKey, previousKey) &&
            shareAlertBy(
                *current.notification, *previous.notification, [](const AlertRef& alert) -> auto& { return alert; }));
}

bool RelatedGroups::shareRouteAndAlertName(const NotificationRef& first, const NotificationRef& second) const
{
    return first.history->target.integration == second.history->target.integration &&
        m_keys[indexOf(first.history)].route == m_keys[indexOf(second.history)].route &&
        shareAlertBy(
            *first.notification, *second.notification, [](const AlertRef& alert) -> auto& { return alert.name; });
}

std::size_t RelatedGroups::indexOf(const GroupHistory* history) const
{
    return static_cast<std::size_t>(history - m_histories.data());
}

std::size_t RelatedGroups::findRoot(std::size_t history) const
{
    while (m_parents[history] != history)
        history = m_parents[history];
    return history;
}

std::vector<std::vector<const GroupHistory*>> RelatedGroups::sets() const
{
    std::vector<std::vector<const GroupHistory*>> out(m_histories.size());
    for (std::size_t i = 0; i < m_histories.size(); ++i)
        out[findRoot(i)].push_back(&m_histories[i]);
    std::erase_if(out, [](const auto& related) { return related.empty(); });
    return out;
}

const NotificationRef* RelatedGroups::findOriginal(const SentNotification& notification) const
{
    const auto found = m_originals.find(&notification);
    return found == m_originals.end() ? nullptr : &found->second;
}

const NotificationRef* RelatedGroups::findSameNameNotification(const GroupHistory& history) const
{
    const auto found = m_sameNameNotifications.find(history.notifications.data());
    return found == m_sameNameNotifications.end() ? nullptr : &found->second;
}

} // namespace halab::explain
