#pragma once

#include "explain/story.h"

#include <vector>

namespace halab::explain {

/// Fills in a story's timeline (the events around its notifications) and the members' positions at that time.
class Moments {
public:
    Moments(const Record& record, const Cluster& cluster, const Reports& reports);

    /// Builds the timeline around the unexpected notifications, or around all if none was unexpected.
    void tell(const std::vector<const GroupHistory*>& matter, Story& story) const;
    /// Builds the timeline for a single explanation.
    void tellOf(const Explanation& explanation, Story& story) const;

private:
    class Choice;

    /// Writes all selected events to the timeline, and sets `story.omittedCount` to the number that the caller must
    /// trim.
    void write(const Choice& choice, Story& story) const;
    void notePositions(Time at, Story& story) const;
    /// Returns the received alert that changed the content of `flush`, or nullptr. `previousFlush` is from the same
    /// member and may be nullptr.
    const Fact* newsOf(const Fact& flush, const Fact* before) const;

    const Record& m_record;
    const Cluster& m_cluster;
    const Reports& m_reports;
    std::vector<const Fact*> m_lives; ///< Starts, stops, reloads, pauses and blocked-UDP warnings.
};

} // namespace halab::explain
