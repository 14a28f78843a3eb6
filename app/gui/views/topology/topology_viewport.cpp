#include "gui/views/topology/topology_viewport.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/touch_gestures.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QScrollBar>
#include <QToolButton>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

constexpr qreal zoomMin = 0.1, zoomMax = 4, zoomStep = 1.2;
/// The smallest zoom at which text is legible. A larger diagram scrolls, unless the view is told to fit all of it.
constexpr qreal readableZoom = 0.8;
constexpr qreal overviewZoom = 0.5; ///< The smallest zoom at which cards can be told apart.
/// A view that is lower than this, and several times as wide, is the strip above an open file. It shows all cards of an
/// exercise while their names stay legible, and then has no room for the zoom buttons.
constexpr qreal stripHeightMaxEm = 14, stripAspectMin = 4, stripZoomMin = 0.7;
constexpr qreal phoneWidthMaxEm = 32; ///< In a narrower window, the diagram shrinks rather than scroll sideways.
constexpr qreal wheelAnglePerNotch = 120, pixelsPerNotch = 60;

} // namespace

TopologyViewport::TopologyViewport(QWidget& view)
    : QObject(&view)
    , m_view(view)
    , m_horizontalBar(new QScrollBar(Qt::Horizontal, &view))
    , m_verticalBar(new QScrollBar(Qt::Vertical, &view))
    , m_zoomButtons(new QFrame(&view))
{
    for (auto* bar : {m_horizontalBar, m_verticalBar}) {
        bar->setRange(0, 0);
        bar->setSingleStep(int(pixelsPerNotch / 3));
        bar->setCursor(Qt::ArrowCursor);
        bar->hide();
        connect(bar, &QScrollBar::valueChanged, this, &TopologyViewport::transformChanged);
    }
    auto* row = new QHBoxLayout(m_zoomButtons);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(4);
    addButton("pictureSmaller", QStringLiteral("−"), tr("Zoom out (−)"), 1 / zoomStep);
    addButton("pictureLarger", QStringLiteral("+"), tr("Zoom in (+)"), zoomStep);
    addButton("pictureFit", tr("Fit"), tr("Fit the whole topology into view (0)"), 0);
    m_zoomButtons->setCursor(Qt::ArrowCursor);
    m_zoomButtons->hide();
    TouchGestures::enablePinchZoom(view);
}

/// Adds a button that zooms by `factor`, or zooms to fit if `factor` is 0.
void TopologyViewport::addButton(const char* name, const QString& text, const QString& toolTip, qreal factor)
{
    auto* button = new QToolButton(m_zoomButtons);
    button->setObjectName(QString::fromLatin1(name));
    button->setText(text);
    button->setToolTip(toolTip);
    button->setAccessibleName(toolTip);
    button->setProperty("kind", "step");
    button->setFocusPolicy(Qt::StrongFocus);
    m_zoomButtons->layout()->addWidget(button);
    connect(button, &QToolButton::clicked, this,
        [this, factor] { factor > 0 ? zoomBy(factor, m_layoutArea.center()) : zoomToFit(); });
}

void TopologyViewport::setContent(const QSizeF& content, const QRectF& layoutArea, qreal scale)
{
    m_contentSize = content;
    m_layoutArea = layoutArea;
    m_scale = scale;
    updateZoomAndControls();
}

void TopologyViewport::reset()
{
    m_userZoom.reset();
    m_isFitted = false;
    setContent({}, m_layoutArea, m_scale);
}

