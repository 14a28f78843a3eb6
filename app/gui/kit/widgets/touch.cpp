#include "gui/kit/widgets/touch.h"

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

namespace touch_detail {

constexpr char keepsDrags[] = "keepsDrags";
constexpr char takesPinches[] = "takesPinches";
constexpr int stayMs = 600;
constexpr int samePlace = 24; ///< in pixels
constexpr QPointF outside(-10'000, -10'000);

/// Returns the nearest enclosing scroll area that can scroll along `delta`. Returns nullptr if there is none, or if a
/// nearer widget handles drags itself.
QAbstractScrollArea* areaOf(QWidget* below, const QPointF& way)
{
    const bool isUp = std::abs(way.y()) > std::abs(way.x());
    for (auto* widget = below; widget; widget = widget->parentWidget()) {
        if (widget->property(keepsDrags).toBool() || qobject_cast<QAbstractSlider*>(widget))
            return nullptr;
        auto* area = qobject_cast<QAbstractScrollArea*>(widget);
        const auto* bar = !area ? nullptr : isUp ? area->verticalScrollBar() : area->horizontalScrollBar();
        if (bar && bar->maximum() > bar->minimum())
            return area;
        if (widget->isWindow())
            return nullptr;
    }
    return nullptr;
}

} // namespace touch_detail

Touch::Touch(QObject* parent)
    : QObject(parent)
{
    m_timer.setSingleShot(true);
    m_timer.setInterval(touch_detail::stayMs);
    connect(&m_timer, &QTimer::timeout, this, &Touch::stay);
}

void Touch::install()
{
    static QPointer<Touch> touch;
    if (touch)
        return;
    touch = new Touch(qApp);
    qApp->installEventFilter(touch);
}

void Touch::keepDrags(QWidget& widget) { widget.setProperty(touch_detail::keepsDrags, true); }

void Touch::takePinches(QWidget& widget) { widget.setProperty(touch_detail::takesPinches, true); }

void Touch::pinch(const QTouchEvent& touch)
{
    constexpr qreal zoomOfNotch = 1.2, notch = 120;
    const auto& points = touch.points();
    const auto between = points.size() == 2 ? QLineF(points[0].globalPosition(), points[1].globalPosition()) : QLineF();
    const qreal before = touch.type() == QEvent::TouchBegin ? 0 : m_span;
    m_span = between.length();
    auto* below = m_span > 0 ? QApplication::widgetAt(between.center().toPoint()) : nullptr;
    if (!below || !below->property(touch_detail::takesPinches).toBool())
        return;
    m_timer.stop();
    if (std::exchange(m_phase, Phase::Stayed) != Phase::Stayed) // stop treating the first finger as a mouse
        letGo();
    const int turn = before > 0 ? qRound(std::log(m_span / before) / std::log(zoomOfNotch) * notch) : 0;
    QWheelEvent wheel(below->mapFromGlobal(between.center()), between.center(), {}, {0, turn}, Qt::NoButton,
        Qt::ControlModifier, Qt::NoScrollPhase, false);
    QApplication::sendEvent(below, &wheel);
}

/// Handles the mouse events that Qt synthesizes from unhandled touches. Filters at window level, because a window
/// receives each event once, while its widgets may receive it several times.
bool Touch::eventFilter(QObject* watched, QEvent* event)
{
    const auto type = event->type();
    if ((type == QEvent::TouchBegin || type == QEvent::TouchUpdate) && watched->isWindowType())
        pinch(*static_cast<QTouchEvent*>(event));
    const bool isMouse = type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick ||
        type == QEvent::MouseMove || type == QEvent::MouseButtonRelease;
    if (!isMouse || !watched->isWindowType())
        return false;
    const auto* mouse = static_cast<QMouseEvent*>(event);
    if (mouse->source() == Qt::MouseEventNotSynthesized)
        return false;
    if (type == QEvent::MouseMove)
        return move(mouse->globalPosition());
    if (type == QEvent::MouseButtonDblClick)
        return tapAgain(*watched, *mouse);
    if (type == QEvent::MouseButtonRelease && m_phase == Phase::Scrolling) {
        // Release off screen. At the finger's position, a link would treat the release as a click.
        m_phase = Phase::Nothing;
        QMouseEvent release(
            type, touch_detail::outside, touch_detail::outside, mouse->button(), mouse->buttons(), mouse->modifiers());
        QCoreApplication::sendEvent(watched, &release);
        return true;
    }
    if (type == QEvent::MouseButtonRelease)
        return release(mouse->globalPosition());
    press(mouse->globalPosition());
    return false;
}

void Touch::press(const QPointF& at)
{
    m_phase = Phase::Pressed;
    m_before = m_from;
    m_from = m_last = at;
    m_below = QApplication::widgetAt(at.toPoint());
    m_timer.start();
}

/// Turns a double click made of two distant taps back into a press. Qt 6.8 reports any two quick taps as a double click
/// and withholds the second press from the widgets.
bool Touch::tapAgain(QObject& window, const QMouseEvent& doubleClick) const
{
    if (QLineF(m_before, m_from).length() <= touch_detail::samePlace)
        return false;
    QMouseEvent press(QEvent::MouseButtonPress, doubleClick.position(), doubleClick.globalPosition(),
        doubleClick.button(), doubleClick.buttons(), doubleClick.modifiers());
    QCoreApplication::sendEvent(&window, &press);
    return true;
}

bool Touch::move(const QPointF& at)
{
    if (m_phase == Phase::Scrolling)
        scrollTo(at);
    if (m_phase != Phase::Pressed || (at - m_from).manhattanLength() < QApplication::startDragDistance())
        return m_phase == Phase::Scrolling || m_phase == Phase::Stayed;
    m_timer.stop();
    m_area = touch_detail::areaOf(m_below, at - m_from);
    m_phase = m_area ? Phase::Scrolling : Phase::Nothing;
    if (m_area) {
        letGo();
        scrollTo(at);
    }
    return m_area != nullptr;
}

void Touch::scrollTo(const QPointF& at)
{
    if (!m_area)
        return;
    const auto way = (at - m_last).toPoint();
    m_area->verticalScrollBar()->setValue(m_area->verticalScrollBar()->value() - way.y());
    m_area->horizontalScrollBar()->setValue(m_area->horizontalScrollBar()->value() - way.x());
    m_last += way;
}

/// Queues the tooltip after a long press. If it were shown now, this release event would hide it again.
bool Touch::release(const QPointF& at)
{
    m_timer.stop();
    const bool hasStayed = m_phase == Phase::Stayed;
    m_phase = Phase::Nothing;
    if (hasStayed && m_below && !QApplication::activePopupWidget())
        QMetaObject::invokeMethod(
            m_below,
            [below = m_below, at] {
                QHelpEvent help(QEvent::ToolTip, below->mapFromGlobal(at.toPoint()), at.toPoint());
                QApplication::sendEvent(below, &help);
            },
            Qt::QueuedConnection);
    return false;
}

void Touch::stay()
{
    if (!m_below)
        return;
    m_phase = Phase::Stayed;
    const auto at = m_from.toPoint();
    letGo();
    QContextMenuEvent menu(QContextMenuEvent::Mouse, m_below->mapFromGlobal(at), at);
    QApplication::sendEvent(m_below, &menu);
}

void Touch::letGo()
{
    QMouseEvent release(QEvent::MouseButtonRelease, touch_detail::outside, touch_detail::outside, Qt::LeftButton,
        Qt::NoButton, Qt::NoModifier);
    if (m_below)
        QApplication::sendEvent(m_below, &release);
}

} // namespace halab::app
