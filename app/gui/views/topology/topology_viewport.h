#pragma once

// Handles scrolling and zooming of the topology view: scroll bars, zoom buttons, wheel, keys and touch gestures. It
// only applies a transform, so the layout of the diagram never changes.

#include <QObject>
#include <QRectF>
#include <QTransform>

#include <optional>

class QFrame;
class QScrollBar;
class QWidget;

namespace halab::app {

class TopologyViewport : public QObject {
    Q_OBJECT

public:
    /// Creates the viewport as a child of `view`, and places scroll bars and zoom buttons on top of `view`.
    explicit TopologyViewport(QWidget& view);

    /// Sets the geometry of the diagram. `content` is its size in scene coordinates. `layoutArea` is the widget area
    /// that it was laid out for. `scale` is the number of widget pixels per scene unit before zooming.
    void setContent(const QSizeF& content, const QRectF& layoutArea, qreal scale);
    /// Keeps the entire diagram visible and ignores input. For views that cannot be scrolled.
    void setAlwaysFitted(bool on) { m_isAlwaysFitted = on; }
    /// Sets whether the diagram is a user's own cluster. Then the zoom buttons are always visible, and seeing all nodes
    /// counts for more than the size of their text.
    void setShowsCluster(bool on) { m_showsCluster = on; }
    /// Restores the automatic zoom: the entire diagram if its text stays legible, otherwise its top left part.
    void reset();

    /// Returns the transform from scene to widget coordinates.
    QTransform transform() const;
    qreal scale() const { return m_scale * m_zoom; }
    /// Returns the rectangle that the zoom buttons cover, if the user cannot scroll the diagram out from under them.
    /// Returns a null rectangle if the buttons are hidden, the user has zoomed, or the diagram can scroll vertically.
    QRect areaUnderButtons() const;

    void zoomBy(qreal factor, const QPointF& around);
    void zoomToFit();
    bool isZoomedByUser() const { return m_userZoom.has_value(); }
    void scrollBy(const QPointF& pixels);
    /// Scrolls just enough to make `area`, in widget coordinates, visible.
    void ensureVisible(const QRectF& area);
    /// Zooms or scrolls in response to `event`. Returns true if it was consumed.
    bool handleEvent(QEvent& event);

Q_SIGNALS:
    void fitted();
    void zoomed();
    void transformChanged();

private:
    void addButton(const char* name, const QString& text, const QString& toolTip, qreal factor);
    bool handleKey(int key);
    void updateZoomAndControls();

    QWidget& m_view;
    QScrollBar *m_horizontalBar, *m_verticalBar;
    QFrame* m_zoomButtons;
    QSizeF m_contentSize;
    QRectF m_layoutArea;
    qreal m_scale = 1, m_zoom = 1;
    /// The zoom factor that the user chose, or std::nullopt while the zoom is automatic.
    std::optional<qreal> m_userZoom;
    bool m_isFitted = false, m_isAlwaysFitted = false, m_showsCluster = false;
};

} // namespace halab::app
