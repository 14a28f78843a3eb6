#pragma once

// The sequence diagram of a run: a LaneView of all messages, waits and decisions that pass the event filter. Item IDs
// are event IDs.
//
// Selecting an item or clicking the background moves the playhead. The wheel scrolls through time; with Ctrl it zooms
// around the pointer. The keys + and − zoom too.

#include "exercise/snapshot.h"
#include "gui/views/lanes/lane_view.h"
#include "gui/views/sequence/sequence_items.h"

#include <QTimer>

namespace halab::app {

class EventFilter;
class EventModel;
class Playhead;

class SequenceView : public LaneView {
    Q_OBJECT

public:
    /// Shows the events of `events` that `filter` accepts.
    SequenceView(EventModel& events, EventFilter& filter, Playhead& playhead, QWidget* parent = nullptr);

    void showSnapshot(const lab::SnapshotPtr& snapshot);
    /// Rebuilds all items from the events, using the current filter.
    void rebuild();
    void clear();

    /// Zooms in (`factor` below 1) or out, keeping the time `around` in place.
    void zoom(double factor, Time around);
    void zoom(double factor);
    static constexpr double zoomStep = 1.5; ///< Zoom factor per key press, button click or wheel notch.
    /// Returns the length of the visible time range, such as "13 s wide".
    QString visibleDurationText() const;

    qreal opacityOf(const LaneItem& item) const override;

Q_SIGNALS:
    void scaleChanged();

protected:
    QString describe(const LaneItem& laneItem, const Lane& lane) const override;
    void onEdgeReached(int direction) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void addEventRows(int first, int last);
    /// Updates the visible range after the playhead has moved or lab time has advanced.
    void followPlayhead();
    void scheduleFollow();
    void loadRows();
    void setVisibleRange(Time from, Time to);
    void setHoveredEvent(EventId event);

    EventModel& m_events;
    Playhead& m_playhead;
    SequenceItems m_sequence;
    lab::SnapshotPtr m_snapshot;
    Time m_from = zeroTime, m_to = zeroTime; ///< The visible time range.
    EventId m_hoveredEvent = 0;
    QTimer m_followTimer;
    bool m_followsLabTime = true; ///< The visible range scrolls as lab time advances.
};

} // namespace halab::app
