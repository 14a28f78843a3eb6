#include "cluster/picture/layout.h"

#include "cluster/picture/ways.h"

#include <algorithm>
#include <utility>

namespace halab::lab::picture {

namespace {

constexpr double sideEdge = 14, topEdge = 12, circleGap = 4;
/// Nodes that are further apart than this are hard to take in at a glance.
constexpr double gapMax = 260, rowGapMax = 110, frameGapMax = 36;
/// The share of the spare width that goes before each column. Alerts fan out and need the most; notifications converge.
constexpr std::array<double, columnCount> gapShares{0, 1.2, 1.0, 1.6, 1.0};
// All in em.
constexpr double machinePad = 0.55, zonePad = 0.65, titleHigh = 1.3, frameGap = 0.6, emptyHigh = 1.6;
constexpr double machineHead = 2, zoneHead = 2;

/// A card, or a frame with its contents if `card` is nullptr.
struct Block {
    const NodeView* card = nullptr;
    std::size_t frame = 0;
    std::size_t first = columnCount, last = 0;
    double height = 0, gap = 0; ///< `gap` is the distance to the block above or below
    double y = 0; ///< relative to the enclosing frame
    std::vector<Block> inside = {};
};

/// Places each block as high as the earlier blocks in its columns allow. Returns the total height.
double stack(const std::vector<Block*>& blocks, double moreGap)
{
    std::array<const Block*, columnCount> lowest{};
    double height = 0;
    for (auto* block : blocks) {
        block->y = 0;
        for (auto column = block->first; column <= block->last; ++column)
            if (const auto* above = std::exchange(lowest[column], block))
                block->y = std::max(block->y, above->y + above->height + std::min(above->gap, block->gap) + moreGap);
        height = std::max(height, block->y + block->height);
    }
    return height;
}

/// Groups blocks that share columns, directly or transitively. Within a group, wide blocks come first and stores last.
std::vector<std::vector<Block*>> groupsOf(std::vector<Block>& blocks)
{
    std::array<std::size_t, columnCount> begin{}; // the first column of each column's group
    for (std::size_t column = 1; column < columnCount; ++column) {
        const auto bridges = [&](const Block& block) { return block.first < column && column <= block.last; };
        begin[column] = std::ranges::any_of(blocks, bridges) ? begin[column - 1] : column;
    }
    std::vector<std::vector<Block*>> groups(columnCount);
    for (auto& block : blocks)
        groups[begin[block.first]].push_back(&block);
    for (auto& group : groups)
        std::ranges::stable_sort(group, std::greater(), [](const Block* one) {
            return std::pair(one->last - one->first, !one->card || one->card->kind != NodeKind::Store);
        });
    return groups;
}

double leastHeight(std::vector<Block>& blocks)
{
    double height = 0;
    for (const auto& group : groupsOf(blocks))
        height = std::max(height, stack(group, 0));
    return height;
}

/// Centres each group of blocks within `height`. With `widensGaps`, spare height first widens the gaps.
void spread(std::vector<Block>& blocks, double height, bool widensGaps)
{
    constexpr int halvings = 12;
    for (const auto& group : groupsOf(blocks)) {
        double more = 0, step = widensGaps ? rowGapMax : 0;
        for (const auto* block : group)
            step = std::clamp((block->card ? rowGapMax : frameGapMax) - block->gap, 0.0, step);
        for (int i = 0; i < halvings; ++i) {
            step /= 2;
            more += stack(group, more + step) + (more + step) / 2 <= height ? step : 0;
        }
        const double top = (height - stack(group, more)) / 2;
        for (auto* block : group)
            block->y += top;
    }
}

class Arranger {
public:
    Arranger(const Plan& plan, const Measures& measures)
        : m_plan(plan)
        , m_measures(measures)
    {
        for (const bool isZone : {false, true})
            if (std::ranges::count(plan.frames, isZone, &Frame::isZone) > 0)
                m_out.inset += (isZone ? zonePad : machinePad) * measures.em;
        makeBlocks();
        m_out.least = {measureGaps(), leastHeight(m_blocks) + 2 * topEdge};
    }

    Size least() const { return m_out.least; }

    Layout place(const Size& room) &&
    {
        m_out.size = {std::max(room.width, m_out.least.width), std::max(room.height, m_out.least.height)};
        placeColumns();
        spread(m_blocks, m_out.size.height - 2 * topEdge, true);
        m_out.frames.resize(m_plan.frames.size());
        for (const auto& block : m_blocks)
            placeBlock(block, topEdge);
        m_out.buses = busesOf(m_plan, m_out);
        return std::move(m_out);
    }

private:
    double headOf(const Block& block) const
    {
        return (m_plan.frames[block.frame].isZone ? zoneHead : machineHead) * m_measures.em;
    }

