#include "gui/views/sequence/sequence_layout.h"

#include "gui/kit/theme/kind_looks.h"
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

int laneOf(const std::vector<Lane>& lanes, const std::string& node)
{
    for (std::size_t i = 0; i < lanes.size(); ++i)
        if (std::ranges::find(lanes[i].nodes, node) != lanes[i].nodes.end())
            return int(i);
    return -1;
}

bool isInView(const SequenceItem& item, const TimeScale& scale)
{
    return item.isShown && item.from <= scale.to && (isZero(item.to) || item.to >= scale.from);
}

std::vector<std::string> inOrder(const std::vector<lab::NodeView>& nodes)
{
    std::vector<std::string> names;
    for (const auto& look : kindLooks())
        for (const auto& node : nodes)
            if (node.kind == look.kind)
                names.push_back(node.name);
    return names;
}

/// Merges bursts of messages that have the same kind, sender and receiver and lie within a few pixels.
void joinCrowds(std::vector<PlacedItem>& placed)
{
    std::vector<PlacedItem> joined;
    /// Indexes of the latest burst, by sender, receiver and kind.
    std::map<std::string, std::vector<std::size_t>> open;
    for (auto& one : placed) {
        const auto& item = *one.item;
        if (item.kind != Kind::Message) {
            joined.push_back(one);
            continue;
        }
        const auto glyph = std::get_if<Glyph>(&item.picture);
        auto& close = open[item.node + '\n' + item.peer + '\n' + std::to_string(glyph ? int(*glyph) : -1)];
        if (!close.empty() && one.line.x1() - joined[close.front()].line.x1() > crowdWidth)
            close.clear();
        if (close.size() == 1 && joined[close.front()].count > 1) {
            ++joined[close.front()].count;
            continue;
        }
        if (int(close.size()) < crowdMin) {
            close.push_back(joined.size());
            joined.push_back(one);
            continue;
        }
        joined[close.front()].count = crowdMin + 1;
        for (std::size_t i = 1; i < close.size(); ++i)
            joined[close[i]].item = nullptr; // erased below
        close.resize(1);
    }
    std::erase_if(joined, [](const PlacedItem& one) { return !one.item; });
    placed = std::move(joined);
}

/// Removes point items that a following downtime icon would cover. A node that is killed right after resuming is shown
/// only as killed.
void dropCovered(std::vector<PlacedItem>& placed, const SequenceSizes& sizes)
{
    std::vector<std::pair<int, qreal>> absences;
    for (const auto& one : placed)
        if (one.item->kind == Kind::Absence)
            absences.emplace_back(one.lane, one.line.x1());
    std::erase_if(placed, [&](const PlacedItem& one) {
        return one.item->kind == Kind::Point && std::ranges::any_of(absences, [&](const auto& absence) {
            const qreal before = absence.second - one.line.x1();
            return absence.first == one.lane && before >= 0 && before < sizes.glyph * 0.8;
        });
    });
}

/// Tracks where arrows end in each lane. An arrow may be drawn longer than the message took, so later items must be
/// shifted past its tip.
class Arrivals {
public:
    Arrivals(const TimeScale& scale, std::size_t lanes)
        : m_scale(scale)
        , m_lanes(lanes)
    {
    }

    void add(int lane, Time at, qreal x) { m_lanes[std::size_t(lane)].emplace_back(at, x); }

    /// Returns the x coordinate for time `at`, shifted past the arrows that have arrived in `lane` by then.
    qreal after(int lane, Time at) const
    {
        const auto& all = m_lanes[std::size_t(lane)];
        const qreal itself = m_scale.xOf(at), reach = 2 * slantMin * qreal(m_lanes.size());
        qreal x = itself;
        for (auto one = all.rbegin(); one != all.rend() && m_scale.xOf(one->first) > itself - reach; ++one)
            if (one->first <= at)
                x = std::max(x, one->second);
        return x;
    }

private:
    const TimeScale& m_scale;
    std::vector<std::vector<std::pair<Time, qreal>>> m_lanes;
};

/// Returns the y coordinate halfway between `lane` and the lane above it.
qreal gapAbove(const std::vector<Lane>& lanes, int lane)
{
    return (lanes[std::size_t(lane) - 1].y + lanes[std::size_t(lane)].y) / 2;
}

void placeMessage(PlacedItem& one, const std::vector<Lane>& lanes, const SequenceSizes& sizes, qreal from, qreal to)
{
    const auto& item = *one.item;
    const int way = std::abs(one.peer - one.lane);
    one.line = QLineF(
        from, lanes[std::size_t(one.lane)].y, std::max(to, from + slantMin * way), lanes[std::size_t(one.peer)].y);
    // Put the icon between two lanes, where there is no text: just before the destination lane, or where the link is
    // cut.
    const bool isCut = item.isLost && item.meaning != u"scrape";
    const qreal y = gapAbove(lanes, isCut || one.peer > one.lane ? std::max(one.lane, one.peer) : one.peer + 1);
    QPointF at = one.line.pointAt((y - one.line.y1()) / (one.line.y2() - one.line.y1()));
    if (isCut)
        one.line.setP2(at);
    else if (item.isLost)
        at = one.line.p2();
    const qreal side = sizes.glyph * 1.5;
    one.box = QRectF(at.x() - side / 2, at.y() - side / 2, side, side);
}

} // namespace

