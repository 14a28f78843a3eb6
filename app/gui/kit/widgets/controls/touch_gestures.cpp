#include "gui/kit/widgets/controls/touch_gestures.h"

#include <QAbstractScrollArea>
#include <QAbstractSlider>
#include <QApplication>
#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QLineF>
#include <QMouseEvent>
#include <QScrollBar>

#include <cmath>
#include <utility>

namespace halab::app {

namespace {

constexpr char handlesDragsProperty[] = "keepsDrags";
constexpr char pinchZoomProperty[] = "takesPinches";
constexpr int longPressMs = 600;
constexpr int doubleTapDistanceMax = 24; ///< Maximum distance between the two taps of a double tap, in pixels.
constexpr QPointF offscreenPos(-10'000, -10'000);

/// Returns the nearest enclosing scroll area that can scroll along `delta`. Returns nullptr if there is none, or if a
/// nearer widget handles drags itself.
QAbstractScrollArea* findScrollAreaForDrag(QWidget* target, const QPointF& delta)
{
    const bool isVertical = std::abs(delta.y()) > std::abs(delta.x());
    for (auto* widget = target; widget; widget = widget->parentWidget()) {
        if (widget->property(handlesDragsProperty).toBool() || qobject_cast<QAbstractSlider*>(widget))
            return nullptr;
        auto* area = qobject_cast<QAbstractScrollArea*>(widget);
        const auto* bar = !area ? nullptr : isVertical ? area->verticalScrollBar() : area->horizontalScrollBar();
        if (bar && bar->maximum() > bar->minimum())
            return area;
        if (widget->isWindow())
            return nullptr;
    }
    return nullptr;
}

} // namespace

TouchGestures::TouchGestures(QObject* parent)
    : QObject(parent)
{
    m_longPressTimer.setSingleShot(true);
    m_longPressTimer.setInterval(longPressMs);
    connect(&m_longPressTimer, &QTimer::timeout, this, &TouchGestures::handleLongPress);
}

void TouchGestures::install()
{
    static QPointer<TouchGestures> touch;
    if (touch)
        return;
    touch = new TouchGestures(qApp);
    qApp->installEventFilter(touch);
}

void TouchGestures::disableDragScrolling(QWidget& widget) { widget.setProperty(handlesDragsProperty, true); }

void TouchGestures::enablePinchZoom(QWidget& widget) { widget.setProperty(pinchZoomProperty, true); }

void TouchGestures::handlePinch(const QTouchEvent& touch)
{
    constexpr qreal zoomPerNotch = 1.2, notch = 120;
    const auto& points = touch.points();
    const auto fingerLine =
        points.size() == 2 ? QLineF(points[0].globalPosition(), points[1].globalPosition()) : QLineF();
    const qreal previousDistance = touch.type() == QEvent::TouchBegin ? 0 : m_pinchDistance;
    m_pinchDistance = fingerLine.length();
    auto* target = m_pinchDistance > 0 ? QApplication::widgetAt(fingerLine.center().toPoint()) : nullptr;
    if (!target || !target->property(pinchZoomProperty).toBool())
        return;
    m_longPressTimer.stop();
    if (std::exchange(m_phase, Phase::LongPressed) != Phase::LongPressed) // stop treating the first finger as a mouse
        cancelClick();
    const int angleDelta = previousDistance > 0
        ? qRound(std::log(m_pinchDistance / previousDistance) / std::log(zoomPerNotch) * notch)
        : 0;
    QWheelEvent wheel(target->mapFromGlobal(fingerLine.center()), fingerLine.center(), {}, {0, angleDelta},
        Qt::NoButton, Qt::ControlModifier, Qt::NoScrollPhase, false);
    QApplication::sendEvent(target, &wheel);
}

/// Handles the mouse events that Qt synthesizes from unhandled touches. Filters at window level, because a window
/// receives each event once, while its widgets may receive it several times.
bool TouchGestures::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if ((type == QEvent::TouchBegin || type == QEvent::TouchUpdate) && watched->isWindowType())
        handlePinch(*static_cast<QTouchEvent*>(event));
    const bool isMouse = type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick ||
        type == QEvent::MouseMove || type == QEvent::MouseButtonRelease;
    if (!isMouse || !watched->isWindowType())
        return false;
    const auto* mouse = static_cast<QMouseEvent*>(event);
    if (mouse->source() == Qt::MouseEventNotSynthesized)
        return false;
    if (type == QEvent::MouseMove)
        return handleMove(mouse->globalPosition());
    if (type == QEvent::MouseButtonDblClick)
        return handleDoubleTap(*watched, *mouse);
    if (type == QEvent::MouseButtonRelease && m_phase == Phase::Scrolling) {
        // Release off screen. At the finger's position, a link would treat the release as a click.
        m_phase = Phase::Idle;
        QMouseEvent release(type, offscreenPos, offscreenPos, mouse->button(), mouse->buttons(), mouse->modifiers());
        QCoreApplication::sendEvent(watched, &release);
        return true;
    }
    if (type == QEvent::MouseButtonRelease)
        return handleRelease(mouse->globalPosition());
    handlePress(mouse->globalPosition());
    return false;
}

