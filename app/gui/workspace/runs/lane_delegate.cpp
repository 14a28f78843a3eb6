#include "gui/workspace/runs/lane_delegate.h"

#include "gui/kit/theme/theme.h"
#include "gui/workspace/runs/runs.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

constexpr qreal laneMargin = 12, laneMarkSize = 12, laneMarkDistance = 14;
constexpr int laneHeight = 34;

} // namespace

Time LaneDelegate::end() const
{
    Time last = m_runs.start();
    for (const auto& run : m_runs.all())
        last = std::max(last, run.end);
    return last;
}

void LaneDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    QStyledItemDelegate::paint(painter, option, index); // Paints the background of a selected row.
    if (index.row() >= m_runs.count())
        return;
    const auto& run = m_runs.at(index.row());
    const auto& colors = Theme::instance().colors();
    const QRectF box = QRectF(option.rect).adjusted(laneMargin, 0, -laneMargin, 0);
    const double axisSeconds = std::max(0.001, seconds(end() - m_runs.start()));
    const auto xOf = [&](Time at) {
        return box.left() + std::clamp(seconds(at - m_runs.start()) / axisSeconds, 0.0, 1.0) * box.width();
    };
    const qreal y = box.center().y();
    const bool isCurrent = index.row() == m_runs.current();
    const qreal branchX = run.parent < 0 ? box.left() : xOf(m_runs.start() + run.branchOffset);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setClipRect(option.rect);
    if (m_divergenceTime) {
        painter->setPen(QPen(colors.pending, 1.5, Qt::DashLine));
        painter->drawLine(
            QPointF(xOf(*m_divergenceTime), option.rect.top()), QPointF(xOf(*m_divergenceTime), option.rect.bottom()));
    }
    painter->setPen(QPen(colors.hairline, 2, Qt::SolidLine, Qt::RoundCap));
    painter->drawLine(QPointF(box.left(), y), QPointF(branchX, y));
    painter->setPen(QPen(isCurrent ? colors.accent : colors.muted, isCurrent ? 4 : 2.5, Qt::SolidLine, Qt::RoundCap));
    painter->drawLine(QPointF(branchX, y), QPointF(std::max(branchX, xOf(run.end)), y));
    if (run.parent >= 0) {
        painter->setBrush(colors.panel);
        painter->drawEllipse(QPointF(branchX, y), 4, 4);
    }
    // Allow a mark right at a branch point, because the branch's first action happens there. Skip the marks at the very
    // beginning of a root run, because they only show the nodes starting.
    qreal lastMarkX = run.parent < 0 ? branchX : branchX - laneMarkDistance;
    for (const auto& mark : run.marks) {
        const qreal x = xOf(mark.at);
        if (mark.kind == RunMark::Kind::Step || x - lastMarkX < laneMarkDistance || x < branchX || mark.at > run.end)
            continue;
        drawRunMark(*painter, {x, y}, laneMarkSize, mark);
        lastMarkX = x;
    }
    painter->restore();
}

QSize LaneDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    return {
        QStyledItemDelegate::sizeHint(option, index).width(), std::max(laneHeight, option.fontMetrics.height() + 14)};
}

} // namespace halab::app
