#pragma once

// What happened when: a lane a node, messages slanting between them, waits as bars, decisions with their reason.
//
// Mouse: a click on a thing goes to its moment, on a name it chooses the node; the wheel scrolls through time, with
// Ctrl it zooms around the pointer. Keys: up and down change the lane, left and right go along it, Enter opens, + and −
// zoom.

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
    /// Tells everything again, by the filter as it is now.
    void rebuild();
    void clear();

    /// Closer (`factor` below 1) or wider, around `around`.
    void zoom(double factor, Time around);
    void zoom(double factor);
    static constexpr double zoomStep = 1.5; ///< of one key, button or notch
    const TimeScale& scale() const { return m_scale; }
    /// "13 s wide".
    QString widthText() const;

    const std::vector<PlacedItem>& placed() const { return m_placed; }
    const std::vector<Lane>& lanes() const { return m_lanes; }
    /// "00:33.3, alertmanager-2, sent: …": as it is read out.
    QString spoken(const SequenceItem& item) const;
    /// In the viewport's coordinates, for tests and tooltips.
    QRectF boxOf(const PlacedItem& one) const;
    QPointF nameOf(int lane) const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void opened(halab::EventId event); ///< by a click or Enter: its node should show what it is about
    void nodeChosen(const QString& node);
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
    void addRows(int first, int last);
    /// The playhead has moved, or the lab's time: what is shown follows.
    void follow();
    void followSoon();
    void arrange();
    void setScale(Time from, Time to);
    const PlacedItem* itemAt(const QPointF& position) const;
    const PlacedItem* chosen() const;
    void choose(const PlacedItem& one);
    void moveAlong(int by);
    void moveAcross(int by);
    qreal namesWidth() const;
    qreal rulerHeight() const;
    bool isNarrow() const;

    void paintRuler(QPainter& painter) const;
    void paintLanes(QPainter& painter) const;
    void paintNames(QPainter& painter) const;
    void paintItem(QPainter& painter, const PlacedItem& one) const;
    /// Over all pictures, so that no arrow crosses it.
    void paintText(QPainter& painter, const PlacedItem& one) const;
    void paintMessage(QPainter& painter, const PlacedItem& one) const;
    void paintDecision(QPainter& painter, const PlacedItem& one) const;
    void paintDistance(QPainter& painter, const PlacedItem& one) const;
    void paintArrow(QPainter& painter, const PlacedItem& one) const;
    void paintNow(QPainter& painter) const;
    void paintMoment(QPainter& painter) const;
    qreal strengthOf(const PlacedItem& one) const;

    EventModel& m_events;
    Playhead& m_playhead;
    SequenceItems m_sequence;
    lab::SnapshotPtr m_snapshot;
    TimeScale m_scale;
    SequenceSizes m_sizes;
    std::vector<Lane> m_lanes;
    std::vector<PlacedItem> m_placed;
    QString m_selectedNode;
    EventId m_hovered = 0;
    QTimer m_soon;
    bool m_isAtEnd = true; ///< goes along with the lab's time
};

} // namespace halab::app