SequenceSizes SequenceSizes::ofTheme(bool isNarrow)
{
    SequenceSizes sizes;
    sizes.font = Theme::font(0.85, QFont::DemiBold);
    const qreal scale = std::max(1.0, QFontMetricsF(sizes.font).height() / 14);
    for (auto* size : {&sizes.lane, &sizes.bar, &sizes.glyph, &sizes.decision})
        *size = std::round(*size * scale);
    sizes.isNarrow = isNarrow;
    return sizes;
}

void SequenceSizes::squeeze(std::vector<Lane>& lanes, qreal room)
{
    if (lanes.empty())
        return;
    lane = std::clamp(std::floor(room / (qreal(lanes.size()) + 0.1)), bar + 7, lane);
    for (std::size_t i = 0; i < lanes.size(); ++i)
        lanes[i].y = (qreal(i) + 0.5) * lane;
}

std::vector<Lane> layoutLanes(const std::vector<lab::NodeView>& nodes, const std::deque<SequenceItem>& items,
    const TimeScale& scale, const SequenceSizes& sizes)
{
    const auto names = inOrder(nodes);
    std::vector<std::string> busy, quiet;
    std::unordered_set<std::string_view> seen;
    for (const auto& item : items) {
        if (isInView(item, scale))
            seen.insert({item.node, item.peer});
    }
    for (const auto& name : names)
        (seen.contains(name) ? busy : quiet).push_back(name);
    const bool folds = !busy.empty() && quiet.size() > 1; // otherwise there is nothing to gain
    std::vector<Lane> lanes;
    for (const auto& name : folds ? busy : names)
        lanes.push_back({.nodes = {name}});
    if (folds)
        lanes.push_back({.nodes = std::move(quiet)});
    for (std::size_t i = 0; i < lanes.size(); ++i)
        lanes[i].y = (qreal(i) + 0.5) * sizes.lane;
    return lanes;
}

std::vector<PlacedItem> layoutSequence(const std::deque<SequenceItem>& items, const std::vector<Lane>& lanes,
    const TimeScale& scale, const SequenceSizes& sizes, Time now)
{
    const QFontMetricsF metrics(sizes.font);
    std::vector<PlacedItem> placed;
    Arrivals arrivals(scale, lanes.size());
    for (const auto& item : items) {
        if (!isInView(item, scale))
            continue;
        const int lane = laneOf(lanes, item.node);
        const int peer = item.peer.empty() ? -1 : laneOf(lanes, item.peer);
        const bool isBetween = item.kind == Kind::Message || item.kind == Kind::Cut;
        if (lane < 0 || (isBetween && (peer < 0 || peer == lane)))
            continue;
        const qreal y = lanes[std::size_t(lane)].y;
        const qreal x = isLasting(item) ? scale.xOf(item.from) : arrivals.after(lane, item.from);
        const qreal end = scale.xOf(isZero(item.to) ? std::max(now, item.from) : item.to);
        PlacedItem one{.item = &item, .lane = lane, .peer = peer};
        one.text = item.text;
        if (item.kind == Kind::Message) {
            placeMessage(one, lanes, sizes, x, isZero(item.to) ? x : end);
            if (!item.isLost && !isZero(item.to))
                arrivals.add(peer, item.to, one.line.x2());
        } else if (item.kind == Kind::Wait) {
            if (end - scale.xOf(item.from) < 1)
                continue; // too short to draw
            one.box = QRectF(x, y - sizes.bar / 2, std::max(2.0, end - x), sizes.bar);
            const auto seen = one.box.intersected(QRectF(scale.left, 0, scale.right - scale.left, 1e6));
            const auto texts = waitTexts(item, now);
            const auto fits = std::ranges::find_if(
                texts, [&](const QString& text) { return metrics.horizontalAdvance(text) + 8 <= seen.width(); });
            one.text = fits == texts.end() ? QString() : *fits;
        } else {
            const qreal size = item.kind == Kind::Decision ? sizes.decision : sizes.glyph;
            const qreal middle = item.kind == Kind::Cut ? gapAbove(lanes, std::max(lane, peer)) : y;
            const qreal from = isLasting(item) ? std::max(x, scale.left) : x;
            one.box = QRectF(from - (item.kind == Kind::Decision ? 0 : size / 2), middle - size / 2, size, size);
            one.line = QLineF(from, middle, std::max(from, end), middle);
        }
        placed.push_back(std::move(one));
    }
    std::ranges::stable_sort(placed, {}, [](const PlacedItem& one) { return one.item->kind; });
    joinCrowds(placed);
    dropCovered(placed, sizes);
    fitTexts(placed, scale, sizes);
    return placed;
}

} // namespace halab::app
