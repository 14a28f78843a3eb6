#pragma once

#include <QObject>
#include <QPointF>
#include <QPointer>
#include <QTimer>

class QAbstractScrollArea;
class QMouseEvent;
class QTouchEvent;
class QWidget;

namespace halab::app {

/// An application-wide event filter that gives touch input the equivalents of right click, wheel and hover. A long
/// press opens the context menu, or the tooltip if there is no menu. Dragging scrolls. Real mouse events are not
/// affected.
class TouchGestures : public QObject {
    Q_OBJECT

public:
    /// Installs the filter for all windows. Safe to call more than once.
    static void install();

    /// Lets `widget` handle touch drags itself instead of scrolling the page, as a slider or range selector must.
    static void disableDragScrolling(QWidget& widget);
    /// Converts pinch gestures on `widget` to Ctrl+wheel events, as browsers do.
    static void enablePinchZoom(QWidget& widget);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    explicit TouchGestures(QObject* parent);

    void handlePress(const QPointF& globalPos);
    /// handleDoubleTap() and handleMove() return true to consume the mouse event. handleRelease() always returns false.
    bool handleDoubleTap(QObject& window, const QMouseEvent& doubleClick) const;
    bool handleMove(const QPointF& globalPos);
    bool handleRelease(const QPointF& globalPos);
    void handlePinch(const QTouchEvent& touch);
    void handleLongPress();
    void scrollTo(const QPointF& globalPos);
    /// Sends the pressed widget a release outside its bounds, so that the press doesn't become a click.
    void cancelClick();

    /// The state of the current gesture. A pinch also counts as LongPressed.
    enum class Phase { Idle, Pressed, Scrolling, LongPressed };

    Phase m_phase = Phase::Idle;
    /// Where the current touch began. This and the other stored positions are in screen coordinates.
    QPointF m_pressPos;
    QPointF m_previousPressPos;
    QPointF m_lastScrollPos;
    /// The distance between the two fingers of a pinch gesture. 0 unless exactly two fingers are down.
    qreal m_pinchDistance = 0;
    QPointer<QWidget> m_pressedWidget;
    QPointer<QAbstractScrollArea> m_scrollArea;
    QTimer m_longPressTimer;
};

} // namespace halab::app
