#pragma once

#include "exercise/snapshot.h"
#include "gui/views/evidence/lanes.h"

#include <QCoreApplication>

#include <deque>

namespace halab::app {

/// Lists the pods of a lab like `kubectl get pods`, and derives from the trace when each was starting, ready or down.
class PodHistory {
    Q_DECLARE_TR_FUNCTIONS(PodHistory)

public:
    void add(const Event& event);
    /// Returns one row per pod, and one per StatefulSet that shows its outages, as of the snapshot's time.
    Lanes lanes(const lab::Snapshot& snapshot) const;

private:
    Lane podLane(const lab::NodeView& node, const lab::PodView& pod, Time now) const;
    Lane statefulSetLane(const std::string& name, Time now) const;

    std::deque<Event> m_events;
};

} // namespace halab::app
