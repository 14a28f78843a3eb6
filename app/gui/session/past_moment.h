#pragma once

// The data that the panes show when the user views the past.

#include "exercise/snapshot.h"
#include "tracking/delivery_tracker.h"

#include <QByteArray>
#include <QString>

#include <deque>
#include <memory>
#include <optional>

namespace halab::app {

class ViewHistory;

/// The lab's state at one past moment: the recorded snapshot and API responses, and the deliveries up to that moment.
class PastMoment {
public:
    /// Reconstructs the lab's state at time `at`. `history` must outlive this object. `events` is only read in the
    /// constructor.
    PastMoment(const ViewHistory& history, const std::deque<Event>& events, Time at);

    Time at() const { return m_snapshot->now; }
    const lab::SnapshotPtr& snapshot() const { return m_snapshot; }
    const tracking::DeliveryTracker& deliveries() const { return m_deliveries; }
    /// Returns the node's latest response to GET `target` at this moment, or std::nullopt if none was recorded. Ignores
    /// the query string.
    std::optional<QByteArray> response(const QString& node, const QByteArray& target) const;

private:
    const ViewHistory& m_history;
    lab::SnapshotPtr m_snapshot;
    tracking::DeliveryTracker m_deliveries;
};

/// The past lab state that a view shows. nullptr means that the view shows the live state.
using PastMomentPtr = std::shared_ptr<const PastMoment>;

} // namespace halab::app
