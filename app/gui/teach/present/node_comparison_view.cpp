#include "gui/teach/present/node_comparison_view.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/lab_controller.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

// As multiples of the font size.
constexpr qreal cardHeaderHeight = 2.6, cardPadding = 0.9, lineHeight = 1.45, identicalNoticeSize = 1.3;

const lab::NodeView* nodeOf(const lab::SnapshotPtr& snapshot, const QString& name)
{
    return snapshot ? snapshot->node(name.toStdString()) : nullptr;
}

} // namespace

NodeComparisonView::NodeComparisonView(LabController& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void NodeComparisonView::setFontPixels(int pixels)
{
    m_fontPixels = pixels;
    update();
}

void NodeComparisonView::showComparison(const ProjectorContent& content, const lab::SnapshotPtr& snapshot)
{
    const bool hasChanged = content != m_content;
    m_content = content;
    m_snapshot = snapshot;
    if (content.comparesConfigurations) {
        if (hasChanged)
            fetchSettings();
        return;
    }
    const auto* left = nodeOf(snapshot, content.left);
    const auto* right = nodeOf(snapshot, content.right);
    m_sides = left && right ? compareNodes(*left, *right) : SideBySideComparison();
    m_hasIdenticalSettings = false;
    update();
}

void NodeComparisonView::fetchSettings()
{
    m_sides = {};
    m_hasIdenticalSettings = false;
    m_controller.settings(m_content.left, this, [this, pair = m_content](const lab::NodeSettings& left) {
        m_controller.settings(pair.right, this, [this, pair, left](const lab::NodeSettings& right) {
            if (pair != m_content)
                return;
            m_sides = compareSettings(left, right);
            m_hasIdenticalSettings = m_sides.differences == 0;
            update();
        });
    });
}

void NodeComparisonView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), Theme::instance().colors().canvas);
    const qreal gap = m_fontPixels, columnWidth = (width() - gap) / 2;
    paintSide(painter, QRectF(0, 0, columnWidth, height()), m_content.left, m_sides.left);
    paintSide(painter, QRectF(columnWidth + gap, 0, columnWidth, height()), m_content.right, m_sides.right);
    if (!m_hasIdenticalSettings)
        return;
    auto font = Theme::font(1, QFont::DemiBold);
    font.setPixelSize(int(identicalNoticeSize * m_fontPixels));
    painter.setFont(font);
    painter.setPen(Theme::instance().colors().ok);
    const auto text = tr("Both run with the same files and flags");
    const QRectF textRect =
        QFontMetricsF(font).boundingRect(rect(), Qt::AlignCenter, text).adjusted(-gap, -gap / 2, gap, gap / 2);
    painter.fillRect(textRect, Theme::instance().colors().canvas);
    painter.drawText(rect(), Qt::AlignCenter, text);
}

void NodeComparisonView::paintSide(
    QPainter& painter, const QRectF& box, const QString& name, const QList<SideBySideLine>& lines) const
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    painter.setPen(QPen(colors.hairline, 2));
    painter.setBrush(colors.panel);
    painter.drawRoundedRect(box.adjusted(1, 1, -1, -1), 16, 16);
    const qreal padding = cardPadding * m_fontPixels, head = cardHeaderHeight * m_fontPixels;
    qreal left = box.left() + padding;
    if (const auto* node = nodeOf(m_snapshot, name)) {
        const QRectF shape(left, box.top() + padding * 0.7, head * 0.7, head * 0.7);
        const bool hasPosition = node->kind == lab::NodeKind::Alertmanager && node->position >= 0;
        drawNodeShape(
            painter, shape, node->kind, node->state, hasPosition ? QString::number(node->position) : QString());
        left = shape.right() + padding * 0.7;
    }
    auto font = Theme::font(1, QFont::DemiBold);
    font.setPixelSize(m_fontPixels);
    painter.setFont(font);
    painter.setPen(colors.text);
    painter.drawText(QRectF(left, box.top() + padding * 0.35, box.right() - left - padding, head * 0.95),
        Qt::AlignLeft | Qt::AlignVCenter, name);
    if (lines.isEmpty())
        return;
    // Use the largest font in which all lines fit, but keep it readable from a distance.
    const QRectF body = box.adjusted(padding, head + padding * 0.4, -padding, -padding * 0.7);
    const qreal largest = 1, smallest = m_content.comparesConfigurations ? 0.75 : 0.9;
    const qreal pixels = std::clamp(
        body.height() / (double(lines.size()) * lineHeight), smallest * m_fontPixels, largest * m_fontPixels);
    auto text = m_content.comparesConfigurations ? Theme::mono() : Theme::font();
    text.setPixelSize(int(pixels));
    const QFontMetricsF metrics(text);
    painter.setFont(text);
    qreal top = body.top();
    for (const auto& line : lines) {
        const QRectF row(body.left(), top, body.width(), pixels * lineHeight);
        if (row.bottom() > body.bottom() + 1)
            break;
        const auto background = line.isDifferent ? theme.soft(colors.pending) : colors.panel;
        if (line.isDifferent) {
            painter.fillRect(row.adjusted(-padding * 0.4, 0, padding * 0.4, 0), background);
            painter.fillRect(QRectF(row.left() - padding * 0.4, row.top(), 5, row.height()), colors.pending);
        }
        painter.setPen(theme.readable(colors.text, background));
        painter.drawText(
            row, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(line.text, Qt::ElideRight, row.width()));
        top += row.height();
    }
}

} // namespace halab::app
