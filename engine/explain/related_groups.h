#pragma once

// Finds alert groups that notified the same receiver about the same alert. Alertmanager treats different groups and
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
    /// Returns the original if `notification` is a duplicate of a notification in another history. Otherwise returns
    /// nullptr.
    const NotificationRef* findOriginal(const SentNotification& notification) const;
    /// Finds an earlier notification that looks like the first notification of `history`, without being linked as its
    /// original. The match has the same route and alert name, and was sent shortly before for another group. Returns
    /// nullptr if there is no match.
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
    /// The union-find parent of each history. The parent is an earlier history in the same set, and a root is its own
    /// parent.
    std::vector<std::size_t> m_parents;
    /// The results of findOriginal() and findSameNameNotification().
    std::map<const SentNotification*, NotificationRef> m_originals, m_sameNameNotifications;
};

} // namespace halab::explain
