#include "cluster/picture/layout.h"

#include "cluster/picture/link_routing.h"

#include <algorithm>
#include <utility>

namespace halab::lab::picture {

namespace {

constexpr double sideMargin = 14, topMargin = 12, roundTargetGap = 4;
/// The maximum gaps when the diagram is stretched: between rows of nodes, and between the frames around machines or
/// zones. Nodes that are further apart are hard to take in at a glance.
constexpr double rowGapMax = 110, frameGapMax = 36;
/// The fraction of the diagram's unused width that goes to lengthening the links between nodes. The rest is added to
/// the side margins.
constexpr double linkWidthShare = 0.88;
/// The share of the spare width that goes before each column. Alert links fan out and need the most room, while
/// notification links converge and need less.
constexpr std::array<double, columnCount> columnGapWeights{0, 1.2, 1.0, 1.6, 0.6, 1.0};
// All in em.
constexpr double machinePadding = 0.55, zonePadding = 0.65, titleHeight = 1.3, frameGap = 0.6, emptyFrameHeight = 1.6;
constexpr double machineHeaderHeight = 2, zoneHeaderHeight = 2;

/// A box to position in the topology diagram. If `card` is set, the box is a node's card. Otherwise it is the frame
/// around a machine or zone, including its contents.
struct LayoutBlock {
    const NodeView* card = nullptr;
    std::size_t frameIndex = 0;
    std::size_t firstColumn = columnCount, lastColumn = 0;
    /// The height of this card or frame, and its distance to the card or frame above or below it.
    double height = 0, gap = 0;
    double y = 0; ///< The position of the top edge, relative to the enclosing machine or zone frame.
    std::vector<LayoutBlock> children = {};
};

/// Stacks the diagram's cards and frames (`blocks`) from the top down, and returns the total height. If two blocks
/// share a column, the later block goes below the earlier block.
double stackBlocks(const std::vector<LayoutBlock*>& blocks, double extraGap)
{
    std::array<const LayoutBlock*, columnCount> lowest{};
    double height = 0;
    for (auto* block : blocks) {
        block->y = 0;
        for (auto column = block->firstColumn; column <= block->lastColumn; ++column)
            if (const auto* above = std::exchange(lowest[column], block))
                block->y = std::max(block->y, above->y + above->height + std::min(above->gap, block->gap) + extraGap);
        height = std::max(height, block->y + block->height);
    }
    return height;
}

/// Groups the diagram's layout blocks that share columns, directly or transitively. Within a group, blocks that span
/// more columns come first. Among equally wide blocks, remote-write store nodes come last.
std::vector<std::vector<LayoutBlock*>> groupBySharedColumns(std::vector<LayoutBlock>& blocks)
{
    std::array<std::size_t, columnCount> groupStart{}; // the first column of each column's group
    for (std::size_t column = 1; column < columnCount; ++column) {
        const auto bridges = [&](const LayoutBlock& block) {
            return block.firstColumn < column && column <= block.lastColumn;
        };
        groupStart[column] = std::ranges::any_of(blocks, bridges) ? groupStart[column - 1] : column;
    }
    std::vector<std::vector<LayoutBlock*>> groups(columnCount);
    for (auto& block : blocks)
        groups[groupStart[block.firstColumn]].push_back(&block);
    for (auto& group : groups)
        std::ranges::stable_sort(group, std::greater(), [](const LayoutBlock* block) {
            return std::pair(
                block->lastColumn - block->firstColumn, !block->card || block->card->kind != NodeKind::Store);
        });
    return groups;
}

double minimumHeight(std::vector<LayoutBlock>& blocks)
{
    double height = 0;
    for (const auto& group : groupBySharedColumns(blocks))
        height = std::max(height, stackBlocks(group, 0));
    return height;
}

/// Centres the diagram's cards and frames (`blocks`) vertically within `height`. Blocks that share columns move as a
/// group. If `widensGaps` is true, spare height is first used to widen the gaps within each group.
void centerVertically(std::vector<LayoutBlock>& blocks, double height, bool widensGaps)
{
    constexpr int bisectionSteps = 12;
    for (const auto& group : groupBySharedColumns(blocks)) {
        double extraGap = 0, step = widensGaps ? rowGapMax : 0;
        for (const auto* block : group)
            step = std::clamp((block->card ? rowGapMax : frameGapMax) - block->gap, 0.0, step);
        for (int i = 0; i < bisectionSteps; ++i) {
            step /= 2;
            extraGap += stackBlocks(group, extraGap + step) + (extraGap + step) / 2 <= height ? step : 0;
        }
        const double top = (height - stackBlocks(group, extraGap)) / 2;
        for (auto* block : group)
            block->y += top;
    }
}

class LayoutBuilder {
public:
    LayoutBuilder(const DiagramPlan& plan, const DiagramMetrics& metrics)
        : m_plan(plan)
        , m_metrics(metrics)
    {
        for (const bool isZone : {false, true})
            if (std::ranges::contains(plan.frames, isZone, &DiagramFrame::isZone))
                m_layout.frameOverhang += (isZone ? zonePadding : machinePadding) * metrics.em;
        makeBlocks();
        m_layout.minimumSize = {measureGaps(), minimumHeight(m_blocks) + 2 * topMargin};
    }

