#include "gui/views/sequence/step_story_layout.h"

#include "gui/kit/widgets/shown_text.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

namespace halab::app {

namespace story_layout {

using Kind = lab::StoryBlock::Kind;
using Shape = PlacedBlock::Shape;
using Line = std::vector<PlacedBlock>;

/// Positions and labels the blocks of a row horizontally.
class RowPlacer {
public:
    RowPlacer(const TimeScale& scale, Time now, const StepStorySizes& sizes)
        : m_scale(scale)
        , m_now(now)
        , m_sizes(sizes)
        , m_metrics(sizes.font)
    {
    }

    /// Distributes the blocks of `row` over one or more lines. The boxes have no vertical position yet.
    std::vector<Line> linesOf(const lab::StoryRow& row) const
    {
        std::vector<Line> lines(1);
        std::vector<qreal> ends{m_scale.left}; // right edge of the last bar in each line
        std::map<std::string, std::size_t> usual; // keeps blocks with the same subject on the same line
        bool wasLongAway = true;
        for (const auto& block : row.blocks) {
            auto one = shaped(block);
            if (lab::isAbsence(block.kind))
                wasLongAway = one.shape == Shape::Bar;
            // The mark for a node's return goes at the end of its downtime bar, which leaves its actual position free
            // for the events that it causes.
            if (block.kind == Kind::Back && wasLongAway)
                one.box.moveLeft(std::max(one.box.left() - m_sizes.mark, m_scale.left));
            const bool isEarlier = (one.shape == Shape::Bar ? endOf(block) : block.from) < m_scale.from;
            if (isEarlier || block.from > m_scale.to)
                continue;
            auto& line = usual[block.about];
            if (one.shape == Shape::Bar) {
                const auto isFree = [&](qreal end) { return end <= one.box.left(); };
                if (!isFree(ends[line]))
                    line = std::size_t(std::ranges::find_if(ends, isFree) - ends.begin());
                ends.resize(std::max(ends.size(), line + 1));
                lines.resize(ends.size());
                ends[line] = m_scale.xOf(std::min(endOf(block), m_scale.to));
            }
            lines[line].push_back(std::move(one));
        }
        std::set<std::string> named;
        for (auto& line : lines) {
            makeRoom(line);
            label(line, named);
        }
        return lines;
    }

private:
    Time endOf(const lab::StoryBlock& block) const { return block.isOpen() ? std::max(m_now, block.from) : block.to; }

    PlacedBlock shaped(const lab::StoryBlock& block) const
    {
        const qreal x = m_scale.xOf(block.from);
        const auto placed = [&](Shape shape, qreal left, qreal width) {
            return PlacedBlock{.blocks = {&block}, .shape = shape, .box = QRectF(left, 0, width, 1)};
        };
        if (lab::isTick(block.kind))
            return placed(Shape::Tick, x - m_sizes.tick / 2, m_sizes.tick);
        if (lab::isWait(block.kind) || (lab::isLasting(block.kind) && m_scale.xOf(endOf(block)) - x >= m_sizes.mark)) {
            const qreal left = std::max(x, m_scale.left);
            return placed(Shape::Bar, left, std::max(0.0, m_scale.xOf(std::min(endOf(block), m_scale.to)) - left));
        }
        return placed(Shape::Mark, x, m_sizes.mark);
    }

    /// Shifts overlapping marks apart or merges them into one with a count. Overlapping ticks are always merged.
    void makeRoom(Line& line) const
    {
        const auto leftOf = [](const PlacedBlock& one) { return one.box.left(); };
        std::ranges::stable_sort(line, {}, leftOf);
        Line out;
        std::map<Shape, std::size_t> last;
        for (auto& one : line) {
            const auto known = last.find(one.shape);
            auto* before = one.shape == Shape::Bar || known == last.end() ? nullptr : &out[known->second];
            const qreal shift = before ? before->box.right() - one.box.left() : 0;
            if (before && shift > (one.shape == Shape::Mark ? marksShiftMax * m_sizes.mark : 0)) {
                before->blocks.push_back(one.blocks.front());
                if (one.shape == Shape::Mark)
                    before->box.setWidth(m_sizes.mark + widthOf(QString::number(before->blocks.size())) + 2);
                continue;
            }
            one.box.translate(std::max(0.0, shift), 0);
            last[one.shape] = out.size();
            out.push_back(std::move(one));
        }
        std::ranges::stable_sort(out, {}, leftOf);
        line = std::move(out);
    }

    /// Labels marks first, because a bar has more possible positions for its label. Only one tick of each kind is
    /// labelled.
    void label(Line& line, std::set<std::string>& named) const
    {
        for (auto& one : line)
            if (one.shape == Shape::Mark && one.blocks.size() == 1)
                labelBeside(one, line);
        for (auto& one : line) {
            if (one.shape == Shape::Bar) {
                labelInside(one, line);
            } else if (one.shape == Shape::Tick && !named.contains(one.block().text)) {
                labelBeside(one, line);
                if (!one.label.isEmpty())
                    named.insert(one.block().text);
            }
        }
    }

    /// Places a label between a block and the next one. A mark's label may overlap a bar that shows its node's state,
    /// or the stem of a flush tick.
    void labelBeside(PlacedBlock& one, const Line& line) const
    {
        const qreal left = one.box.right() + 3;
        qreal right = m_scale.right + m_sizes.margin();
        const bool isMark = one.shape == Shape::Mark;
        const lab::StoryBlock* ground = nullptr;
        for (const auto& other : line) {
            const auto taken = other.label.isEmpty() ? other.box : other.box.united(other.labelBox);
            const bool isStem = other.shape == Shape::Tick && other.block().kind != Kind::Scrape;
            if (&other == &one || taken.right() <= left || (isMark && isStem))
                continue;
            const bool isGround =
                isMark && other.shape == Shape::Bar && !lab::isWait(other.block().kind) && taken.left() < left;
            right = std::min(right, isGround ? taken.right() : taken.left());
            ground = isGround ? &other.block() : ground;
        }
        if (fit(one, {{left, right - 2}}))
            one.ground = ground;
    }

