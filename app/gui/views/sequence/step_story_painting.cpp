// The painting code of StepStoryView.

#include "gui/kit/theme/theme.h"
#include "gui/session/run_mark.h"
#include "gui/views/sequence/step_story_view.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

using StoryBlockKind = lab::StoryBlock::Kind;
using StoryBlockShape = PlacedBlock::Shape;

struct StoryBlockStyle {
    const char* colorName = "";
    /// The icon for a timeline entry that is drawn as a single event rather than as a bar or tick.
    RunMark::Icon icon = {};
};

StoryBlockStyle storyBlockStyle(const lab::StoryBlock& block)
{
    if (block.isFailed)
        return {"alert", Symbol::Cross};
    if (block.notificationKind == explain::NotificationKind::FalseResolved)
        return {"pending", Symbol::Warning};
    if (block.notificationKind == explain::NotificationKind::Outdated)
        return {"alert", Symbol::Clock};
    const auto envelope = block.isResolved ? Glyph::NotificationResolved : Glyph::NotificationFiring;
    switch (block.kind) {
    case StoryBlockKind::Stopped:
        return {"", Symbol::Stop};
    case StoryBlockKind::Killed:
        return {"", Symbol::Cross};
    case StoryBlockKind::Paused:
        return {"", Symbol::Pause};
    case StoryBlockKind::Started:
        return {"ok", Symbol::Play};
    case StoryBlockKind::TargetUp:
        return {"ok", Symbol::Check};
    case StoryBlockKind::Resolved:
    case StoryBlockKind::Dropped:
        return {"ok", Glyph::AlertResolved};
    case StoryBlockKind::Link: // a repaired link has no duration
        return block.from == block.to ? StoryBlockStyle{"ok", Symbol::Check}
                                      : StoryBlockStyle{"alert", Symbol::TornLink};
    case StoryBlockKind::Pending:
    case StoryBlockKind::Firing:
    case StoryBlockKind::Resent:
    case StoryBlockKind::AlertArrival:
        return {"alert", Glyph::AlertFiring};
    case StoryBlockKind::Failed:
    case StoryBlockKind::Undelivered:
    case StoryBlockKind::TargetDown:
    case StoryBlockKind::Retry:
    case StoryBlockKind::FailedRetry:
        return {"alert", Symbol::Cross};
    case StoryBlockKind::GroupWait:
    case StoryBlockKind::Flush:
        return {"pending"};
    case StoryBlockKind::PeerWait:
    case StoryBlockKind::LogEntry:
        return {"gossip", Glyph::LogEntry};
    case StoryBlockKind::Silence:
        return {"gossip", Glyph::Silence};
    case StoryBlockKind::NotSent:
        return {"gossip", Symbol::Minus};
    case StoryBlockKind::LostPeer:
        return {"gossip", Glyph::Membership};
    case StoryBlockKind::Notification:
    case StoryBlockKind::Received:
        return {explain::isUnwanted(block.notificationKind) ? "alert" : "notification", envelope};
    case StoryBlockKind::Changed:
        return {"", Symbol::Reset};
    case StoryBlockKind::ClockSkewed:
        return {"", Symbol::Clock};
    case StoryBlockKind::RemoteWrite:
        return {"scrape", Glyph::Samples};
    case StoryBlockKind::Scrape:
        break;
    }
    return {"scrape"};
}

QColor storyBlockColor(const lab::StoryBlock& block)
{
    return Theme::instance().meaning(QLatin1String(storyBlockStyle(block).colorName));
}

QColor storyBarFill(const lab::StoryBlock& bar)
{
    return bar.kind == StoryBlockKind::Firing ? storyBlockColor(bar) : Theme::instance().soft(storyBlockColor(bar));
}