    Size minimumSize() const { return m_layout.minimumSize; }

    DiagramLayout build(const Size& available) &&
    {
        m_layout.size = {std::max(available.width, m_layout.minimumSize.width),
            std::max(available.height, m_layout.minimumSize.height)};
        placeColumns();
        centerVertically(m_blocks, m_layout.size.height - 2 * topMargin, true);
        m_layout.frames.resize(m_plan.frames.size());
        for (const auto& block : m_blocks)
            placeBlock(block, topMargin);
        m_layout.bundles = routeBundles(m_plan, m_layout);
        return std::move(m_layout);
    }

private:
    double headerHeightOf(const LayoutBlock& block) const
    {
        return (m_plan.frames[block.frameIndex].isZone ? zoneHeaderHeight : machineHeaderHeight) * m_metrics.em;
    }

    void makeBlocks()
    {
        std::map<std::string, LayoutBlock> machines, zones;
        for (std::size_t i = 0; i < m_plan.frames.size(); ++i)
            (m_plan.frames[i].isZone ? zones : machines)[m_plan.frames[i].name].frameIndex = i;
        const auto put = [&](LayoutBlock block, std::map<std::string, LayoutBlock>& frames, const std::string& name) {
            const auto parent = frames.find(name);
            (parent == frames.end() ? m_blocks : parent->second.children).push_back(std::move(block));
        };
        for (const auto& node : m_plan.nodes) {
            const auto column = m_plan.columnOf(node);
            const auto size = m_metrics.cards.at(node.name).size;
            m_columnWidths[column] = std::max(m_columnWidths[column], size.width);
            const bool scrapesItsPeer =
                m_plan.bundles.empty() && std::ranges::any_of(m_plan.links, [&](const LinkView& link) {
                    return link.from == node.name && m_plan.cardOf(link.to)->kind == node.kind;
                });
            double gap =
                node.kind == NodeKind::Alertmanager || scrapesItsPeer ? m_metrics.alertmanagerGap : m_metrics.rowGap;
            if (node.kind == NodeKind::Target && m_metrics.cards.at(node.name).anchorSize > 0)
                gap = roundTargetGap;
            const auto* job = m_plan.jobOf(node.name);
            const bool isInZone = job && !job->zone.empty();
            put({.card = &node, .firstColumn = column, .lastColumn = column, .height = size.height, .gap = gap},
                isInZone ? zones : machines, isInZone ? job->zone : node.machine);
        }
        for (const auto& frame : m_plan.frames)
            if (!frame.isZone)
                put(finishFrame(std::move(machines[frame.name]), {}), zones, frame.zone);
        LayoutBlock zoneSpan; // zones are equally wide
        for (const auto& [name, zone] : zones)
            extendColumnsToCover(zoneSpan, zone.children);
        for (const auto& frame : m_plan.frames)
            if (frame.isZone)
                m_blocks.push_back(finishFrame(std::move(zones[frame.name]), zoneSpan));
        std::ranges::stable_partition(m_blocks, [](const LayoutBlock& block) { return block.card == nullptr; });
    }

    static void extendColumnsToCover(LayoutBlock& frame, const std::vector<LayoutBlock>& blocks)
    {
        for (const auto& block : blocks) {
            frame.firstColumn = std::min(frame.firstColumn, block.firstColumn);
            frame.lastColumn = std::max(frame.lastColumn, block.lastColumn);
        }
    }

    /// Computes the height and column span of the frame around a machine or zone. Call it after adding all children.
    /// The frame spans the columns of its children and of `minimumSpan`. If there are no such columns, it takes the
    /// Prometheus column, or the Alertmanager column if the Prometheus column is unused.
    LayoutBlock finishFrame(LayoutBlock frame, const LayoutBlock& minimumSpan)
    {
        const double em = m_metrics.em;
        frame.firstColumn = minimumSpan.firstColumn;
        frame.lastColumn = minimumSpan.lastColumn;
        extendColumnsToCover(frame, frame.children);
        if (frame.firstColumn > frame.lastColumn) {
            const auto servers = columnOf(NodeKind::Prometheus);
            frame.firstColumn = frame.lastColumn =
                m_columnWidths[servers] > 0 ? servers : columnOf(NodeKind::Alertmanager);
        }
        const double contentHeight = std::max(minimumHeight(frame.children), emptyFrameHeight * em);
        centerVertically(frame.children, contentHeight, false);
        frame.height = headerHeightOf(frame) + contentHeight +
            (m_plan.frames[frame.frameIndex].isZone ? zonePadding : machinePadding) * em;
        frame.gap = frameGap * em;
        for (const auto& child :
            frame.children) // the frame's own header and padding count towards the gap of its cards
            frame.gap = std::max(frame.gap, child.gap - (frame.height - contentHeight));
        m_columnWidths[frame.firstColumn] =
            std::max(m_columnWidths[frame.firstColumn], m_metrics.titleWidths[frame.frameIndex]);
        return frame;
    }

