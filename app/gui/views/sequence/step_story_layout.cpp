#include "gui/views/sequence/step_story_layout.h"

#include "gui/kit/widgets/display_text.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

namespace halab::app {

namespace {

using BlockKind = lab::StoryBlock::Kind;
using BlockShape = PlacedBlock::Shape;
using BlockLine = std::vector<PlacedBlock>;

/// Computes the horizontal positions and the labels of the bars and icons in one row of an exercise step's timeline.
class RowPlacer {
public:
    RowPlacer(const TimeScale& scale, Time now, const StepStorySizes& sizes)
        : m_scale(scale)
        , m_now(now)
        , m_sizes(sizes)
        , m_metrics(sizes.font)
    {
    }

    /// Distributes the blocks (actions and events) of a timeline row over one or more lines. Positions the blocks only
    /// horizontally.
    std::vector<BlockLine> layoutRow(const lab::StoryRow& row) const
    {
        std::vector<BlockLine> lines(1);
        std::vector<qreal> ends{m_scale.left}; // right edge of the last bar in each line
        std::map<std::string, std::size_t> lineBySubject; // keeps blocks with the same subject on the same line
        bool wasDowntimeBar = true;
        for (const auto& block : row.blocks) {
            auto placed = placeBlock(block);
            if (lab::isDowntime(block.kind))
                wasDowntimeBar = placed.shape == BlockShape::Bar;
            // Move the "started" mark left, onto the end of the node's downtime bar. This leaves room for the events
            // that the start causes.
            if (block.kind == BlockKind::Started && wasDowntimeBar)
                placed.box.moveLeft(std::max(placed.box.left() - m_sizes.markWidth, m_scale.left));
            const bool isEarlier = (placed.shape == BlockShape::Bar ? endOf(block) : block.from) < m_scale.from;
            if (isEarlier || block.from > m_scale.to)
                continue;
            auto& line = lineBySubject[block.subjectKey];
            if (placed.shape == BlockShape::Bar) {
                const auto isFree = [&](qreal end) { return end <= placed.box.left(); };
                if (!isFree(ends[line]))
                    line = std::size_t(std::ranges::find_if(ends, isFree) - ends.begin());
                ends.resize(std::max(ends.size(), line + 1));
                lines.resize(ends.size());
                ends[line] = m_scale.xOf(std::min(endOf(block), m_scale.to));
            }
            lines[line].push_back(std::move(placed));
        }
        std::set<std::string> labelledTicks;
        for (auto& line : lines) {
            resolveOverlaps(line);
            assignLabels(line, labelledTicks);
        }
        return lines;
    }

private:
    Time endOf(const lab::StoryBlock& block) const { return block.isOpen() ? std::max(m_now, block.from) : block.to; }

    PlacedBlock placeBlock(const lab::StoryBlock& block) const
    {
        const qreal x = m_scale.xOf(block.from);
        const auto makePlaced = [&](BlockShape shape, qreal left, qreal width) {
            return PlacedBlock{.blocks = {&block}, .shape = shape, .box = QRectF(left, 0, width, 1)};
        };
        if (lab::isTick(block.kind))
            return makePlaced(BlockShape::Tick, x - m_sizes.tickWidth / 2, m_sizes.tickWidth);
        if (lab::isWait(block.kind) ||
            (lab::hasDuration(block.kind) && m_scale.xOf(endOf(block)) - x >= m_sizes.markWidth)) {
            const qreal left = std::max(x, m_scale.left);
            return makePlaced(
                BlockShape::Bar, left, std::max(0.0, m_scale.xOf(std::min(endOf(block), m_scale.to)) - left));
        }
        return makePlaced(BlockShape::Mark, x, m_sizes.markWidth);
    }

    /// Resolves overlaps in one line of the timeline. An overlapping event icon is shifted to the right. If it would
    /// move too far, it is merged into the previous icon, which then shows a count. Overlapping tick marks are always
    /// merged.
    void resolveOverlaps(BlockLine& line) const
    {
        const auto leftOf = [](const PlacedBlock& placed) { return placed.box.left(); };
        std::ranges::stable_sort(line, {}, leftOf);
        BlockLine out;
        std::map<BlockShape, std::size_t> lastByShape;
        for (auto& placed : line) {
            const auto found = lastByShape.find(placed.shape);
            auto* previous =
                placed.shape == BlockShape::Bar || found == lastByShape.end() ? nullptr : &out[found->second];
            const qreal shift = previous ? previous->box.right() - placed.box.left() : 0;
            if (previous && shift > (placed.shape == BlockShape::Mark ? marksShiftMax * m_sizes.markWidth : 0)) {
                previous->blocks.push_back(placed.blocks.front());
                if (placed.shape == BlockShape::Mark)
                    previous->box.setWidth(m_sizes.markWidth + textWidth(QString::number(previous->blocks.size())) + 2);
                continue;
            }
            placed.box.translate(std::max(0.0, shift), 0);
            lastByShape[placed.shape] = out.size();
            out.push_back(std::move(placed));
        }
        std::ranges::stable_sort(out, {}, leftOf);
        line = std::move(out);
    }

