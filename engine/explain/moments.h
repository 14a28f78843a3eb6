#pragma once

#include "explain/story.h"

#include <vector>

namespace halab::explain {

/// Fills in the moments of a story and the positions at that time: what led to its messages, and what followed.
class Moments {
public:
    Moments(const Record& record, const Cluster& cluster, const Reports& reports);

    /// Those of all that was not expected; of all messages where there is no such thing.
    void tell(const std::vector<const GroupHistory*>& matter, Story& story) const;
    /// Those of one explanation.
    void tellOf(const Explanation& explanation, Story& story) const;

private:
    class Choice;

    /// All of them; `story.leftOut` says how many are too many.
    void write(const Choice& choice, Story& story) const;
    void notePositions(Time at, Story& story) const;
    /// The report that brought the news of a flush; null for none. `before`: the member's flush before it, or null.
    const Fact* newsOf(const Fact& flush, const Fact* before) const;

    const Record& m_record;
    const Cluster& m_cluster;
    const Reports& m_reports;
    std::vector<const Fact*> m_lives; ///< starts, stops, reloads and sleeps of members
};

} // namespace halab::explain