    /// Sets the minimum horizontal space after each used column of the diagram. Returns the resulting width of the
    /// whole diagram.
    double measureGaps()
    {
        for (std::size_t column = 0; column < columnCount; ++column)
            if (m_columnWidths[column] > 0)
                m_usedColumns.push_back(column);
        double width = 2 * sideMargin + m_layout.frameOverhang;
        for (const auto column : m_usedColumns) {
            const double lines =
                gapWidthForLinks(m_plan, column, column == m_usedColumns.back() ? column : nextUsedColumn(column));
            m_layout.columns[column].gapAfter = column == m_usedColumns.back()
                ? m_layout.frameOverhang + lines
                : std::max(m_metrics.columnGap, 2 * m_layout.frameOverhang + std::max(lines, m_metrics.em));
            width += m_columnWidths[column] + m_layout.columns[column].gapAfter;
        }
        return width;
    }

    std::size_t nextUsedColumn(std::size_t column) const { return *std::ranges::upper_bound(m_usedColumns, column); }

    /// Gossip gets most of the room if nothing stands to the left of the Alertmanagers.
    double gapWeightBefore(std::size_t column) const
    {
        constexpr double gossipWeight = 6;
        return column == triangleApexColumn && column == m_usedColumns[1] ? gossipWeight : columnGapWeights[column];
    }

    void placeColumns()
    {
        double totalWeight = 0;
        for (std::size_t i = 1; i < m_usedColumns.size(); ++i)
            totalWeight += gapWeightBefore(m_usedColumns[i]);
        const double free = m_layout.size.width - m_layout.minimumSize.width,
                     forGaps = totalWeight > 0 ? free * linkWidthShare : 0;
        double x = sideMargin + m_layout.frameOverhang + (free - forGaps) / 2;
        for (const auto used : m_usedColumns) {
            auto& column = m_layout.columns[used];
            column.left = x;
            column.right = x + m_columnWidths[used];
            column.gapAfter += used == m_usedColumns.back()
                ? sideMargin
                : forGaps * gapWeightBefore(nextUsedColumn(used)) / totalWeight;
            x = column.right + column.gapAfter;
        }
    }

    void placeBlock(const LayoutBlock& block, double top)
    {
        const double left = m_layout.columns[block.firstColumn].left, em = m_metrics.em;
        const Box box{left, top + block.y, m_layout.columns[block.lastColumn].right - left, block.height};
        if (block.card) {
            const double side = m_metrics.cards.at(block.card->name).anchorSize;
            const Box anchor = side > 0 ? Box{box.center().x - side / 2, box.y + 1, side, side} : box;
            m_layout.cards[block.card->name] = {.card = box, .anchor = anchor, .column = block.firstColumn};
            return;
        }
        const double overhang = m_plan.frames[block.frameIndex].isZone ? m_layout.frameOverhang : machinePadding * em;
        m_layout.frames[block.frameIndex] = {.box = {left - overhang, box.y, box.width + 2 * overhang, box.height},
            .title = {left, box.y + 0.2 * em, m_metrics.titleWidths[block.frameIndex], titleHeight * em},
            .column = block.firstColumn};
        for (const auto& inner : block.children)
            placeBlock(inner, box.y + headerHeightOf(block));
    }

    const DiagramPlan& m_plan;
    const DiagramMetrics& m_metrics;
    std::vector<LayoutBlock> m_blocks;
    std::array<double, columnCount> m_columnWidths = {};
    std::vector<std::size_t> m_usedColumns; ///< indices of the non-empty columns
    DiagramLayout m_layout;
};

} // namespace

DiagramLayout layOut(const DiagramPlan& plan, const DiagramMetrics& metrics, const Size& available)
{
    return LayoutBuilder(plan, metrics).build(available);
}

Size minimumDiagramSize(const DiagramPlan& plan, const DiagramMetrics& metrics)
{
    return LayoutBuilder(plan, metrics).minimumSize();
}

} // namespace halab::lab::picture
