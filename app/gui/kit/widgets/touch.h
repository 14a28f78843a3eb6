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

/// What a mouse does with its right button, its wheel or by staying in a place, a finger does here. Staying opens the
/// menu of what lies below it, or else its tooltip; moving scrolls the page. A mouse is left alone.
class Touch : public QObject {
    Q_OBJECT

public:
    /// For all windows of the program. Once is enough, more do no harm.
    static void install();

    /// A finger that moves on `widget` means it, and not the page: a slider, a range to be chosen.
    static void keepDrags(QWidget& widget);
    /// Two fingers that spread or close on `widget` are its wheel with Ctrl, as they are on a web page.
    static void takePinches(QWidget& widget);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    explicit Touch(QObject* parent);

    void press(const QPointF& at);
    bool tapAgain(QObject& window, const QMouseEvent& doubleClick) const;
    bool move(const QPointF& at);
    bool release(const QPointF& at);
    void pinch(const QTouchEvent& touch);
    void stay();
    void scrollTo(const QPointF& at);
    /// The widget below is not clicked any more.
    void letGo();

    enum class Phase { Nothing, Pressed, Scrolling, Stayed };

    Phase m_phase = Phase::Nothing;
    QPointF m_from; ///< on the screen, as all places here
    QPointF m_before; ///< where the tap before this one began
    QPointF m_last;
    qreal m_span = 0; ///< between two fingers; 0 = there are not two
    QPointer<QWidget> m_below;
    QPointer<QAbstractScrollArea> m_area;
    QTimer m_timer;
};

} // namespace halab::app
