#pragma once

#include "exercise/snapshot.h"
#include "gui/views/lanes/lanes.h"

#include <QCoreApplication>

#include <deque>

namespace halab::app {

/// Lists the pods of a lab like `kubectl get pods`. Uses the lab's event trace to determine when each pod was starting,
/// ready or down.
class PodHistory {
    Q_DECLARE_TR_FUNCTIONS(PodHistory)

public:
    void add(const Event& event);
    /// Returns the rows of the pod timeline, up to the snapshot's time. Each pod has a row. Each StatefulSet also has a
    /// row, which shows the StatefulSet's outages.
    Lanes lanes(const lab::Snapshot& snapshot) const;

private:
    Lane podLane(const lab::NodeView& node, const lab::PodView& pod, Time now) const;
    Lane statefulSetLane(const std::string& name, Time now) const;

    std::deque<Event> m_events;
};

} // namespace halab::app
