#include "gui/views/lanes/lane_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/accessibility/accessible_list.h"
#include "gui/views/lanes/lane_painter.h"

#include <QKeyEvent>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>

namespace halab::app {

namespace {

class AccessibleLaneItem : public AccessibleItem<LaneView> {
public:
    using AccessibleItem::AccessibleItem;

    static int countIn(const LaneView& view) { return int(view.placedItems().size()); }

    bool isValid() const override { return itemIndex() < countIn(*view()); }

    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Name && isValid() ? view()->accessibleText(placedItem()) : QString();
    }

    QRect rect() const override
    {
        if (!isValid())
            return {};
        const auto box = view()->boxOf(placedItem()).toRect();
        return {view()->viewport()->mapToGlobal(box.topLeft()), box.size()};
    }

private:
    const PlacedLaneItem& placedItem() const { return view()->placedItems()[std::size_t(itemIndex())]; }
};

} // namespace

LaneView::LaneView(QWidget* parent)
    : QAbstractScrollArea(parent)
{
    AccessibleList<LaneView, AccessibleLaneItem>::install();
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setMouseTracking(true);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    horizontalScrollBar()->setRange(0, 0);
    connect(&Theme::instance(), &Theme::changed, this, &LaneView::updateLayout);
    updateLayout();
}

void LaneView::setLanes(Lanes lanes)
{
    for (auto& lane : lanes.rows)
        std::ranges::stable_sort(lane.items, {}, &LaneItem::from);
    if (lanes == m_lanes)
        return;
    m_lanes = std::move(lanes);
    updateLayout();
}

void LaneView::setFontPixels(int pixels)
{
    if (std::exchange(m_fontPixels, pixels) != pixels)
        updateLayout();
}

void LaneView::setSelectedNode(const QString& node)
{
    m_selectedNode = node.toStdString();
    viewport()->update();
}

void LaneView::setSelectedId(quint64 id)
{
    if (std::exchange(m_selectedId, id) != id)
        viewport()->update();
}

void LaneView::updateLayout()
{
    auto font = Theme::font(0.92);
    if (m_fontPixels > 0)
        font.setPixelSize(m_fontPixels);
    m_sizes = LaneSizes(font);
    m_layout = layOutLanes(m_lanes, viewport()->size(), m_sizes);
    verticalScrollBar()->setPageStep(m_layout.visibleLineCount);
    verticalScrollBar()->setRange(0, m_layout.lineCount - m_layout.visibleLineCount); // in lines
    viewport()->update();
    Q_EMIT laidOut();
}

void LaneView::scrollToLine(int line)
{
    auto* scrollBar = verticalScrollBar();
    scrollBar->setValue(std::clamp(scrollBar->value(), line + 1 - m_layout.visibleLineCount, line));
}

qreal LaneView::linesTop() const { return m_sizes.axisHeight - verticalScrollBar()->value() * m_layout.lineHeight; }

bool LaneView::isLineVisible(int line) const
{
    const int first = verticalScrollBar()->value();
    return line >= first && line < first + m_layout.visibleLineCount;
}

QRectF LaneView::cellsBoxOf(std::size_t row) const
{
    const auto [firstLine, lineCount] = m_layout.rows[row];
    const int line = m_layout.hasCellsAbove ? firstLine : std::max(verticalScrollBar()->value(), firstLine);
    if (line >= firstLine + lineCount || !isLineVisible(line))
        return {};
    return {0, linesTop() + line * m_layout.lineHeight,
        m_layout.hasCellsAbove ? viewport()->width() : m_layout.columnEdges.last(), m_layout.lineHeight};
}

QSize LaneView::sizeHint() const { return {900, int(m_sizes.axisHeight + 7 * m_sizes.lineHeightMin)}; }

QSize LaneView::minimumSizeHint() const { return {200, int(m_sizes.axisHeight + 2 * m_sizes.lineHeightMin)}; }

QString LaneView::describe(const LaneItem& item, const Lane& lane) const
{
    return QStringList{laneTimeText(item.from, m_lanes.labStart), lane.cells.first(), item.labels.value(0)}.join(
        QStringLiteral(", "));
}

QString LaneView::accessibleText(const PlacedLaneItem& placed) const
{
    constexpr std::size_t describedMax = 10;
    QStringList lines;
    for (std::size_t i = 0; i < std::min(placed.items.size(), describedMax); ++i)
        lines << describe(*placed.items[i], m_lanes.rows[std::size_t(placed.row)]);
    if (placed.items.size() > describedMax)
        lines << tr("and %1 more").arg(placed.items.size() - describedMax);
    return lines.join(u'\n');
}

QString LaneView::toolTipOf(const PlacedLaneItem& placed) const
{
    return (accessibleText(placed) + u'\n' + placed.item().details).trimmed();
}