    /// Places a label inside `bar`, between the marks that lie on it.
    void labelInside(PlacedBlock& bar, const Line& line) const
    {
        std::vector<std::pair<qreal, qreal>> gaps;
        qreal left = bar.box.left();
        const auto addGap = [&](qreal right) {
            gaps.emplace_back(left + m_sizes.padding, std::min(right, bar.box.right()) - m_sizes.padding / 2);
        };
        for (const auto& other : line) {
            if (other.shape != Shape::Mark && other.block().kind != Kind::Scrape)
                continue;
            addGap(other.box.left());
            left = std::max(
                left, other.label.isEmpty() ? other.box.right() : other.labelBox.right() + 2 * m_sizes.padding);
        }
        addGap(bar.box.right());
        if (fit(bar, gaps))
            bar.ground = &bar.block();
    }

    /// Assigns the longest label that fits into one of `gaps`. Returns false if none fits.
    bool fit(PlacedBlock& one, const std::vector<std::pair<qreal, qreal>>& gaps) const
    {
        if (std::ranges::none_of(gaps, [&](const auto& gap) { return gap.second - gap.first > m_sizes.tick; }))
            return false; // avoids the cost of measuring text for most ticks
        const auto labels =
            one.shape == Shape::Tick ? std::vector{one.block().text} : lab::storyLabels(one.block(), m_now);
        for (const auto& words : labels) {
            const auto text = shownLine(words);
            const qreal width = widthOf(text);
            const auto gap = std::ranges::find_if(gaps, [&](const auto& it) { return it.second - it.first >= width; });
            if (gap == gaps.end())
                continue;
            one.label = text;
            one.labelBox = QRectF(gap->first, 0, width, 1);
            return true;
        }
        return false;
    }

    qreal widthOf(const QString& text) const { return std::ceil(m_metrics.horizontalAdvance(text)); }

    const TimeScale& m_scale;
    Time m_now;
    const StepStorySizes& m_sizes;
    QFontMetricsF m_metrics;
};

/// Returns true if all blocks of `row` began before the visible range and are still in progress.
bool isQuiet(const lab::StoryRow& row, const TimeScale& scale)
{
    return std::ranges::all_of(
        row.blocks, [&](const auto& block) { return block.from < scale.from && block.isOpen(); });
}

/// Sets the y position and height of each block in `line`. A scrape is a dot level with the marks, but moves to the
/// tick strip if a mark or bar would cover it.
void setHeights(Line& line, qreal top, qreal height, const StepStorySizes& sizes)
{
    const qreal bar = std::min(height - sizes.foot, sizes.barMax);
    const qreal barTop = top + std::ceil((height - sizes.foot - bar) / 2);
    for (auto& one : line) {
        const auto hidesIt = [&](const PlacedBlock& other) {
            return other.shape != Shape::Tick && other.box.left() < one.box.right() &&
                other.box.right() > one.box.left();
        };
        const bool isAtFoot =
            one.shape == Shape::Tick && (one.block().kind != Kind::Scrape || std::ranges::any_of(line, hidesIt));
        one.box =
            QRectF(one.box.left(), isAtFoot ? barTop + bar : barTop, one.box.width(), isAtFoot ? sizes.foot : bar);
        one.labelBox = QRectF(one.labelBox.left(), barTop, one.labelBox.width(), bar);
    }
}

} // namespace story_layout

StepStorySizes StepStorySizes::ofFont(const QFont& font)
{
    StepStorySizes out{.font = font, .axisFont = font};
    out.font.setWeight(QFont::DemiBold);
    const qreal letter = std::ceil(QFontMetricsF(out.font).height());
    out.foot = std::round(letter * 0.25);
    out.lineMin = letter + out.foot;
    out.lineMax = letter * 2;
    out.barMax = std::round(letter * 1.36);
    out.mark = std::round(letter * 1.15);
    out.tick = std::round(letter * 0.45);
    out.padding = std::round(letter * 0.33);
    out.axis = letter + 1;
    return out;
}

StoryLayout layoutStory(
    const std::vector<lab::StoryRow>& rows, const TimeScale& scale, Time now, qreal height, const StepStorySizes& sizes)
{
    const story_layout::RowPlacer placer(scale, now, sizes);
    std::vector<std::vector<story_layout::Line>> linesOfRows;
    StoryLayout out;
    for (const auto& row : rows)
        out.lines += int(linesOfRows.emplace_back(placer.linesOf(row)).size());
    const int linesMax = std::max(1, int(height / sizes.lineMin));
    for (std::size_t i = 0; i < rows.size() && out.lines > linesMax; ++i)
        if (story_layout::isQuiet(rows[i], scale))
            out.lines -= int(std::exchange(linesOfRows[i], {}).size());
    out.linesInSight = std::min(out.lines, linesMax);
    out.line = std::clamp(std::floor(height / std::max(1, out.linesInSight)), sizes.lineMin, sizes.lineMax);
    int number = 0;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (linesOfRows[i].empty())
            continue;
        out.rows.push_back({.row = &rows[i], .line = number, .lines = int(linesOfRows[i].size())});
        for (auto& line : linesOfRows[i]) {
            story_layout::setHeights(line, number * out.line, out.line, sizes);
            for (auto& one : line) {
                one.row = int(out.rows.size()) - 1;
                one.line = number;
                out.blocks.push_back(std::move(one));
            }
            ++number;
        }
    }
    return out;
}

} // namespace halab::app