void TopologyViewport::updateZoomAndControls()
{
    const auto scaledSize = m_contentSize * m_scale;
    const auto fitRatio = [](qreal available, qreal needed) {
        return needed > available + 0.5 ? std::max(available, 1.0) / needed : 1;
    };
    const qreal widthFitZoom = fitRatio(m_layoutArea.width(), scaledSize.width()),
                fitZoom = std::min(widthFitZoom, fitRatio(m_layoutArea.height(), scaledSize.height()));
    const bool isStrip = !m_showsCluster && m_view.height() < stripHeightMaxEm * Theme::letter() &&
        m_view.width() > stripAspectMin * m_view.height() && fitZoom >= stripZoomMin;
    const bool isOnPhone = m_view.window()->width() < phoneWidthMaxEm * Theme::letter();
    const bool isFitted =
        isStrip || m_isFitted || m_isAlwaysFitted || fitZoom >= (m_showsCluster ? overviewZoom : readableZoom);
    m_zoom = m_userZoom.value_or(isFitted ? fitZoom : std::max(widthFitZoom, isOnPhone ? overviewZoom : readableZoom));
    m_zoomButtons->adjustSize();
    const auto overflow = [](qreal needed, qreal available) { return std::max(0, int(needed - available)); };
    const int overflowX = overflow(scaledSize.width() * m_zoom, m_view.width());
    const int overflowY = overflow(scaledSize.height() * m_zoom, m_view.height());
    const int barThickness = m_verticalBar->sizeHint().width(), viewWidth = m_view.width(),
              viewHeight = m_view.height();
    m_horizontalBar->setRange(0, overflowX);
    m_horizontalBar->setPageStep(viewWidth);
    m_horizontalBar->setGeometry(0, viewHeight - barThickness, viewWidth - barThickness, barThickness);
    m_horizontalBar->setVisible(overflowX > 0);
    // extra range to scroll content out from under the buttons
    m_verticalBar->setRange(0, overflowY > 0 ? overflowY + m_zoomButtons->height() : 0);
    m_verticalBar->setPageStep(int(m_layoutArea.height()));
    m_verticalBar->setGeometry(viewWidth - barThickness, 0, barThickness, viewHeight - barThickness);
    m_verticalBar->setVisible(overflowY > 0);
    m_zoomButtons->move(
        viewWidth - barThickness - m_zoomButtons->width() - 2, viewHeight - barThickness - m_zoomButtons->height());
    m_zoomButtons->setVisible(
        !m_isAlwaysFitted && (m_showsCluster || m_userZoom || (fitZoom < readableZoom && !isStrip)));
    Q_EMIT transformChanged();
}

QTransform TopologyViewport::transform() const
{
    const auto margin = (m_layoutArea.size() - m_contentSize * scale()).expandedTo({0, 0}) / 2;
    return {scale(), 0, 0, scale(), std::floor(margin.width()) - m_horizontalBar->value(),
        std::floor(margin.height()) - m_verticalBar->value()};
}

QRect TopologyViewport::areaUnderButtons() const
{
    return m_zoomButtons->isHidden() || m_userZoom || m_verticalBar->maximum() > 0 ? QRect()
                                                                                   : m_zoomButtons->geometry();
}

void TopologyViewport::zoomBy(qreal factor, const QPointF& around)
{
    const auto anchor = transform().inverted().map(around);
    m_userZoom = std::clamp(m_zoom * factor, std::min(zoomMin, m_zoom), zoomMax);
    updateZoomAndControls();
    scrollBy(transform().map(anchor) - around);
    Q_EMIT zoomed();
}

void TopologyViewport::zoomToFit()
{
    m_userZoom.reset();
    m_isFitted = true;
    updateZoomAndControls();
    Q_EMIT fitted();
}

void TopologyViewport::scrollBy(const QPointF& pixels)
{
    m_horizontalBar->setValue(m_horizontalBar->value() + qRound(pixels.x()));
    m_verticalBar->setValue(m_verticalBar->value() + qRound(pixels.y()));
}

void TopologyViewport::ensureVisible(const QRectF& area)
{
    const auto scrollDistance = [](qreal from, qreal to, qreal begin, qreal end) {
        return std::min(from - begin, std::max(0.0, to - end));
    };
    scrollBy({scrollDistance(area.left(), area.right(), 0, m_view.width()),
        scrollDistance(area.top(), area.bottom(), 0, m_view.height())});
}

bool TopologyViewport::handleKey(int key)
{
    if (key == Qt::Key_Plus || key == Qt::Key_Equal || key == Qt::Key_Minus)
        zoomBy(key == Qt::Key_Minus ? 1 / zoomStep : zoomStep, m_layoutArea.center());
    else if (key == Qt::Key_0)
        zoomToFit();
    else if ((key == Qt::Key_PageUp || key == Qt::Key_PageDown) && m_verticalBar->maximum() > 0)
        scrollBy({0, m_layoutArea.height() * (key == Qt::Key_PageUp ? -0.8 : 0.8)});
    else
        return false;
    return true;
}

bool TopologyViewport::handleEvent(QEvent& event)
{
    if (m_isAlwaysFitted)
        return false;
    if (event.type() == QEvent::KeyPress) {
        const auto& key = static_cast<QKeyEvent&>(event);
        return !key.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier) && handleKey(key.key());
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
    const auto notches = QPointF(wheel.angleDelta()) / wheelAnglePerNotch;
    if (wheel.modifiers().testFlag(Qt::ControlModifier))
        zoomBy(std::pow(zoomStep, notches.y()), wheel.position());
    else if (m_horizontalBar->maximum() > 0 || m_verticalBar->maximum() > 0)
        scrollBy(-pixelsPerNotch * (wheel.modifiers().testFlag(Qt::ShiftModifier) ? notches.transposed() : notches));
    else
        return false;
    event.accept();
    return true;
}

} // namespace halab::app