    /// Places the labels on one line of the timeline. Event icons are labelled before bars, because a bar has more
    /// possible positions for its label. Ticks (routine events) get only one label per distinct text; `labelledTicks`
    /// collects those texts.
    void assignLabels(BlockLine& line, std::set<std::string>& labelledTicks) const
    {
        for (auto& placed : line)
            if (placed.shape == BlockShape::Mark && placed.blocks.size() == 1)
                labelBeside(placed, line);
        for (auto& placed : line) {
            if (placed.shape == BlockShape::Bar) {
                labelInside(placed, line);
            } else if (placed.shape == BlockShape::Tick && !labelledTicks.contains(placed.block().text)) {
                labelBeside(placed, line);
                if (!placed.label.isEmpty())
                    labelledTicks.insert(placed.block().text);
            }
        }
    }

    /// Places the label of `placed` to its right, if the label fits before the next block. The label of a mark (an
    /// event icon) may overlap a node-state bar or the vertical line of a flush.
    void labelBeside(PlacedBlock& placed, const BlockLine& line) const
    {
        const qreal left = placed.box.right() + 3;
        qreal right = m_scale.right + m_sizes.rightMargin();
        const bool isMark = placed.shape == BlockShape::Mark;
        const lab::StoryBlock* backgroundBar = nullptr;
        for (const auto& other : line) {
            const auto occupied = other.label.isEmpty() ? other.box : other.box.united(other.labelBox);
            const bool isStem = other.shape == BlockShape::Tick && other.block().kind != BlockKind::Scrape;
            if (&other == &placed || occupied.right() <= left || (isMark && isStem))
                continue;
            const bool isBackground =
                isMark && other.shape == BlockShape::Bar && !lab::isWait(other.block().kind) && occupied.left() < left;
            right = std::min(right, isBackground ? occupied.right() : occupied.left());
            backgroundBar = isBackground ? &other.block() : backgroundBar;
        }
        if (fitLabel(placed, {{left, right - 2}}))
            placed.backgroundBar = backgroundBar;
    }

    /// Places the label of the timeline bar `bar` inside the bar, avoiding the event icons and scrape ticks drawn on
    /// top of it.
    void labelInside(PlacedBlock& bar, const BlockLine& line) const
    {
        std::vector<std::pair<qreal, qreal>> gaps;
        qreal left = bar.box.left();
        const auto addGap = [&](qreal right) {
            gaps.emplace_back(left + m_sizes.padding, std::min(right, bar.box.right()) - m_sizes.padding / 2);
        };
        for (const auto& other : line) {
            if (other.shape != BlockShape::Mark && other.block().kind != BlockKind::Scrape)
                continue;
            addGap(other.box.left());
            left = std::max(
                left, other.label.isEmpty() ? other.box.right() : other.labelBox.right() + 2 * m_sizes.padding);
        }
        addGap(bar.box.right());
        if (fitLabel(bar, gaps))
            bar.backgroundBar = &bar.block();
    }

    /// Gives the timeline item `placed` its longest label that fits into one of `gaps`, which are free horizontal pixel
    /// ranges. Returns false if no label fits.
    bool fitLabel(PlacedBlock& placed, const std::vector<std::pair<qreal, qreal>>& gaps) const
    {
        if (std::ranges::none_of(gaps, [&](const auto& gap) { return gap.second - gap.first > m_sizes.tickWidth; }))
            return false; // avoids the cost of measuring text for most ticks
        const auto labels = placed.shape == BlockShape::Tick ? std::vector{placed.block().text}
                                                             : lab::storyLabels(placed.block(), m_now);
        for (const auto& candidate : labels) {
            const auto text = sanitizeLine(candidate);
            const qreal width = textWidth(text);
            const auto gap =
                std::ranges::find_if(gaps, [&](const auto& range) { return range.second - range.first >= width; });
            if (gap == gaps.end())
                continue;
            placed.label = text;
            placed.labelBox = QRectF(gap->first, 0, width, 1);
            return true;
        }
        return false;
    }

