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
class Touch : public QObject {
    Q_OBJECT

public:
    /// Installs the filter for all windows. Safe to call more than once.
    static void install();

    /// Lets `widget` handle touch drags itself instead of scrolling the page, as a slider or range selector must.
    static void keepDrags(QWidget& widget);
    /// Converts pinch gestures on `widget` to Ctrl+wheel events, as browsers do.
    static void takePinches(QWidget& widget);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    explicit Touch(QObject* parent);

    void press(const QPointF& at);
    /// This and the next two handlers return true if they consumed the event.
    bool tapAgain(QObject& window, const QMouseEvent& doubleClick) const;
    bool move(const QPointF& at);
    bool release(const QPointF& at);
    void pinch(const QTouchEvent& touch);
    void stay();
    void scrollTo(const QPointF& at);
    /// Sends the pressed widget a release outside its bounds, so that the press doesn't become a click.
    void letGo();

    /// The state of the current gesture. A pinch also counts as LongPressed.
    enum class Phase { Nothing, Pressed, Scrolling, Stayed };

    Phase m_phase = Phase::Nothing;
    QPointF m_from; ///< all positions are in screen coordinates
    QPointF m_before;
    QPointF m_last;
    qreal m_span = 0; ///< 0 unless exactly two fingers are down
    QPointer<QWidget> m_below;
    QPointer<QAbstractScrollArea> m_area;
    QTimer m_timer;
};

} // namespace halab::app
