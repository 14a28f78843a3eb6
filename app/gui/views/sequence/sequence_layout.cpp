#include "gui/views/sequence/sequence_layout.h"

#include "gui/kit/theme/node_kind_styles.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/sequence/sequence_texts.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <map>
#include <unordered_set>

namespace halab::app {

namespace {

using Kind = SequenceItem::Kind;

int findLaneIndex(const std::vector<SequenceLane>& lanes, const std::string& node)
{
    for (std::size_t i = 0; i < lanes.size(); ++i)
        if (std::ranges::find(lanes[i].nodes, node) != lanes[i].nodes.end())
            return int(i);
    return -1;
}

bool isInView(const SequenceItem& item, const TimeScale& scale)
{
    return item.passesFilter && item.from <= scale.to && (isZero(item.to) || item.to >= scale.from);
}

std::vector<std::string> nodeNamesInLaneOrder(const std::vector<lab::NodeView>& nodes)
{
    std::vector<std::string> names;
    for (const auto& style : nodeKindStyles())
        for (const auto& node : nodes)
            if (node.kind == style.kind)
                names.push_back(node.name);
    return names;
}

/// Merges bursts of messages that have the same kind, sender and receiver and lie within a few pixels.
void mergeMessageBursts(std::vector<PlacedSequenceItem>& placed)
{
    std::vector<PlacedSequenceItem> merged;
    /// The messages of the latest burst, as indexes into `merged`. A burst is a series of messages drawn within a few
    /// pixels. Keyed by sender, receiver and message kind.
    std::map<std::string, std::vector<std::size_t>> bursts;
    for (auto& placedItem : placed) {
        const auto& item = *placedItem.item;
        if (item.kind != Kind::Message) {
            merged.push_back(placedItem);
            continue;
        }
        const auto glyph = std::get_if<Glyph>(&item.icon);
        auto& burst = bursts[item.node + '\n' + item.peer + '\n' + std::to_string(glyph ? int(*glyph) : -1)];
        if (!burst.empty() && placedItem.line.x1() - merged[burst.front()].line.x1() > burstWidth)
            burst.clear();
        if (burst.size() == 1 && merged[burst.front()].count > 1) {
            ++merged[burst.front()].count;
            continue;
        }
        if (int(burst.size()) < burstThreshold) {
            burst.push_back(merged.size());
            merged.push_back(placedItem);
            continue;
        }
        merged[burst.front()].count = burstThreshold + 1;
        for (std::size_t i = 1; i < burst.size(); ++i)
            merged[burst[i]].item = nullptr; // erased below
        burst.resize(1);
    }
    std::erase_if(merged, [](const PlacedSequenceItem& placedItem) { return !placedItem.item; });
    placed = std::move(merged);
}

/// Removes the markers of instantaneous events that the icon of a later downtime would cover. For example, a node that
/// is killed right after resuming is shown only as killed.
void removeCoveredPoints(std::vector<PlacedSequenceItem>& placed, const SequenceSizes& sizes)
{
    std::vector<std::pair<int, qreal>> downtimes;
    for (const auto& placedItem : placed)
        if (placedItem.item->kind == Kind::Downtime)
            downtimes.emplace_back(placedItem.lane, placedItem.line.x1());
    std::erase_if(placed, [&](const PlacedSequenceItem& placedItem) {
        return placedItem.item->kind == Kind::Point && std::ranges::any_of(downtimes, [&](const auto& downtime) {
            const qreal distance = downtime.second - placedItem.line.x1();
            return downtime.first == placedItem.lane && distance >= 0 && distance < sizes.glyphSize * 0.8;
        });
    });
}

/// Tracks where message arrows end in each node's row of the sequence diagram. An arrow may be drawn past the message's
/// real arrival time, so later items must be shifted to the right of its tip.
class ArrivalPositions {
public:
    ArrivalPositions(const TimeScale& scale, std::size_t lanes)
        : m_scale(scale)
        , m_arrivalsByLane(lanes)
    {
    }