    void makeBlocks()
    {
        std::map<std::string, Block> machines, zones;
        for (std::size_t i = 0; i < m_plan.frames.size(); ++i)
            (m_plan.frames[i].isZone ? zones : machines)[m_plan.frames[i].name].frame = i;
        const auto put = [&](Block block, std::map<std::string, Block>& frames, const std::string& name) {
            const auto around = frames.find(name);
            (around == frames.end() ? m_blocks : around->second.inside).push_back(std::move(block));
        };
        for (const auto& node : m_plan.nodes) {
            const auto column = columnOf(node.kind);
            const auto size = m_measures.cards.at(node.name).size;
            m_widths[column] = std::max(m_widths[column], size.width);
            double gap = node.kind == NodeKind::Alertmanager ? m_measures.gossipGap : m_measures.rowGap;
            if (node.kind == NodeKind::Target && m_measures.cards.at(node.name).rim > 0)
                gap = circleGap;
            const auto* job = m_plan.jobOf(node.name);
            const bool isInZone = job && !job->zone.empty();
            put({.card = &node, .first = column, .last = column, .height = size.height, .gap = gap},
                isInZone ? zones : machines, isInZone ? job->zone : node.machine);
        }
        for (const auto& frame : m_plan.frames)
            if (!frame.isZone)
                put(closed(std::move(machines[frame.name]), {}), zones, frame.zone);
        Block all; // zones are equally wide
        for (const auto& [name, zone] : zones)
            span(all, zone.inside);
        for (const auto& frame : m_plan.frames)
            if (frame.isZone)
                m_blocks.push_back(closed(std::move(zones[frame.name]), all));
        std::ranges::stable_partition(m_blocks, [](const Block& block) { return block.card == nullptr; });
    }

    static void span(Block& frame, const std::vector<Block>& blocks)
    {
        for (const auto& block : blocks) {
            frame.first = std::min(frame.first, block.first);
            frame.last = std::max(frame.last, block.last);
        }
    }

    /// Computes the size of a frame once it has all its children. It covers at least the columns of `minimumSpan`. An
    /// empty frame goes into a server column.
    Block closed(Block frame, const Block& like)
    {
        const double em = m_measures.em;
        frame.first = like.first;
        frame.last = like.last;
        span(frame, frame.inside);
        if (frame.first > frame.last) {
            const auto servers = columnOf(NodeKind::Prometheus);
            frame.first = frame.last = m_widths[servers] > 0 ? servers : columnOf(NodeKind::Alertmanager);
        }
        const double inside = std::max(leastHeight(frame.inside), emptyHigh * em);
        spread(frame.inside, inside, false);
        frame.height = headOf(frame) + inside + (m_plan.frames[frame.frame].isZone ? zonePad : machinePad) * em;
        frame.gap = frameGap * em;
        m_widths[frame.first] = std::max(m_widths[frame.first], m_measures.titles[frame.frame]);
        return frame;
    }

    /// Sets the minimum gap after each column, and returns the total width.
    double measureGaps()
    {
        for (std::size_t column = 0; column < columnCount; ++column)
            if (m_widths[column] > 0)
                m_used.push_back(column);
        double width = 2 * sideEdge + m_out.inset;
        for (const auto column : m_used) {
            const double lines = roomForLines(m_plan, column, column == m_used.back() ? column : nextTo(column));
            m_out.columns[column].gapAfter = column == m_used.back()
                ? m_out.inset + lines
                : std::max(m_measures.gap, 2 * m_out.inset + std::max(lines, m_measures.em));
            width += m_widths[column] + m_out.columns[column].gapAfter;
        }
        return width;
    }

    std::size_t nextTo(std::size_t column) const { return *std::ranges::upper_bound(m_used, column); }

    void placeColumns()
    {
        double shares = 0, most = 0;
        for (std::size_t i = 1; i < m_used.size(); ++i) {
            shares += gapShares[m_used[i]];
            most += std::max(0.0, gapMax - m_out.columns[m_used[i - 1]].gapAfter);
        }
        const double free = m_out.size.width - m_out.least.width, forGaps = std::min(free, most);
        double x = sideEdge + m_out.inset + (free - forGaps) / 2;
        for (const auto used : m_used) {
            auto& column = m_out.columns[used];
            column.left = x;
            column.right = x + m_widths[used];
            column.gapAfter += used == m_used.back() ? sideEdge : forGaps * gapShares[nextTo(used)] / shares;
            x = column.right + column.gapAfter;
        }
    }

    void placeBlock(const Block& block, double top)
    {
        const double left = m_out.columns[block.first].left, em = m_measures.em;
        const Box box{left, top + block.y, m_out.columns[block.last].right - left, block.height};
        if (block.card) {
            const double side = m_measures.cards.at(block.card->name).rim;
            const Box rim = side > 0 ? Box{box.middle().x - side / 2, box.y + 1, side, side} : box;
            m_out.places[block.card->name] = {.card = box, .rim = rim, .column = block.first};
            return;
        }
        const double out = m_plan.frames[block.frame].isZone ? m_out.inset : machinePad * em;
        m_out.frames[block.frame] = {.box = {left - out, box.y, box.width + 2 * out, box.height},
            .title = {left, box.y + 0.2 * em, m_measures.titles[block.frame], titleHigh * em},
            .column = block.first};
        for (const auto& inner : block.inside)
            placeBlock(inner, box.y + headOf(block));
    }

    const Plan& m_plan;
    const Measures& m_measures;
    std::vector<Block> m_blocks;
    std::array<double, columnCount> m_widths = {};
    std::vector<std::size_t> m_used; ///< indices of the non-empty columns
    Layout m_out;
};

} // namespace

Layout layOut(const Plan& plan, const Measures& measures, const Size& room)
{
    return Arranger(plan, measures).place(room);
}

Size leastSize(const Plan& plan, const Measures& measures) { return Arranger(plan, measures).least(); }

} // namespace halab::lab::picture
