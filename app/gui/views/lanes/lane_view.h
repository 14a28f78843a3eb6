#pragma once

#include "gui/views/lanes/lane_layout.h"

#include <QAbstractScrollArea>

namespace halab::app {

/// Draws rows of events on a time axis. It is the widget behind the step's story, the sequence diagram, "Why?", the
/// samples and the pods. Subclasses only supply the content and choose its time range.
///
/// A click activates an item or selects a row's node. The arrow keys move between items, and Enter activates one.
class LaneView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit LaneView(QWidget* parent = nullptr);

    void setLanes(Lanes lanes);
    const Lanes& lanes() const { return m_lanes; }
    const LaneLayout& laneLayout() const { return m_layout; }
    const LaneSizes& sizes() const { return m_sizes; }
    const TimeScale& scale() const { return m_layout.scale; }
    const std::vector<PlacedLaneItem>& placedItems() const { return m_layout.items; }

    /// Sets the font size for a projector. 0 selects the theme's size.
    void setFontPixels(int pixels);
    void setSelectedNode(const QString& node);
    const std::string& selectedNode() const { return m_selectedNode; }
    /// Selects the item with this ID without emitting a signal. 0 clears the selection.
    void setSelectedId(quint64 id);
    quint64 selectedId() const { return m_selectedId; }
    /// Returns the shape that contains the item with this ID, or nullptr.
    const PlacedLaneItem* findItem(quint64 id) const;
    void scrollToLine(int line);

    /// boxOf() and cellsBoxOf() return viewport coordinates. The cells of a row that is out of view have an empty box.
    QRectF boxOf(const PlacedLaneItem& placed) const { return placed.box.translated(0, linesTop()); }
    QRectF cellsBoxOf(std::size_t row) const;
    /// Returns the viewport y coordinate of the first line, even if that line is scrolled out of view.
    qreal linesTop() const;
    bool isLineVisible(int line) const;

    /// Returns a text such as "00:21.4, alertmanager-2, not sent: already notified".
    QString accessibleText(const PlacedLaneItem& placed) const;
    QString toolTipOf(const PlacedLaneItem& placed) const;
    virtual qreal opacityOf(const LaneItem& /*item*/) const { return 1; }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void itemSelected(quint64 id);
    void itemActivated(quint64 id); ///< Emitted on a click or Enter.
    void nodeSelected(const QString& node);
    void laidOut();

protected:
    virtual QString describe(const LaneItem& item, const Lane& lane) const;
    /// Called when an arrow key would leave the visible time range to the left (-1) or right (1).
    virtual void onEdgeReached(int /*direction*/) { }
    const PlacedLaneItem* itemAt(const QPointF& position) const;

    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void updateLayout();
    void selectItem(quint64 id);
    void moveAlongLine(int direction);
    void moveAcrossLines(int direction);

    Lanes m_lanes;
    LaneSizes m_sizes;
    LaneLayout m_layout;
    int m_fontPixels = 0;
    quint64 m_selectedId = 0;
    std::string m_selectedNode;
};

} // namespace halab::app