/// Several timeline entries may be merged into the one shape `placed`. Returns the entry that determines the shape's
/// colour and icon: the first failure or unwanted notification, or else the first entry.
const lab::StoryBlock& representativeBlock(const PlacedBlock& placed)
{
    const auto found = std::ranges::find_if(placed.blocks,
        [](const auto* block) { return block->isFailed || explain::isUnwanted(block->notificationKind); });
    return found == placed.blocks.end() ? placed.block() : **found;
}

} // namespace

void StepStoryView::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(viewport());
    const auto& colors = Theme::instance().colors();
    painter.fillRect(viewport()->rect(), colors.panel);
    if (m_layout.rows.empty())
        return;
    paintAxis(painter);
    painter.setFont(m_sizes.font);
    for (const auto& row : m_layout.rows)
        paintRow(painter, row);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto paintAll = [&](StoryBlockShape shape, auto paint) {
        for (const auto& placed : placedBlocks())
            if (placed.shape == shape && isLineVisible(placed.line))
                (this->*paint)(painter, placed);
    };
    paintAll(StoryBlockShape::Tick, &StepStoryView::paintTick);
    paintAll(StoryBlockShape::Bar, &StepStoryView::paintBar);
    paintAll(StoryBlockShape::Mark, &StepStoryView::paintMark);
    for (const auto shape : {StoryBlockShape::Tick, StoryBlockShape::Bar, StoryBlockShape::Mark})
        paintAll(shape, &StepStoryView::paintLabel);
    const auto* placed = selectedBlock();
    if (!placed || !hasFocus() || !isLineVisible(placed->line))
        return;
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(colors.accent, 2));
    painter.drawRoundedRect(boxOf(*placed).adjusted(-2, -2, 2, 2), m_sizes.padding, m_sizes.padding);
}

/// Paints the start of each step, then the time labels that still fit.
void StepStoryView::paintAxis(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const QFontMetricsF metrics(m_sizes.axisFont);
    const qreal bottom = m_sizes.axisHeight + m_layout.visibleLineCount * m_layout.lineHeight;
    std::vector<QRectF> occupied;
    const auto drawGridLine = [&](qreal x, const QString& text, const QPen& line, const QColor& color) {
        painter.setPen(line);
        painter.drawLine(QPointF(std::round(x), m_sizes.axisHeight - 2), QPointF(std::round(x), bottom));
        const qreal width = metrics.horizontalAdvance(text) + 2 * m_sizes.padding;
        const QRectF box(x - width / 2, 0, width, m_sizes.axisHeight - 1);
        if (box.left() < 0 || std::ranges::any_of(occupied, [&](const QRectF& other) { return other.intersects(box); }))
            return;
        occupied.push_back(box);
        painter.setPen(color);
        painter.drawText(box, Qt::AlignCenter, text);
    };
    painter.setFont(m_sizes.axisFont);
    const auto& steps = m_reader.steps();
    for (auto number = steps.size(); number > 0; --number)
        if (const auto from = steps[number - 1].from; from >= m_scale.from && from <= std::min(m_scale.to, m_part.from))
            drawGridLine(m_scale.xOf(from), tr("step %1").arg(number), QPen(colors.muted, 1, Qt::DotLine), colors.text);
    for (const auto& time :
        computeRulerMarks(m_scale, m_labStartTime, 2 * metrics.horizontalAdvance(QStringLiteral("00:00"))))
        drawGridLine(time.x, time.text, QPen(colors.hairline), colors.muted);
}

void StepStoryView::paintRow(QPainter& painter, const PlacedStoryRow& row) const
{
    const auto& colors = Theme::instance().colors();
    const auto box = nameBoxOf(row);
    if (box.isEmpty())
        return;
    painter.setPen(colors.hairline);
    painter.drawLine(QPointF(leftMargin, box.top() - 1), QPointF(viewport()->width() - leftMargin, box.top() - 1));
    painter.setPen(row.row->blocks.empty() ? colors.muted : colors.text);
    painter.drawText(box.adjusted(0, 0, 0, -m_sizes.tickStripHeight), Qt::AlignVCenter | Qt::AlignLeft,
        QFontMetricsF(m_sizes.font).elidedText(rowName(*row.row), Qt::ElideRight, box.width()));
}