void TouchGestures::handlePress(const QPointF& globalPos)
{
    m_phase = Phase::Pressed;
    m_previousPressPos = m_pressPos;
    m_pressPos = m_lastScrollPos = globalPos;
    m_pressedWidget = QApplication::widgetAt(globalPos.toPoint());
    m_longPressTimer.start();
}

/// Turns a double click made of two distant taps back into a press. Qt 6.8 reports any two quick taps as a double click
/// and withholds the second press from the widgets.
bool TouchGestures::handleDoubleTap(QObject& window, const QMouseEvent& doubleClick) const
{
    if (QLineF(m_previousPressPos, m_pressPos).length() <= doubleTapDistanceMax)
        return false;
    QMouseEvent press(QEvent::MouseButtonPress, doubleClick.position(), doubleClick.globalPosition(),
        doubleClick.button(), doubleClick.buttons(), doubleClick.modifiers());
    QCoreApplication::sendEvent(&window, &press);
    return true;
}

bool TouchGestures::handleMove(const QPointF& globalPos)
{
    if (m_phase == Phase::Scrolling)
        scrollTo(globalPos);
    if (m_phase != Phase::Pressed || (globalPos - m_pressPos).manhattanLength() < QApplication::startDragDistance())
        return m_phase == Phase::Scrolling || m_phase == Phase::LongPressed;
    m_longPressTimer.stop();
    m_scrollArea = findScrollAreaForDrag(m_pressedWidget, globalPos - m_pressPos);
    m_phase = m_scrollArea ? Phase::Scrolling : Phase::Idle;
    if (m_scrollArea) {
        cancelClick();
        scrollTo(globalPos);
    }
    return m_scrollArea != nullptr;
}

void TouchGestures::scrollTo(const QPointF& globalPos)
{
    if (!m_scrollArea)
        return;
    const auto delta = (globalPos - m_lastScrollPos).toPoint();
    m_scrollArea->verticalScrollBar()->setValue(m_scrollArea->verticalScrollBar()->value() - delta.y());
    m_scrollArea->horizontalScrollBar()->setValue(m_scrollArea->horizontalScrollBar()->value() - delta.x());
    m_lastScrollPos += delta;
}

/// Ends the touch gesture. After a long press, shows the tooltip through a queued call, because this release event
/// would hide a tooltip that was shown immediately.
bool TouchGestures::handleRelease(const QPointF& globalPos)
{
    m_longPressTimer.stop();
    const bool wasLongPress = m_phase == Phase::LongPressed;
    m_phase = Phase::Idle;
    if (wasLongPress && m_pressedWidget && !QApplication::activePopupWidget())
        QMetaObject::invokeMethod(
            m_pressedWidget,
            [target = m_pressedWidget, globalPos] {
                QHelpEvent help(QEvent::ToolTip, target->mapFromGlobal(globalPos.toPoint()), globalPos.toPoint());
                QApplication::sendEvent(target, &help);
            },
            Qt::QueuedConnection);
    return false;
}

void TouchGestures::handleLongPress()
{
    if (!m_pressedWidget)
        return;
    m_phase = Phase::LongPressed;
    const auto globalPos = m_pressPos.toPoint();
    cancelClick();
    QContextMenuEvent menu(QContextMenuEvent::Mouse, m_pressedWidget->mapFromGlobal(globalPos), globalPos);
    QApplication::sendEvent(m_pressedWidget, &menu);
}

void TouchGestures::cancelClick()
{
    QMouseEvent release(
        QEvent::MouseButtonRelease, offscreenPos, offscreenPos, Qt::LeftButton, Qt::NoButton, Qt::NoModifier);
    if (m_pressedWidget)
        QApplication::sendEvent(m_pressedWidget, &release);
}

} // namespace halab::app
