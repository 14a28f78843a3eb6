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

class PicturePort : public QObject {
    Q_OBJECT

public:
    /// Becomes a child of `view` and overlays its controls on it.
    explicit PicturePort(QWidget& picture);

    /// Sets the diagram's size in scene coordinates, the widget area that it was laid out for, and the number of widget
    /// pixels per scene unit before zooming.
    void setContent(const QSizeF& content, const QRectF& room, qreal scale);
    /// Keeps the entire diagram visible and ignores input. For views that cannot be scrolled.
    void setAlwaysFitted(bool on) { m_isAlwaysFitted = on; }
    /// If off, the zoom buttons appear only once the diagram is zoomed or too large to fit.
    void setButtonsWanted(bool on) { m_wantsButtons = on; }
    /// Restores the automatic zoom: the entire diagram if its text stays legible, otherwise its top left part.
    void reset();

    /// Returns the transform from scene to widget coordinates.
    QTransform transform() const;
    qreal scale() const { return m_scale * m_zoom; }
    /// Returns the area that the buttons cover permanently because the diagram cannot scroll, or a null rectangle.
    QRect covered() const;

    void zoomBy(qreal factor, const QPointF& around);
    void fit();
    void scrollBy(const QPointF& pixels);
    /// Scrolls just enough to make `area`, in widget coordinates, visible.
    void reveal(const QRectF& area);
    /// Zooms or scrolls in response to `event`. Returns true if it was consumed.
    bool take(QEvent& event);

Q_SIGNALS:
    void moved();

private:
    void addButton(const char* name, const QString& text, const QString& about, qreal factor);
    bool takeKey(int key);
    void arrange();

    QWidget& m_picture;
    QScrollBar *m_across, *m_down;
    QFrame* m_buttons;
    QSizeF m_content;
    QRectF m_room;
    qreal m_scale = 1, m_zoom = 1;
    /// Set by the user; std::nullopt while the zoom is automatic.
    std::optional<qreal> m_chosenZoom;
    bool m_isFitted = false, m_isAlwaysFitted = false, m_wantsButtons = false;
};

} // namespace halab::app
