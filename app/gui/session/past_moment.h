#pragma once

// One moment of the past as the panes show it: what was recorded of it, and what the trace tells up to there.

#include "exercise/snapshot.h"
#include "explain/deliveries.h"

#include <QByteArray>
#include <QString>

#include <deque>
#include <memory>
#include <optional>

namespace halab::app {

class ViewHistory;

class PastMoment {
public:
    /// `history` has to outlive it; `events` are read now.
    PastMoment(const ViewHistory& history, const std::deque<Event>& events, Time at);

    Time at() const { return m_snapshot->now; }
    const lab::SnapshotPtr& snapshot() const { return m_snapshot; }
    const explain::Deliveries& deliveries() const { return m_deliveries; }
    /// What a node had last answered to GET `target` by then; parameters are left out.
    std::optional<QByteArray> answer(const QString& node, const QByteArray& target) const;

private:
    const ViewHistory& m_history;
    lab::SnapshotPtr m_snapshot;
    explain::Deliveries m_deliveries;
};

using PastMomentPtr = std::shared_ptr<const PastMoment>; ///< null: it is live

} // namespace halab::app
