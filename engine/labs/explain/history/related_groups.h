#pragma once

// Finds alert groups that notified the same receiver about the same alert. Alertmanager treats different groups and
// integrations as independent, but the recipient sees their notifications as duplicates.

#include "explain/history/group_history.h"
#include "tracking/group_key.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace halab::explain {

/// Finds related alert groups. Two groups are related if they notified a receiver about the same alerts.
class RelatedGroups {
public:
    /// Finds the alert groups in `histories` that notified the same receiver about the same alerts. `histories` must
    /// outlive this object.
    explicit RelatedGroups(const std::vector<GroupHistory>& histories);

    /// Returns the alert groups' histories, partitioned into sets that notified a receiver about the same alerts. Each
    /// history is in exactly one set, usually alone.
    std::vector<std::vector<const GroupHistory*>> sets() const;
    /// Returns the original notification that `notification` duplicates, if the original belongs to another
    /// GroupHistory. Otherwise returns nullptr.
    const NotificationRef* findOriginal(const SentNotification& notification) const;
    /// Returns a notification from another alert group that has the same route and alert name as the first notification
    /// of `history`, and was sent shortly before it. Ignores pairs that are already linked as original and duplicate.
    /// Returns nullptr if there is no match.
    const NotificationRef* findSameNameNotification(const GroupHistory& history) const;

private:
    void linkDuplicates(const std::vector<NotificationRef>& arrivals);
    bool isDuplicateOf(const NotificationRef& current, const NotificationRef& previous) const;
    bool shareRouteAndAlertName(const NotificationRef& first, const NotificationRef& second) const;
    std::size_t indexOf(const GroupHistory* history) const;
    /// Returns the union-find root of an alert group, which is the first group in its set of related groups. Both
    /// `history` and the result are indexes into m_histories.
    std::size_t findRoot(std::size_t history) const;

    const std::vector<GroupHistory>& m_histories;
    std::vector<tracking::ParsedGroupKey>
        m_keys; ///< The parsed group key of each entry of m_histories, at the same index.
    /// A union-find forest that joins related alert groups. Element i is the index of the parent of m_histories[i]. A
    /// parent has a lower index than its child, and a root is its own parent.
    std::vector<std::size_t> m_parents;
    /// Links between notifications of different alert groups.
    /// m_originals maps each duplicate notification to the notification that it duplicates.
    /// m_sameNameNotifications maps a notification to an earlier notification with the same route and alert name.
    std::map<const SentNotification*, NotificationRef> m_originals, m_sameNameNotifications;
};

} // namespace halab::explain