const PlacedLaneItem* LaneView::findItem(quint64 id) const
{
    const auto found = std::ranges::find_if(placedItems(),
        [id](const PlacedLaneItem& placed) { return std::ranges::contains(placed.items, id, &LaneItem::id); });
    return id == 0 || found == placedItems().end() ? nullptr : &*found;
}

const PlacedLaneItem* LaneView::itemAt(const QPointF& position) const
{
    using enum LaneItem::Shape;
    const auto point = position - QPointF(0, linesTop());
    for (const auto shape : {Mark, Bar, Tick}) // topmost first
        for (const auto& placed : placedItems())
            if (placed.shape == shape && isLineVisible(placed.line) &&
                (placed.box.contains(point) || placed.labelBox.contains(point)))
                return &placed;
    return nullptr;
}

void LaneView::selectItem(quint64 id)
{
    const auto* placed = findItem(id);
    if (!placed)
        return;
    setSelectedId(id);
    scrollToLine(placed->line);
    setAccessibleDescription(
        describe(**std::ranges::find(placed->items, id, &LaneItem::id), m_lanes.rows[std::size_t(placed->row)]));
    Q_EMIT itemSelected(id);
}

/// Selects the previous (-1) or next (1) item of the line. Without a selection, selects the last item of the selected
/// node, or else of the view.
void LaneView::moveAlongLine(int direction)
{
    const auto* current = findItem(m_selectedId);
    QList<quint64> ids;
    for (const auto& placed : placedItems())
        if (current ? placed.line == current->line : m_lanes.rows[std::size_t(placed.row)].node == m_selectedNode)
            for (const auto* item : placed.items)
                ids << item->id;
    if (ids.isEmpty() && !placedItems().empty())
        ids << placedItems().back().item().id;
    const auto index = direction < 0 ? ids.indexOf(m_selectedId) - 1 : ids.lastIndexOf(m_selectedId) + 1;
    const auto next = ids.value(current ? index : ids.size() - 1);
    next != 0 ? selectItem(next) : onEdgeReached(direction);
}

/// Selects the closest item on the nearest non-empty line above (-1) or below (1).
void LaneView::moveAcrossLines(int direction)
{
    const auto* current = findItem(m_selectedId);
    if (!current) {
        verticalScrollBar()->setValue(verticalScrollBar()->value() + direction); // there may be nothing to select
        return moveAlongLine(0);
    }
    const auto distance = [&](const PlacedLaneItem& placed) {
        return std::pair(std::abs(placed.line - current->line), std::abs(placed.box.left() - current->box.left()));
    };
    const PlacedLaneItem* nearest = nullptr;
    for (const auto& placed : placedItems())
        if ((placed.line - current->line) * direction > 0 && placed.item().id != 0 &&
            (!nearest || distance(placed) < distance(*nearest)))
            nearest = &placed;
    if (nearest)
        selectItem(nearest->item().id);
}

void LaneView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return moveAlongLine(-1);
    case Qt::Key_Right:
        return moveAlongLine(1);
    case Qt::Key_Up:
        return moveAcrossLines(-1);
    case Qt::Key_Down:
        return moveAcrossLines(1);
    case Qt::Key_Home:
        return selectItem(placedItems().empty() ? 0 : placedItems().front().item().id);
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        if (findItem(m_selectedId))
            Q_EMIT itemActivated(m_selectedId);
        return;
    default:
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void LaneView::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton)
        return;
    if (const auto* placed = itemAt(event->position()); placed && placed->item().id != 0) {
        const auto id = placed->item().id; // selecting may replace the content
        selectItem(id);
        return Q_EMIT itemActivated(id);
    }
    for (std::size_t row = 0; row < m_lanes.rows.size(); ++row)
        if (cellsBoxOf(row).contains(event->position()) && !m_lanes.rows[row].node.empty())
            return Q_EMIT nodeSelected(QString::fromStdString(m_lanes.rows[row].node));
}

void LaneView::mouseMoveEvent(QMouseEvent* event)
{
    const auto* placed = itemAt(event->position());
    const bool isClickable = event->position().x() < scale().left || (placed && placed->item().id != 0);
    viewport()->setCursor(isClickable ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

bool LaneView::viewportEvent(QEvent* event)
{
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto* help = static_cast<QHelpEvent*>(event);
    const auto* placed = itemAt(help->pos());
    QToolTip::showText(help->globalPos(), placed ? toolTipOf(*placed) : QString(), viewport());
    return true;
}

void LaneView::paintEvent(QPaintEvent* /*event*/) { paintLaneView(*this); }

void LaneView::resizeEvent(QResizeEvent* /*event*/) { updateLayout(); }

void LaneView::focusInEvent(QFocusEvent* /*event*/) { viewport()->update(); }

void LaneView::focusOutEvent(QFocusEvent* /*event*/) { viewport()->update(); }

} // namespace halab::app
