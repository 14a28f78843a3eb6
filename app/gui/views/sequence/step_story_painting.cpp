// The painting code of StepStoryView.

#include "gui/kit/theme/theme.h"
#include "gui/session/run_mark.h"
#include "gui/views/sequence/step_story_view.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace story_painting {

using Kind = lab::StoryBlock::Kind;
using Shape = PlacedBlock::Shape;

struct Look {
    const char* meaning = "";
    RunMark::Picture picture = {}; ///< Used when the block is drawn as a mark.
};

Look lookOf(const lab::StoryBlock& block)
{
    if (block.isFailed)
        return {"alert", Symbol::Cross};
    if (block.judged == explain::NotificationKind::FalseResolved)
        return {"pending", Symbol::Warning};
    if (block.judged == explain::NotificationKind::Outdated)
        return {"alert", Symbol::Clock};
    const auto envelope = block.isResolved ? Glyph::NotificationResolved : Glyph::NotificationFiring;
    switch (block.kind) {
    case Kind::Stopped:
        return {"", Symbol::Stop};
    case Kind::Killed:
        return {"", Symbol::Cross};
    case Kind::Paused:
        return {"", Symbol::Pause};
    case Kind::Back:
        return {"ok", Symbol::Play};
    case Kind::TargetBack:
        return {"ok", Symbol::Check};
    case Kind::Resolved:
    case Kind::Dropped:
        return {"ok", Glyph::AlertResolved};
    case Kind::Link: // a repaired link has no duration
        return block.from == block.to ? Look{"ok", Symbol::Check} : Look{"alert", Symbol::TornLink};
    case Kind::Pending:
    case Kind::Firing:
    case Kind::Resent:
    case Kind::Arrival:
        return {"alert", Glyph::AlertFiring};
    case Kind::Failed:
    case Kind::Undelivered:
    case Kind::Target:
    case Kind::Retry:
    case Kind::FailedRetry:
        return {"alert", Symbol::Cross};
    case Kind::GroupWait:
    case Kind::Flush:
        return {"pending"};
    case Kind::TurnWait:
    case Kind::LogEntry:
        return {"gossip", Glyph::LogEntry};
    case Kind::Silence:
        return {"gossip", Glyph::Silence};
    case Kind::NotSent:
        return {"gossip", Symbol::Minus};
    case Kind::LostPeer:
        return {"gossip", Glyph::Membership};
    case Kind::Notification:
    case Kind::Received:
        return {explain::isUnwanted(block.judged) ? "alert" : "notification", envelope};
    case Kind::Changed:
        return {"", Symbol::Reset};
    case Kind::Skewed:
        return {"", Symbol::Clock};
    case Kind::Samples:
        return {"scrape", Glyph::Samples};
    case Kind::Scrape:
        break;
    }
    return {"scrape"};
}

QColor colorOf(const lab::StoryBlock& block) { return Theme::instance().meaning(QLatin1String(lookOf(block).meaning)); }

QColor fillOf(const lab::StoryBlock& bar)
{
    return bar.kind == Kind::Firing ? colorOf(bar) : Theme::instance().soft(colorOf(bar));
}

/// Returns the block that determines the appearance of a merged group: the first failed or unwanted one, otherwise the
/// first.
const lab::StoryBlock& foremost(const PlacedBlock& one)
{
    const auto found = std::ranges::find_if(
        one.blocks, [](const auto* block) { return block->isFailed || explain::isUnwanted(block->judged); });
    return found == one.blocks.end() ? one.block() : **found;
}

} // namespace story_painting

void StepStoryView::paintEvent(QPaintEvent* /*event*/)
{
    using story_painting::Shape;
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
    const auto paintAll = [&](Shape shape, auto paint) {
        for (const auto& one : shown())
            if (one.shape == shape && isInSight(one.line))
                (this->*paint)(painter, one);
    };
    paintAll(Shape::Tick, &StepStoryView::paintTick);
    paintAll(Shape::Bar, &StepStoryView::paintBar);
    paintAll(Shape::Mark, &StepStoryView::paintMark);
    for (const auto shape : {Shape::Tick, Shape::Bar, Shape::Mark})
        paintAll(shape, &StepStoryView::paintLabel);
    const auto* one = chosen();
    if (!one || !hasFocus() || !isInSight(one->line))
        return;
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(colors.accent, 2));
    painter.drawRoundedRect(boxOf(*one).adjusted(-2, -2, 2, 2), m_sizes.padding, m_sizes.padding);
}

