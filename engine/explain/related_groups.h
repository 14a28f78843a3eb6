#pragma once

// Links the group histories through which one alert reached the same receiver. Alertmanager treats different groups and
// integrations as independent, but the recipient sees their notifications as duplicates.

#include "explain/group_history.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace halab::explain {

/// Partitions group histories into sets that notified a receiver about the same alerts.
class RelatedGroups {
public:
    /// `histories` must outlive this object.
    explicit RelatedGroups(const std::vector<GroupHistory>& histories);

    /// Returns the sets of related histories. Each history is in exactly one set, usually alone.
    std::vector<std::vector<const GroupHistory*>> sets() const;
    /// Returns the notification of another history that this one duplicates, or nullptr.
    const NotificationRef* findOriginal(const SentNotification& notification) const;
    /// Returns a notification sent shortly before the history's first one, on the same route, for a different alert
    /// with the same name. Returns nullptr if there is none.
    const NotificationRef* findSameNameNotification(const GroupHistory& history) const;

private:
    void linkDuplicates(const std::vector<NotificationRef>& arrivals);
    bool isDuplicateOf(const NotificationRef& current, const NotificationRef& previous) const;
    bool shareRouteAndAlertName(const NotificationRef& first, const NotificationRef& second) const;
    std::size_t indexOf(const GroupHistory* history) const;
    /// Returns the index of the first history in the set that contains `history`.
    std::size_t findRoot(std::size_t history) const;

    const std::vector<GroupHistory>& m_histories;
    std::vector<ParsedGroupKey> m_keys; ///< Parallel to m_histories.
    std::vector<std::size_t> m_parents; ///< Union-find links: for each history, an earlier one in its set, or itself.
    /// The results of findOriginal() and findSameNameNotification().
    std::map<const SentNotification*, NotificationRef> m_originals, m_sameNameNotifications;
};

} // namespace halab::explain
