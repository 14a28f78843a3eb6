#include "gui/views/topology/picture_port.h"

#include "gui/kit/widgets/touch.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QScrollBar>
#include <QToolButton>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace picture_port_detail {

constexpr qreal zoomMin = 0.1, zoomMax = 4, zoomStep = 1.2;
constexpr qreal readableZoom = 0.8; ///< Lower limit of the automatic zoom.
constexpr qreal notch = 120, pixelsPerNotch = 60;

} // namespace picture_port_detail

PicturePort::PicturePort(QWidget& picture)
    : QObject(&picture)
    , m_picture(picture)
    , m_across(new QScrollBar(Qt::Horizontal, &picture))
    , m_down(new QScrollBar(Qt::Vertical, &picture))
    , m_buttons(new QFrame(&picture))
{
    using picture_port_detail::zoomStep;
    for (auto* bar : {m_across, m_down}) {
        bar->setRange(0, 0);
        bar->setSingleStep(int(picture_port_detail::pixelsPerNotch / 3));
        bar->setCursor(Qt::ArrowCursor);
        bar->hide();
        connect(bar, &QScrollBar::valueChanged, this, &PicturePort::moved);
    }
    auto* row = new QHBoxLayout(m_buttons);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(4);
    addButton("pictureSmaller", QStringLiteral("−"), tr("Zoom out (−)"), 1 / zoomStep);
    addButton("pictureLarger", QStringLiteral("+"), tr("Zoom in (+)"), zoomStep);
    addButton("pictureFit", tr("Fit"), tr("Fit the whole picture into view (0)"), 0);
    m_buttons->setCursor(Qt::ArrowCursor);
    m_buttons->hide();
    Touch::takePinches(picture);
}

/// Adds a button that zooms by `factor`, or zooms to fit if `factor` is 0.
void PicturePort::addButton(const char* name, const QString& text, const QString& about, qreal factor)
{
    auto* button = new QToolButton(m_buttons);
    button->setObjectName(QString::fromLatin1(name));
    button->setText(text);
    button->setToolTip(about);
    button->setAccessibleName(about);
    button->setProperty("kind", "step");
    button->setFocusPolicy(Qt::StrongFocus);
    m_buttons->layout()->addWidget(button);
    connect(
        button, &QToolButton::clicked, this, [this, factor] { factor > 0 ? zoomBy(factor, m_room.center()) : fit(); });
}

void PicturePort::setContent(const QSizeF& content, const QRectF& room, qreal scale)
{
    m_content = content;
    m_room = room;
    m_scale = scale;
    arrange();
}

void PicturePort::reset()
{
    m_chosenZoom.reset();
    m_isFitted = false;
    setContent({}, m_room, m_scale);
}

void PicturePort::arrange()
{
    using namespace picture_port_detail;
    const auto whole = m_content * m_scale;
    const auto share = [](qreal room, qreal needed) { return needed > room + 0.5 ? std::max(room, 1.0) / needed : 1; };
    const qreal wide = share(m_room.width(), whole.width()),
                all = std::min(wide, share(m_room.height(), whole.height()));
    const bool isFitted = m_isFitted || m_isAlwaysFitted || all >= readableZoom;
    m_zoom = m_chosenZoom.value_or(isFitted ? all : std::max(wide, readableZoom));
    m_buttons->adjustSize();
    const auto over = [](qreal needed, qreal room) { return std::max(0, int(needed - room)); };
    const int across = over(whole.width() * m_zoom, m_picture.width());
    const int down = over(whole.height() * m_zoom, m_picture.height() - m_room.top());
    const int thick = m_down->sizeHint().width(), wideness = m_picture.width(), highness = m_picture.height();
    m_across->setRange(0, across);
    m_across->setPageStep(wideness);
    m_across->setGeometry(0, highness - thick, wideness - thick, thick);
    m_across->setVisible(across > 0);
    // extra range to scroll content out from under the buttons
    m_down->setRange(0, down > 0 ? down + m_buttons->height() : 0);
    m_down->setPageStep(int(m_room.height()));
    m_down->setGeometry(wideness - thick, 0, thick, highness - thick);
    m_down->setVisible(down > 0);
    m_buttons->move(wideness - thick - m_buttons->width() - 2, highness - thick - m_buttons->height());
    m_buttons->setVisible(!m_isAlwaysFitted && (m_wantsButtons || m_chosenZoom || all < readableZoom));
    Q_EMIT moved();
}

