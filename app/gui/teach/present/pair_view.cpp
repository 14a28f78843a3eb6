#include "gui/teach/present/pair_view.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/lab_controller.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// As multiples of the font size.
constexpr qreal headHeight = 2.6, cardPadding = 0.9, lineHeight = 1.45, sameSize = 1.3;

const lab::NodeView* nodeOf(const lab::SnapshotPtr& snapshot, const QString& name)
{
    if (!snapshot)
        return nullptr;
    const auto found = std::ranges::find(snapshot->nodes, name.toStdString(), &lab::NodeView::name);
    return found == snapshot->nodes.end() ? nullptr : &*found;
}

} // namespace

PairView::PairView(LabController& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void PairView::setLetters(int pixels)
{
    m_pixels = pixels;
    update();
}

void PairView::showPair(const Pair& pair, const lab::SnapshotPtr& snapshot)
{
    const bool isOther = pair != m_pair;
    m_pair = pair;
    m_snapshot = snapshot;
    if (pair.areConfigurations) {
        if (isOther)
            askForSettings();
        return;
    }
    const auto* left = nodeOf(snapshot, pair.left);
    const auto* right = nodeOf(snapshot, pair.right);
    m_sides = left && right ? compareNodes(*left, *right) : PairSides();
    m_isSame = false;
    update();
}

void PairView::askForSettings()
{
    m_sides = {};
    m_isSame = false;
    m_controller.settings(m_pair.left, this, [this, pair = m_pair](const lab::NodeSettings& left) {
        m_controller.settings(pair.right, this, [this, pair, left](const lab::NodeSettings& right) {
            if (pair != m_pair)
                return;
            m_sides = compareSettings(left, right);
            m_isSame = m_sides.differences == 0;
            update();
        });
    });
}

void PairView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), Theme::instance().colors().canvas);
    const qreal gap = m_pixels, wide = (width() - gap) / 2;
    paintSide(painter, QRectF(0, 0, wide, height()), m_pair.left, m_sides.left);
    paintSide(painter, QRectF(wide + gap, 0, wide, height()), m_pair.right, m_sides.right);
    if (!m_isSame)
        return;
    auto font = Theme::font(1, QFont::DemiBold);
    font.setPixelSize(int(sameSize * m_pixels));
    painter.setFont(font);
    painter.setPen(Theme::instance().colors().ok);
    const auto text = tr("Both run with the same files and flags");
    const QRectF words =
        QFontMetricsF(font).boundingRect(rect(), Qt::AlignCenter, text).adjusted(-gap, -gap / 2, gap, gap / 2);
    painter.fillRect(words, Theme::instance().colors().canvas);
    painter.drawText(rect(), Qt::AlignCenter, text);
}

void PairView::paintSide(QPainter& painter, const QRectF& box, const QString& name, const QList<PairLine>& lines) const
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    painter.setPen(QPen(colors.hairline, 2));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(box.adjusted(1, 1, -1, -1), 16, 16);
    const qreal padding = cardPadding * m_pixels, head = headHeight * m_pixels;
    qreal left = box.left() + padding;
    if (const auto* node = nodeOf(m_snapshot, name)) {
        const QRectF shape(left, box.top() + padding * 0.7, head * 0.7, head * 0.7);
        const bool hasPlace = node->kind == lab::NodeKind::Alertmanager && node->position >= 0;
        drawNodeShape(painter, shape, node->kind, node->state, hasPlace ? QString::number(node->position) : QString());
        left = shape.right() + padding * 0.7;
    }
    auto font = Theme::font(1, QFont::DemiBold);
    font.setPixelSize(m_pixels);
    painter.setFont(font);
    painter.setPen(colors.text);
    painter.drawText(QRectF(left, box.top() + padding * 0.35, box.right() - left - padding, head * 0.95),
        Qt::AlignLeft | Qt::AlignVCenter, name);
    if (lines.isEmpty())
        return;
    // Use the largest font in which all lines fit, but keep it readable from a distance.
    const QRectF body = box.adjusted(padding, head + padding * 0.4, -padding, -padding * 0.7);
    const qreal largest = 1, smallest = m_pair.areConfigurations ? 0.75 : 0.9;
    const qreal pixels =
        std::clamp(body.height() / (double(lines.size()) * lineHeight), smallest * m_pixels, largest * m_pixels);
    auto text = m_pair.areConfigurations ? Theme::mono() : Theme::font();
    text.setPixelSize(int(pixels));
    const QFontMetricsF metrics(text);
    painter.setFont(text);
    qreal top = body.top();
    for (const auto& line : lines) {
        const QRectF row(body.left(), top, body.width(), pixels * lineHeight);
        if (row.bottom() > body.bottom() + 1)
            break;
        const auto ground = line.isDifferent ? theme.soft(colors.pending) : colors.panel;
        if (line.isDifferent) {
            painter.fillRect(row.adjusted(-padding * 0.4, 0, padding * 0.4, 0), ground);
            painter.fillRect(QRectF(row.left() - padding * 0.4, row.top(), 5, row.height()), colors.pending);
        }
        painter.setPen(theme.readable(colors.text, ground));
        painter.drawText(
            row, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(line.text, Qt::ElideRight, row.width()));
        top += row.height();
    }
}

} // namespace halab::app