/// Paints the marker of a routine event. A scrape is a dot, or a cross if it failed. A flush or a failed retry is a
/// vertical line with a triangular base, which stays visible below any bar.
void StepStoryView::paintTick(QPainter& painter, const PlacedBlock& placed) const
{
    const auto& block = representativeBlock(placed);
    const auto color = storyBlockColor(block);
    const auto box = boxOf(placed);
    const auto middle = box.center();
    const qreal radius = std::min(box.width(), box.height()) / 2 - 0.5;
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    if (block.kind != StoryBlockKind::Scrape) {
        const qreal top = placed.labelBox.top() + linesTop();
        painter.drawRect(QRectF(middle.x() - 1, top, 2, box.bottom() - top));
        painter.drawPolygon(QPolygonF{{middle.x(), box.top() - 1}, box.bottomRight(), box.bottomLeft()});
    } else if (block.isFailed) {
        painter.setPen(QPen(color, radius / 2));
        for (const qreal dy : {-radius, radius})
            painter.drawLine(middle - QPointF(radius, dy), middle + QPointF(radius, dy));
    } else {
        painter.drawEllipse(middle, radius, radius);
    }
}

void StepStoryView::paintBar(QPainter& painter, const PlacedBlock& placed) const
{
    const auto box = boxOf(placed);
    const qreal inset = std::min(1.0, box.width() / 4), radius = m_sizes.tickStripHeight;
    painter.setPen(Qt::NoPen);
    painter.setBrush(storyBarFill(placed.block()));
    painter.drawRoundedRect(box.adjusted(inset, 0, -inset, 0), radius, radius);
}

void StepStoryView::paintMark(QPainter& painter, const PlacedBlock& placed) const
{
    const auto& theme = Theme::instance();
    const auto& block = representativeBlock(placed);
    const auto style = storyBlockStyle(block);
    const auto color = storyBlockColor(block);
    const auto box = boxOf(placed);
    painter.setPen(explain::isUnwanted(block.notificationKind) ? QPen(color, 1.6) : QPen(Qt::NoPen));
    painter.setBrush(theme.colors().panel);
    painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), m_sizes.tickStripHeight, m_sizes.tickStripHeight);
    drawRunMark(painter, QPointF(box.left() + m_sizes.markWidth / 2, box.center().y()), m_sizes.markWidth * 0.68,
        {.icon = style.icon, .colorName = QLatin1String(style.colorName), .text = {}});
    if (placed.blocks.size() == 1)
        return;
    painter.setPen(theme.readable(color, theme.colors().panel));
    painter.drawText(box.adjusted(m_sizes.markWidth, 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft,
        QString::number(placed.blocks.size()));
}

void StepStoryView::paintLabel(QPainter& painter, const PlacedBlock& placed) const
{
    if (placed.label.isEmpty())
        return;
    const auto& theme = Theme::instance();
    const auto box = placed.labelBox.translated(0, linesTop());
    const auto background = placed.backgroundBar ? storyBarFill(*placed.backgroundBar) : theme.colors().panel;
    if (!placed.backgroundBar)
        painter.fillRect(box, background); // keeps grid lines from crossing the text
    const QColor contrastColor =
        Theme::contrast(Qt::white, background) > Theme::contrast(Qt::black, background) ? Qt::white : Qt::black;
    const bool isOnSolidBar = placed.backgroundBar && placed.backgroundBar->kind == StoryBlockKind::Firing;
    painter.setPen(isOnSolidBar ? contrastColor : theme.readable(storyBlockColor(placed.block()), background));
    painter.drawText(box, Qt::AlignVCenter | Qt::AlignLeft, placed.label);
}

} // namespace halab::app