/// Paints the start of each step, then the time labels that still fit.
void StepStoryView::paintAxis(QPainter& painter) const
{
    const auto& colors = Theme::instance().colors();
    const QFontMetricsF metrics(m_sizes.axisFont);
    const qreal bottom = m_sizes.axis + m_layout.linesInSight * m_layout.line;
    std::vector<QRectF> taken;
    const auto mark = [&](qreal x, const QString& text, const QPen& line, const QColor& color) {
        painter.setPen(line);
        painter.drawLine(QPointF(std::round(x), m_sizes.axis - 2), QPointF(std::round(x), bottom));
        const qreal width = metrics.horizontalAdvance(text) + 2 * m_sizes.padding;
        const QRectF box(x - width / 2, 0, width, m_sizes.axis - 1);
        if (box.left() < 0 || std::ranges::any_of(taken, [&](const QRectF& other) { return other.intersects(box); }))
            return;
        taken.push_back(box);
        painter.setPen(color);
        painter.drawText(box, Qt::AlignCenter, text);
    };
    painter.setFont(m_sizes.axisFont);
    const auto& steps = m_reader.steps();
    for (auto number = steps.size(); number > 0; --number)
        if (const auto from = steps[number - 1].from; from >= m_scale.from && from <= std::min(m_scale.to, m_part.from))
            mark(m_scale.xOf(from), tr("step %1").arg(number), QPen(colors.muted, 1, Qt::DotLine), colors.text);
    for (const auto& time : rulerOf(m_scale, m_start, 2 * metrics.horizontalAdvance(QStringLiteral("00:00"))))
        mark(time.x, time.text, QPen(colors.hairline), colors.muted);
}

void StepStoryView::paintRow(QPainter& painter, const PlacedRow& row) const
{
    const auto& colors = Theme::instance().colors();
    const auto box = nameOf(row);
    if (box.isEmpty())
        return;
    painter.setPen(colors.hairline);
    painter.drawLine(QPointF(edge, box.top() - 1), QPointF(viewport()->width() - edge, box.top() - 1));
    painter.setPen(row.row->blocks.empty() ? colors.muted : colors.text);
    painter.drawText(box.adjusted(0, 0, 0, -m_sizes.foot), Qt::AlignVCenter | Qt::AlignLeft,
        QFontMetricsF(m_sizes.font).elidedText(rowName(*row.row), Qt::ElideRight, box.width()));
}

/// Paints a scrape as a dot, or as a cross if it failed. Other ticks are pins whose base stays visible below any bar.
void StepStoryView::paintTick(QPainter& painter, const PlacedBlock& one) const
{
    const auto& block = story_painting::foremost(one);
    const auto color = story_painting::colorOf(block);
    const auto box = boxOf(one);
    const auto middle = box.center();
    const qreal radius = std::min(box.width(), box.height()) / 2 - 0.5;
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    if (block.kind != story_painting::Kind::Scrape) {
        const qreal top = one.labelBox.top() + linesTop();
        painter.drawRect(QRectF(middle.x() - 1, top, 2, box.bottom() - top));
        painter.drawPolygon(QPolygonF{{middle.x(), box.top() - 1}, box.bottomRight(), box.bottomLeft()});
    } else if (block.isFailed) {
        painter.setPen(QPen(color, radius / 2));
        for (const qreal way : {-radius, radius})
            painter.drawLine(middle - QPointF(radius, way), middle + QPointF(radius, way));
    } else {
        painter.drawEllipse(middle, radius, radius);
    }
}

void StepStoryView::paintBar(QPainter& painter, const PlacedBlock& one) const
{
    const auto box = boxOf(one);
    const qreal air = std::min(1.0, box.width() / 4), round = m_sizes.foot;
    painter.setPen(Qt::NoPen);
    painter.setBrush(story_painting::fillOf(one.block()));
    painter.drawRoundedRect(box.adjusted(air, 0, -air, 0), round, round);
}

void StepStoryView::paintMark(QPainter& painter, const PlacedBlock& one) const
{
    const auto& theme = Theme::instance();
    const auto& block = story_painting::foremost(one);
    const auto look = story_painting::lookOf(block);
    const auto color = story_painting::colorOf(block);
    const auto box = boxOf(one);
    painter.setPen(explain::isUnwanted(block.judged) ? QPen(color, 1.6) : QPen(Qt::NoPen));
    painter.setBrush(theme.colors().panel);
    painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), m_sizes.foot, m_sizes.foot);
    drawRunMark(painter, QPointF(box.left() + m_sizes.mark / 2, box.center().y()), m_sizes.mark * 0.68,
        {.picture = look.picture, .meaning = QLatin1String(look.meaning), .text = {}});
    if (one.blocks.size() == 1)
        return;
    painter.setPen(theme.readable(color, theme.colors().panel));
    painter.drawText(
        box.adjusted(m_sizes.mark, 0, 0, 0), Qt::AlignVCenter | Qt::AlignLeft, QString::number(one.blocks.size()));
}

void StepStoryView::paintLabel(QPainter& painter, const PlacedBlock& one) const
{
    if (one.label.isEmpty())
        return;
    const auto& theme = Theme::instance();
    const auto box = one.labelBox.translated(0, linesTop());
    const auto ground = one.ground ? story_painting::fillOf(*one.ground) : theme.colors().panel;
    if (!one.ground)
        painter.fillRect(box, ground); // keeps grid lines from crossing the text
    const QColor onFull =
        Theme::contrast(Qt::white, ground) > Theme::contrast(Qt::black, ground) ? Qt::white : Qt::black;
    const bool isOnFull = one.ground && one.ground->kind == story_painting::Kind::Firing;
    painter.setPen(isOnFull ? onFull : theme.readable(story_painting::colorOf(one.block()), ground));
    painter.drawText(box, Qt::AlignVCenter | Qt::AlignLeft, one.label);
}

} // namespace halab::app