    void add(int lane, Time at, qreal x) { m_arrivalsByLane[std::size_t(lane)].emplace_back(at, x); }

    /// Returns the leftmost x coordinate at which to draw an event of time `at` in `lane`. The result is moved right if
    /// necessary, so that the event never appears before the tip of an arrow that has already arrived.
    qreal earliestX(int lane, Time at) const
    {
        const auto& arrivals = m_arrivalsByLane[std::size_t(lane)];
        const qreal unshiftedX = m_scale.xOf(at), reach = 2 * slantPerLaneMin * qreal(m_arrivalsByLane.size());
        qreal x = unshiftedX;
        for (auto it = arrivals.rbegin(); it != arrivals.rend() && m_scale.xOf(it->first) > unshiftedX - reach; ++it)
            if (it->first <= at)
                x = std::max(x, it->second);
        return x;
    }

private:
    const TimeScale& m_scale;
    std::vector<std::vector<std::pair<Time, qreal>>> m_arrivalsByLane;
};

/// Returns the y coordinate halfway between `lane` and the lane above it.
qreal gapAbove(const std::vector<SequenceLane>& lanes, int lane)
{
    return (lanes[std::size_t(lane) - 1].y + lanes[std::size_t(lane)].y) / 2;
}

void placeMessage(PlacedSequenceItem& placedItem, const std::vector<SequenceLane>& lanes, const SequenceSizes& sizes,
    qreal from, qreal to)
{
    const auto& item = *placedItem.item;
    const int lanesCrossed = std::abs(placedItem.peerLane - placedItem.lane);
    placedItem.line = QLineF(from, lanes[std::size_t(placedItem.lane)].y,
        std::max(to, from + slantPerLaneMin * lanesCrossed), lanes[std::size_t(placedItem.peerLane)].y);
    // Put the icon between two lanes, where there is no text: just before the destination lane, or where the link is
    // cut.
    const bool isCut = item.isLost && item.colorName != u"scrape";
    const qreal y = gapAbove(lanes,
        isCut || placedItem.peerLane > placedItem.lane ? std::max(placedItem.lane, placedItem.peerLane)
                                                       : placedItem.peerLane + 1);
    QPointF at = placedItem.line.pointAt((y - placedItem.line.y1()) / (placedItem.line.y2() - placedItem.line.y1()));
    if (isCut)
        placedItem.line.setP2(at);
    else if (item.isLost)
        at = placedItem.line.p2();
    const qreal side = sizes.glyphSize * 1.5;
    placedItem.box = QRectF(at.x() - side / 2, at.y() - side / 2, side, side);
}

} // namespace

SequenceSizes SequenceSizes::fromTheme(bool isNarrow)
{
    SequenceSizes sizes;
    sizes.font = Theme::font(0.85, QFont::DemiBold);
    const qreal scale = std::max(1.0, QFontMetricsF(sizes.font).height() / 14);
    for (auto* size : {&sizes.laneHeight, &sizes.barHeight, &sizes.glyphSize, &sizes.decisionSize})
        *size = std::round(*size * scale);
    sizes.isNarrow = isNarrow;
    return sizes;
}

void SequenceSizes::fitLanes(std::vector<SequenceLane>& lanes, qreal availableHeight)
{
    if (lanes.empty())
        return;
    laneHeight = std::clamp(std::floor(availableHeight / (qreal(lanes.size()) + 0.1)), barHeight + 7, laneHeight);
    for (std::size_t i = 0; i < lanes.size(); ++i)
        lanes[i].y = (qreal(i) + 0.5) * laneHeight;
}

std::vector<SequenceLane> layoutLanes(const std::vector<lab::NodeView>& nodes, const std::deque<SequenceItem>& items,
    const TimeScale& scale, const SequenceSizes& sizes)
{
    const auto names = nodeNamesInLaneOrder(nodes);
    std::vector<std::string> busy, quiet;
    std::unordered_set<std::string_view> activeNodes;
    for (const auto& item : items) {
        if (isInView(item, scale))
            activeNodes.insert({item.node, item.peer});
    }
    for (const auto& name : names)
        (activeNodes.contains(name) ? busy : quiet).push_back(name);
    const bool shouldCollapse = !busy.empty() && quiet.size() > 1; // otherwise there is nothing to gain
    std::vector<SequenceLane> lanes;
    for (const auto& name : shouldCollapse ? busy : names)
        lanes.push_back({.nodes = {name}});
    if (shouldCollapse)
        lanes.push_back({.nodes = std::move(quiet)});
    for (std::size_t i = 0; i < lanes.size(); ++i)
        lanes[i].y = (qreal(i) + 0.5) * sizes.laneHeight;
    return lanes;
}

std::vector<PlacedSequenceItem> layoutSequence(const std::deque<SequenceItem>& items,
    const std::vector<SequenceLane>& lanes, const TimeScale& scale, const SequenceSizes& sizes, Time now)
{
    const QFontMetricsF metrics(sizes.font);
    std::vector<PlacedSequenceItem> placed;
    ArrivalPositions arrivals(scale, lanes.size());
    for (const auto& item : items) {
        if (!isInView(item, scale))
            continue;
        const int lane = findLaneIndex(lanes, item.node);
        const int peer = item.peer.empty() ? -1 : findLaneIndex(lanes, item.peer);
        const bool isBetweenLanes = item.kind == Kind::Message || item.kind == Kind::LinkCut;
        if (lane < 0 || (isBetweenLanes && (peer < 0 || peer == lane)))
            continue;
        const qreal y = lanes[std::size_t(lane)].y;
        const qreal x = isOutageItem(item) ? scale.xOf(item.from) : arrivals.earliestX(lane, item.from);
        const qreal end = scale.xOf(isZero(item.to) ? std::max(now, item.from) : item.to);
        PlacedSequenceItem placedItem{.item = &item, .lane = lane, .peerLane = peer};
        placedItem.text = item.text;
        if (item.kind == Kind::Message) {
            placeMessage(placedItem, lanes, sizes, x, isZero(item.to) ? x : end);
            if (!item.isLost && !isZero(item.to))
                arrivals.add(peer, item.to, placedItem.line.x2());
        } else if (item.kind == Kind::Wait) {
            if (end - scale.xOf(item.from) < 1)
                continue; // too short to draw
            placedItem.box = QRectF(x, y - sizes.barHeight / 2, std::max(2.0, end - x), sizes.barHeight);
            const auto visibleBox = placedItem.box.intersected(QRectF(scale.left, 0, scale.right - scale.left, 1e6));
            const auto texts = waitLabels(item, now);
            const auto fits = std::ranges::find_if(
                texts, [&](const QString& text) { return metrics.horizontalAdvance(text) + 8 <= visibleBox.width(); });
            placedItem.text = fits == texts.end() ? QString() : *fits;
        } else {
            const qreal size = item.kind == Kind::Decision ? sizes.decisionSize : sizes.glyphSize;
            const qreal middle = item.kind == Kind::LinkCut ? gapAbove(lanes, std::max(lane, peer)) : y;
            const qreal from = isOutageItem(item) ? std::max(x, scale.left) : x;
            placedItem.box = QRectF(from - (item.kind == Kind::Decision ? 0 : size / 2), middle - size / 2, size, size);
            placedItem.line = QLineF(from, middle, std::max(from, end), middle);
        }
        placed.push_back(std::move(placedItem));
    }
    std::ranges::stable_sort(placed, {}, [](const PlacedSequenceItem& placedItem) { return placedItem.item->kind; });
    mergeMessageBursts(placed);
    removeCoveredPoints(placed, sizes);
    fitSequenceLabels(placed, scale, sizes);
    return placed;
}

} // namespace halab::app
