#pragma once

// Which part of the picture is seen, and how large: its scroll bars and the buttons for zoom, and the wheel, keys and
// fingers that do the same. The layout knows nothing of it, so nothing moves within the picture.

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
    /// Belongs to `picture`, and its controls lie over it.
    explicit PicturePort(QWidget& picture);

    /// `content`, in the picture's own pixels of which each is `scale` of the widget's, was laid out for `room`.
    void setContent(const QSizeF& content, const QRectF& room, qreal scale);
    /// For a picture that nobody can scroll: all of it is always seen.
    void setAlwaysFitted(bool on) { m_isAlwaysFitted = on; }
    /// Else they are there only once the picture is zoomed or scrolls.
    void setButtonsWanted(bool on) { m_wantsButtons = on; }
    /// As at first: all of it where its letters stay readable, else its beginning.
    void reset();

    /// From the picture's own pixels to the widget's.
    QTransform transform() const;
    qreal scale() const { return m_scale * m_zoom; }
    /// Where the buttons cover the picture for good, since it does not scroll; null if nowhere.
    QRect covered() const;

    void zoomBy(qreal factor, const QPointF& around);
    void fit();
    void scrollBy(const QPointF& pixels);
    /// Scrolls no more than it takes. In the widget's pixels.
    void reveal(const QRectF& area);
    /// True: the event zoomed or scrolled.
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
    std::optional<qreal> m_chosenZoom;
    bool m_isFitted = false, m_isAlwaysFitted = false, m_wantsButtons = false;
};

} // namespace halab::app