QTransform PicturePort::transform() const
{
    const auto free = (m_room.size() - m_content * scale()).expandedTo({0, 0}) / 2;
    return {scale(), 0, 0, scale(), std::floor(free.width()) - m_across->value(),
        m_room.top() + std::floor(free.height()) - m_down->value()};
}

QRect PicturePort::covered() const
{
    return m_buttons->isHidden() || m_chosenZoom || m_down->maximum() > 0 ? QRect() : m_buttons->geometry();
}

void PicturePort::zoomBy(qreal factor, const QPointF& around)
{
    using namespace picture_port_detail;
    const auto held = transform().inverted().map(around);
    m_chosenZoom = std::clamp(m_zoom * factor, std::min(zoomMin, m_zoom), zoomMax);
    arrange();
    scrollBy(transform().map(held) - around);
}

void PicturePort::fit()
{
    m_chosenZoom.reset();
    m_isFitted = true;
    arrange();
}

void PicturePort::scrollBy(const QPointF& pixels)
{
    m_across->setValue(m_across->value() + qRound(pixels.x()));
    m_down->setValue(m_down->value() + qRound(pixels.y()));
}

void PicturePort::reveal(const QRectF& area)
{
    const auto needed = [](qreal from, qreal to, qreal begin, qreal end) {
        return std::min(from - begin, std::max(0.0, to - end));
    };
    scrollBy({needed(area.left(), area.right(), 0, m_picture.width()),
        needed(area.top(), area.bottom(), m_room.top(), m_picture.height())});
}

bool PicturePort::takeKey(int key)
{
    using picture_port_detail::zoomStep;
    if (key == Qt::Key_Plus || key == Qt::Key_Equal || key == Qt::Key_Minus)
        zoomBy(key == Qt::Key_Minus ? 1 / zoomStep : zoomStep, m_room.center());
    else if (key == Qt::Key_0)
        fit();
    else if ((key == Qt::Key_PageUp || key == Qt::Key_PageDown) && m_down->maximum() > 0)
        scrollBy({0, m_room.height() * (key == Qt::Key_PageUp ? -0.8 : 0.8)});
    else
        return false;
    return true;
}

bool PicturePort::take(QEvent& event)
{
    using namespace picture_port_detail;
    if (m_isAlwaysFitted)
        return false;
    if (event.type() == QEvent::KeyPress) {
        const auto& key = static_cast<QKeyEvent&>(event);
        return !key.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier) && takeKey(key.key());
    }
#if QT_CONFIG(gestures)
    if (event.type() == QEvent::NativeGesture) { // touchpad gesture
        const auto& gesture = static_cast<QNativeGestureEvent&>(event);
        if (gesture.gestureType() == Qt::ZoomNativeGesture)
            zoomBy(1 + gesture.value(), gesture.position());
        return true;
    }
#endif
    if (event.type() != QEvent::Wheel)
        return false;
    const auto& wheel = static_cast<QWheelEvent&>(event);
    const auto turn = QPointF(wheel.angleDelta()) / notch;
    if (wheel.modifiers().testFlag(Qt::ControlModifier))
        zoomBy(std::pow(zoomStep, turn.y()), wheel.position());
    else if (m_across->maximum() > 0 || m_down->maximum() > 0)
        scrollBy(-pixelsPerNotch * (wheel.modifiers().testFlag(Qt::ShiftModifier) ? turn.transposed() : turn));
    else
        return false;
    event.accept();
    return true;
}

} // namespace halab::app