    qreal textWidth(const QString& text) const { return std::ceil(m_metrics.horizontalAdvance(text)); }

    const TimeScale& m_scale;
    Time m_now;
    const StepStorySizes& m_sizes;
    QFontMetricsF m_metrics;
};

/// Returns true if all timeline entries in `row` began before the visible time range and are still in progress.
bool isUnchangedRow(const lab::StoryRow& row, const TimeScale& scale)
{
    return std::ranges::all_of(
        row.blocks, [&](const auto& block) { return block.from < scale.from && block.isOpen(); });
}

/// Sets the y position and height of each block in `line`. Bars and event icons share one band. Small tick marks go in
/// a strip below that band. A scrape's dot stays in the band, unless a bar or icon would cover the dot.
void placeLineVertically(BlockLine& line, qreal top, qreal height, const StepStorySizes& sizes)
{
    const qreal bar = std::min(height - sizes.tickStripHeight, sizes.barHeightMax);
    const qreal barTop = top + std::ceil((height - sizes.tickStripHeight - bar) / 2);
    for (auto& placed : line) {
        const auto coversBlock = [&](const PlacedBlock& other) {
            return other.shape != BlockShape::Tick && other.box.left() < placed.box.right() &&
                other.box.right() > placed.box.left();
        };
        const bool isInTickStrip = placed.shape == BlockShape::Tick &&
            (placed.block().kind != BlockKind::Scrape || std::ranges::any_of(line, coversBlock));
        placed.box = QRectF(placed.box.left(), isInTickStrip ? barTop + bar : barTop, placed.box.width(),
            isInTickStrip ? sizes.tickStripHeight : bar);
        placed.labelBox = QRectF(placed.labelBox.left(), barTop, placed.labelBox.width(), bar);
    }
}

} // namespace

StepStorySizes StepStorySizes::fromFont(const QFont& font)
{
    StepStorySizes out{.font = font, .axisFont = font};
    out.font.setWeight(QFont::DemiBold);
    const qreal fontHeight = std::ceil(QFontMetricsF(out.font).height());
    out.tickStripHeight = std::round(fontHeight * 0.25);
    out.lineHeightMin = fontHeight + out.tickStripHeight;
    out.lineHeightMax = fontHeight * 2;
    out.barHeightMax = std::round(fontHeight * 1.36);
    out.markWidth = std::round(fontHeight * 1.15);
    out.tickWidth = std::round(fontHeight * 0.45);
    out.padding = std::round(fontHeight * 0.33);
    out.axisHeight = fontHeight + 1;
    return out;
}

StepStoryLayout layoutStory(
    const std::vector<lab::StoryRow>& rows, const TimeScale& scale, Time now, qreal height, const StepStorySizes& sizes)
{
    const RowPlacer placer(scale, now, sizes);
    std::vector<std::vector<BlockLine>> linesOfRows;
    StepStoryLayout out;
    for (const auto& row : rows)
        out.lineCount += int(linesOfRows.emplace_back(placer.layoutRow(row)).size());
    const int linesMax = std::max(1, int(height / sizes.lineHeightMin));
    for (std::size_t i = 0; i < rows.size() && out.lineCount > linesMax; ++i)
        if (isUnchangedRow(rows[i], scale))
            out.lineCount -= int(std::exchange(linesOfRows[i], {}).size());
    out.visibleLineCount = std::min(out.lineCount, linesMax);
    out.lineHeight =
        std::clamp(std::floor(height / std::max(1, out.visibleLineCount)), sizes.lineHeightMin, sizes.lineHeightMax);
    int lineIndex = 0;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (linesOfRows[i].empty())
            continue;
        out.rows.push_back({.row = &rows[i], .firstLine = lineIndex, .lineCount = int(linesOfRows[i].size())});
        for (auto& line : linesOfRows[i]) {
            placeLineVertically(line, lineIndex * out.lineHeight, out.lineHeight, sizes);
            for (auto& placed : line) {
                placed.row = int(out.rows.size()) - 1;
                placed.line = lineIndex;
                out.blocks.push_back(std::move(placed));
            }
            ++lineIndex;
        }
    }
    return out;
}

} // namespace halab::app
