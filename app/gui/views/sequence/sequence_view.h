#pragma once

// The sequence diagram of a run: one lane per node, messages as slanted arrows, waits as bars, and decisions with their
// reason.
//
// Mouse: clicking an item moves the playhead to it, and clicking a name selects the node. The wheel scrolls through
// time; with Ctrl it zooms around the pointer. Keyboard: Up and Down change the lane, Left and Right move along it,
// Enter activates the item, + and − zoom.

#include "exercise/snapshot.h"
#include "gui/views/sequence/sequence_items.h"
#include "gui/views/sequence/sequence_layout.h"

#include <QAbstractScrollArea>
#include <QTimer>

namespace halab::app {

class EventFilter;
class EventModel;
class Playhead;

class SequenceView : public QAbstractScrollArea {
    Q_OBJECT

public:
    /// Shows the events of `events` that `filter` accepts.
    SequenceView(EventModel& events, EventFilter& filter, Playhead& playhead, QWidget* parent = nullptr);

    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void setSelectedNode(const QString& node);
    /// Rebuilds all items from the events, using the current filter.
    void rebuild();
    void clear();

    /// Zooms in (`factor` below 1) or out, keeping the time `around` in place.
    void zoom(double factor, Time around);
    void zoom(double factor);
    static constexpr double zoomStep = 1.5; ///< Zoom factor per key press, button click or wheel notch.
    const TimeScale& scale() const { return m_scale; }
    /// Returns the length of the visible time range, such as "13 s wide".
    QString visibleDurationText() const;

    const std::vector<PlacedSequenceItem>& placedItems() const { return m_placedItems; }
    const std::vector<SequenceLane>& lanes() const { return m_lanes; }
    /// Returns the screen reader text of `item`, such as "00:33.3, alertmanager-2, sent: …".
    QString accessibleText(const SequenceItem& item) const;
    /// Returns the item's bounds in viewport coordinates, for tests and tooltips.
    QRectF boxOf(const PlacedSequenceItem& placedItem) const;
    QPointF laneNamePosition(int lane) const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    /// Emitted on a click or Enter, to show the event's details in its node's inspector.
    void eventActivated(halab::EventId event);
    void nodeSelected(const QString& node);
    void scaleChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void addEventRows(int first, int last);
    /// Updates the visible range after the playhead has moved or lab time has advanced.
    void followPlayhead();
    void scheduleFollow();
    void updateLayout();
    void setVisibleRange(Time from, Time to);
    const PlacedSequenceItem* itemAt(const QPointF& position) const;
    const PlacedSequenceItem* selectedItem() const;
    void selectItem(const PlacedSequenceItem& placedItem);
    void moveSelectionInLane(int direction);
    void moveSelectionAcrossLanes(int direction);
    qreal nameColumnWidth() const;
    qreal rulerHeight() const;
    bool isNarrow() const;

    void paintRuler(QPainter& painter) const;
    void paintLanes(QPainter& painter) const;
    void paintNames(QPainter& painter) const;
    void paintItem(QPainter& painter, const PlacedSequenceItem& placedItem) const;
    /// Paints an item's label. Called after all icons and arrows are painted, so that the label is on top.
    void paintText(QPainter& painter, const PlacedSequenceItem& placedItem) const;
    void paintMessage(QPainter& painter, const PlacedSequenceItem& placedItem) const;
    void paintDecision(QPainter& painter, const PlacedSequenceItem& placedItem) const;
    void paintNotificationInterval(QPainter& painter, const PlacedSequenceItem& placedItem) const;
    void paintArrow(QPainter& painter, const PlacedSequenceItem& placedItem) const;
    void paintPlayheadLine(QPainter& painter) const;
    void paintPlayheadTime(QPainter& painter) const;
    qreal opacityOf(const PlacedSequenceItem& placedItem) const;

    EventModel& m_events;
    Playhead& m_playhead;
    SequenceItems m_sequence;
    lab::SnapshotPtr m_snapshot;
    TimeScale m_scale;
    SequenceSizes m_sizes;
    std::vector<SequenceLane> m_lanes;
    std::vector<PlacedSequenceItem> m_placedItems;
    QString m_selectedNode;
    EventId m_hoveredEvent = 0;
    QTimer m_followTimer;
    bool m_followsLabTime = true; ///< The visible range scrolls as lab time advances.
};

} // namespace halab::app
