#include "gui/views/lanes/lane_layout.h"

#include "gui/views/lanes/folded_scale.h"
#include "gui/views/lanes/lane_labels.h"

#include <QFontMetricsF>

#include <algorithm>
#include <map>
#include <ranges>

namespace halab::app {

namespace {

using LaneShape = LaneItem::Shape;
using LaneLine = std::vector<PlacedLaneItem>;

constexpr std::size_t linesPerRowMax = 4; ///< Further overlapping bars are merged.

void placeLaneColumns(const Lanes& lanes, qreal width, const LaneSizes& sizes, LaneLayout& out)
{
    const QFontMetricsF metrics(sizes.boldFont);
    out.columnEdges = {sizes.margin};
    for (qsizetype column = 0; column < std::max<qsizetype>(1, lanes.headings.size()); ++column) {
        qreal widest = metrics.horizontalAdvance(lanes.headings.value(column));
        for (const auto& lane : lanes.rows)
            widest = std::max(widest, metrics.horizontalAdvance(lane.cells.value(column)));
        // Round up, so that the axis does not move whenever a number in a cell changes.
        out.columnEdges << out.columnEdges.last() +
                std::min(std::ceil(widest / sizes.textHeight + 0.5) * sizes.textHeight, 0.33 * width);
    }
    const qreal lastHeadingWidth = metrics.horizontalAdvance(lanes.headings.value(lanes.headings.size() - 1));
    out.headingsRight = std::max(
        out.columnEdges.last(), std::min(width, out.columnEdges[out.columnEdges.size() - 2] + lastHeadingWidth + 2));
    out.hasCellsAbove = out.columnEdges.last() > 0.62 * width;
    const qreal left = (out.hasCellsAbove ? sizes.margin : out.columnEdges.last()) + sizes.padding;
    const qreal right = std::max(left + 1, width - (lanes.legend.empty() ? markShiftMax + 3 : 1.5) * sizes.markWidth);
    out.scale = lanes.isFolded ? makeFoldedScale(lanes, left, right, 1.8 * sizes.markWidth)
                               : TimeScale{.from = lanes.from, .to = lanes.to, .left = left, .right = right};
}

PlacedLaneItem placeOnAxis(const LaneItem& item, const TimeScale& scale, const LaneSizes& sizes)
{
    const qreal x = scale.xOf(item.from);
    const auto place = [&](LaneShape shape, qreal left, qreal width) {
        return PlacedLaneItem{.items = {&item}, .shape = shape, .box = QRectF(left, 0, std::max(0.0, width), 1)};
    };
    if (item.shape == LaneShape::Tick)
        return place(LaneShape::Tick, x - sizes.tickWidth / 2, sizes.tickWidth);
    if (item.shape == LaneShape::Mark || (item.icon != RunMark::Icon() && scale.xOf(item.to) - x < sizes.markWidth))
        return place(LaneShape::Mark, x, sizes.markWidth);
    const qreal left = std::max(x, scale.left);
    return place(LaneShape::Bar, left, scale.xOf(std::min(item.to, scale.to)) - left);
}

/// Removes overlaps between shapes of the same kind. A mark moves right if that is enough; other shapes are merged.
LaneLine resolveLaneOverlaps(LaneLine line, const LaneSizes& sizes, qreal axisLeft)
{
    const qreal digitWidth = QFontMetricsF(sizes.boldFont).horizontalAdvance(u'0');
    LaneLine out;
    std::map<LaneShape, std::size_t> lastByShape;
    for (auto& placed : line) {
        const auto found = lastByShape.find(placed.shape);
        auto* previous = found == lastByShape.end() ? nullptr : &out[found->second];
        const bool isMark = placed.shape == LaneShape::Mark;
        if (placed.item().isLeftOfTime)
            placed.box.moveLeft(std::max(placed.box.left() - sizes.markWidth, axisLeft));
        const qreal overlap = previous ? previous->box.right() - placed.box.left() : 0;
        if (previous && overlap > (isMark ? markShiftMax * sizes.markWidth : 1e-6)) {
            previous->items.push_back(placed.items.front());
            if (isMark)
                previous->box.setWidth(
                    sizes.markWidth + 2 + digitWidth * qreal(QString::number(previous->items.size()).size()));
            else if (placed.shape == LaneShape::Bar)
                previous->box.setRight(std::max(previous->box.right(), placed.box.right()));
            continue;
        }
        placed.box.translate(std::max(0.0, overlap), 0);
        lastByShape[placed.shape] = out.size();
        out.push_back(std::move(placed));
    }
    std::ranges::stable_sort(out, {}, [](const PlacedLaneItem& placed) { return placed.box.left(); });
    return out;
}

/// Distributes the visible items of a row over lines, and positions them horizontally.
std::vector<LaneLine> splitRowIntoLines(const Lane& lane, const TimeScale& scale, const LaneSizes& sizes)
{
    std::vector<LaneLine> lines(1);
    std::vector<Time> busyUntil{zeroTime};
    std::map<std::string, std::size_t> lineBySubject;
    for (const auto& item : lane.items) {
        auto placed = placeOnAxis(item, scale, sizes);
        if ((placed.shape == LaneShape::Bar ? item.to : item.from) < scale.from || item.from > scale.to)
            continue;
        auto& line = lineBySubject[item.subject];
        if (placed.shape == LaneShape::Bar) {
            const auto isFree = [&](Time end) { return end <= item.from; };
            if (!isFree(busyUntil[line]))
                line = std::min(
                    std::size_t(std::ranges::find_if(busyUntil, isFree) - busyUntil.begin()), linesPerRowMax - 1);
            busyUntil.resize(std::max(busyUntil.size(), line + 1), zeroTime);
            lines.resize(busyUntil.size());
            busyUntil[line] = std::max(busyUntil[line], item.to);
        }
        lines[line].push_back(std::move(placed));
    }
    for (auto& line : lines)
        line = resolveLaneOverlaps(std::move(line), sizes, scale.left);
    return lines;
}

/// Puts bars and marks into `band`, and ticks below it. A dot stays in the band unless something would cover it.
void placeLineVertically(LaneLine& line, const QRectF& band, const LaneSizes& sizes)
{
    for (auto& placed : line) {
        const auto covers = [&](const PlacedLaneItem& other) {
            return other.shape != LaneShape::Tick && other.box.left() < placed.box.right() &&
                other.box.right() > placed.box.left();
        };
        const bool isBelow = placed.shape == LaneShape::Tick &&
            (placed.item().icon == RunMark::Icon() || std::ranges::any_of(line, covers));
        placed.box = QRectF(placed.box.left(), isBelow ? band.bottom() : band.top(), placed.box.width(),
            isBelow ? sizes.tickHeight : band.height());
        placed.labelBox = QRectF(placed.box.left(), band.top(), 0, band.height());
    }
}

} // namespace

LaneSizes::LaneSizes(const QFont& baseFont)
    : plainFont(baseFont)
    , boldFont(baseFont)
    , textHeight(std::ceil(QFontMetricsF(baseFont).height()))
{
    boldFont.setWeight(QFont::DemiBold);
}

const LaneItem& PlacedLaneItem::item() const
{
    const auto decisive =
        std::ranges::find_if(std::views::reverse(items), [](const LaneItem* item) { return item->isDecisive; });
    return decisive == items.rend() ? *items.front() : **decisive;
}

LaneLayout layOutLanes(const Lanes& lanes, const QSizeF& size, const LaneSizes& sizes)
{
    LaneLayout out;
    placeLaneColumns(lanes, size.width(), sizes, out);
    std::vector<std::vector<LaneLine>> linesByRow;
    for (const auto& lane : lanes.rows) {
        auto& lines = linesByRow.emplace_back(splitRowIntoLines(lane, out.scale, sizes));
        if (out.hasCellsAbove)
            lines.emplace(lines.begin());
        out.lineCount += int(lines.size());
    }

    const qreal height = size.height() - sizes.axisHeight - (lanes.legend.empty() ? 0 : sizes.barHeightMax);
    const int linesMax = std::max(1, int(height / sizes.lineHeightMin));
    for (const bool isEmpty : {true, false})
        for (std::size_t i = 0; i < lanes.rows.size() && out.lineCount > linesMax; ++i)
            if (lanes.rows[i].isOptional && lanes.rows[i].items.empty() == isEmpty)
                out.lineCount -= int(std::exchange(linesByRow[i], {}).size());
    out.visibleLineCount = std::min(out.lineCount, linesMax);
    out.lineHeight =
        std::clamp(std::floor(height / std::max(1, out.visibleLineCount)), sizes.lineHeightMin, sizes.lineHeightMax);

    const qreal barHeight = std::min(out.lineHeight - sizes.tickHeight, sizes.barHeightMax);
    const qreal barTop = std::ceil((out.lineHeight - sizes.tickHeight - barHeight) / 2);
    int lineIndex = 0;
    for (auto& lines : linesByRow) {
        out.rows.push_back({.firstLine = lineIndex, .lineCount = int(lines.size())});
        for (auto& line : lines) {
            const QRectF area(
                out.scale.left, lineIndex * out.lineHeight, size.width() - out.scale.left - 2, out.lineHeight);
            placeLineVertically(line, {area.left(), area.top() + barTop, area.width(), barHeight}, sizes);
            placeLaneLabels(line, area, out.scale, sizes);
            for (auto& placed : line) {
                placed.row = int(out.rows.size()) - 1;
                placed.line = lineIndex;
                out.items.push_back(std::move(placed));
            }
            ++lineIndex;
        }
    }
    return out;
}

} // namespace halab::app
