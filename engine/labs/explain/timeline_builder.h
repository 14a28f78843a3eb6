#pragma once

#include "explain/story.h"

#include <vector>

namespace halab::explain {

/// Adds a timeline to a NotificationStory, the report on one alert group's notifications. The timeline lists the events
/// around those notifications. Also adds each Alertmanager's cluster position at that time.
class TimelineBuilder {
public:
    TimelineBuilder(
        const ClusterHistory& clusterHistory, const ClusterTimeline& cluster, const ReceivedAlertIndex& receivedAlerts);

    /// Builds the timeline around the unexpected notifications. If there are none, the timeline covers all
    /// notifications.
    void build(const std::vector<const GroupHistory*>& histories, NotificationStory& story) const;
    /// Fills `story.timeline` with only the events that are relevant to `explanation`.
    void buildForExplanation(const NotificationExplanation& explanation, NotificationStory& story) const;

private:
    class Selection;

    /// Writes all selected events to the timeline. Sets `story.omittedCount` to the number of entries over the size
    /// limit. The caller must remove that many entries.
    void fillTimeline(const Selection& selection, NotificationStory& story) const;
    void fillPositions(Time at, NotificationStory& story) const;
    /// Returns the event in which the Alertmanager received the alert update that changed the content of `flush`, or
    /// nullptr. `previousFlush` is the same Alertmanager's preceding flush, and may be nullptr.
    const HistoryEvent* findTriggeringUpdate(const HistoryEvent& flush, const HistoryEvent* previousFlush) const;

    const ClusterHistory& m_clusterHistory;
    const ClusterTimeline& m_cluster;
    const ReceivedAlertIndex& m_receivedAlerts;
    /// The Alertmanagers' lifecycle events: starts, stops, reloads and pauses. Also includes warnings about blocked
    /// UDP.
    std::vector<const HistoryEvent*> m_lifecycleEvents;
};

} // namespace halab::explain
