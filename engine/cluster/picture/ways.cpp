#include "cluster/picture/ways.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace halab::lab::picture {

namespace {

constexpr double air = 6; ///< the distance between a link and a card that it passes
constexpr double apart = 8; ///< separates links of different layers between the same nodes
constexpr double laneStep = 10;
constexpr double besideLanes = 18;

/// Returns the cards and frame titles that a link through the column must avoid.
std::vector<Box> boxesIn(const Layout& layout, std::size_t column)
{
    std::vector<Box> boxes;
    for (const auto& [name, place] : layout.places)
        if (place.column == column)
            boxes.push_back(place.card);
    for (const auto& frame : layout.frames)
        if (frame.column == column)
            boxes.push_back(frame.title);
    return boxes;
}

/// Returns the y nearest to `preferredY` at which a link can cross the column. There is always one above all cards.
double freeLane(const Layout& layout, std::size_t column, double wanted)
{
    const auto boxes = boxesIn(layout, column);
    double best = std::numeric_limits<double>::infinity();
    const auto consider = [&](double y) {
        const auto covers = [y](const Box& box) { return y > box.y - air && y < box.bottom() + air; };
        if (std::abs(y - wanted) < std::abs(best - wanted) && std::ranges::none_of(boxes, covers))
            best = y;
    };
    consider(wanted);
    for (const auto& box : boxes) {
        consider(box.y - air);
        consider(box.bottom() + air);
    }
    return best;
}

/// Extends the path to `end` with a curve that is horizontal at both ends.
void bendTo(Way& way, const Point& end)
{
    const Point start = way.back();
    const double middle = (start.x + end.x) / 2;
    curveTo(way, {middle, start.y}, {middle, end.y}, end);
}

/// Returns the horizontal segment from the card's anchor to its edge. A link that bent earlier would cross the name
/// below the shape.
Way leaving(const Place& place, bool isRight, double side)
{
    const double most = std::max(0.0, place.rim.height / 2 - 2);
    const double y = place.rim.middle().y + std::clamp(side, -most, most);
    return {{isRight ? place.rim.right() : place.rim.x, y}, {isRight ? place.card.right() : place.card.x, y}};
}

/// Returns the path through the columns between `from` and `to`, which is empty if there are none. It stays closer to
/// the height of `start`, so that two crossing links pass a card on different sides.
Way through(const Layout& layout, std::size_t from, std::size_t to, const Point& start, const Point& end)
{
    Way way;
    for (auto i = std::min(from, to) + 1; i < std::max(from, to); ++i) {
        const auto& column = layout.columns[i];
        if (column.left == column.right)
            continue;
        const double share = ((column.left + column.right) / 2 - start.x) / (end.x - start.x);
        const Point entry{column.left, freeLane(layout, i, start.y + (end.y - start.y) * share / 2)};
        if (way.empty())
            way.push_back(entry);
        else
            bendTo(way, entry);
        way.push_back({column.right, entry.y});
    }
    if (to < from)
        std::ranges::reverse(way);
    return way;
}

Way acrossColumns(const Layout& layout, const Place& from, const Place& to, double side)
{
    const bool isRight = to.column > from.column;
    auto way = leaving(from, isRight, side);
    const auto end = leaving(to, !isRight, side);
    if (const auto middle = through(layout, from.column, to.column, way.back(), end.back()); !middle.empty()) {
        bendTo(way, middle.front());
        way.insert(way.end(), middle.begin() + 1, middle.end());
    }
    bendTo(way, end.back());
    way.push_back(end.front());
    return way;
}

/// Returns a straight line if nothing lies between the cards. Otherwise returns an arc on the right that widens with
/// their distance.
Way withinColumn(const Layout& layout, const Place& from, const Place& to, double side)
{
    const bool isDown = to.card.y > from.card.y;
    const auto &upper = isDown ? from : to, &lower = isDown ? to : from;
    const auto boxes = boxesIn(layout, from.column);
    const double top = upper.card.bottom(), high = lower.card.y - top;
    for (const double x : {lower.rim.middle().x + 2 * side, lower.rim.right() - 2 * apart + side / 2}) {
        const Box strip{x - air / 2, top + 1, air, high - 2};
        if (std::ranges::none_of(boxes, [&](const Box& box) { return box.meets(strip); }))
            return isDown ? Way{{x, top}, {x, lower.rim.y}} : Way{{x, lower.rim.y}, {x, top}};
    }
    constexpr double leastOut = 10, outPerPixel = 0.06, curveReaches = 0.75;
    const auto& column = layout.columns[from.column];
    const double pastTrunk = layout.buses.empty() ? 0 : 2 * laneStep;
    const double out = std::min(layout.inset + leastOut + pastTrunk + high * outPerPixel, column.gapAfter - air);
    auto way = leaving(from, true, side);
    const auto end = leaving(to, true, side);
    const double turn = column.right + out / curveReaches;
    curveTo(way, {turn, way.back().y}, {turn, end.back().y}, end.back());
    way.push_back(end.front());
    return way;
}

std::size_t columnOf(const Plan& plan, const std::set<std::string>& cards)
{
    return lab::columnOf(plan.cardOf(*cards.begin())->kind);
}

/// Returns the bundles that have a trunk in the gap between two adjacent non-empty columns.
std::vector<const Bundle*> trunksBetween(const Plan& plan, std::size_t column, std::size_t next, bool isGossip)
{
    std::vector<const Bundle*> out;
    for (const auto& bundle : plan.bundles) {
        const auto a = columnOf(plan, bundle.from), b = columnOf(plan, bundle.to);
        const bool crosses = a != b && column != next && (std::min(a, b) == column || std::max(a, b) == next);
        if (isGossip ? a == b && a == column : crosses)
            out.push_back(&bundle);
    }
    return out;
}

/// Reserves width for every possible gossip bundle, so that cards do not move when peers connect.
double roomForGossip(const Plan& plan, std::size_t column)
{
    constexpr std::ptrdiff_t bundleFrom = 4;
    const auto peers = std::ranges::count(plan.nodes, NodeKind::Alertmanager, &NodeView::kind);
    const auto lanes = column == lab::columnOf(NodeKind::Alertmanager) ? peers / bundleFrom : 0;
    return double(lanes) * laneStep;
}

class BusMaker {
public:
    BusMaker(const Plan& plan, const Layout& layout)
        : m_plan(plan)
        , m_layout(layout)
    {
    }

    Bus make(const Bundle& bundle)
    {
        const auto from = columnOf(m_plan, bundle.from), to = columnOf(m_plan, bundle.to);
        const bool isRight = to >= from;
        Bus bus;
        const double near = laneOf(bundle, from, isRight), far = from == to ? near : laneOf(bundle, to, !isRight);
        auto first = addStubs(bundle, bundle.from, near, bus.sources);
        auto second = from == to ? first : addStubs(bundle, bundle.to, far, bus.ends);
        bus.middle = through(m_layout, from, to, boundsOf(first).middle(), boundsOf(second).middle());
        if (bus.middle.empty()) {
            first.insert(first.end(), second.begin(), second.end());
            bus.trunk = {upright(first)};
            return bus;
        }
        first.push_back({near, bus.middle.front().y});
        second.push_back({far, bus.middle.back().y});
        bus.middle.insert(bus.middle.begin(), first.back());
        bus.middle.push_back(second.back());
        bus.trunk = {upright(first), bus.middle, upright(second)};
        return bus;
    }

private:
    /// Returns the vertical line that covers all the points.
    static Way upright(const Way& points)
    {
        const auto box = boundsOf(points);
        return {{box.x, box.y}, {box.x, box.bottom()}};
    }

    /// Returns the nearest column with cards on the given side, or `column` if there is none.
    std::size_t beside(std::size_t column, bool isRight) const
    {
        for (auto i = column; isRight ? i + 1 < columnCount : i > 0;) {
            i = isRight ? i + 1 : i - 1;
            if (m_layout.columns[i].left != m_layout.columns[i].right)
                return i;
        }
        return column;
    }

    /// Returns the x position of the bundle's trunk beside a column. Gossip trunks stay close to their cards.
    double laneOf(const Bundle& bundle, std::size_t column, bool isRight) const
    {
        const auto left = isRight ? column : beside(column, false), next = beside(left, true);
        const bool isGossip = bundle.layer == LinkLayer::Gossip;
        const auto trunks = trunksBetween(m_plan, left, next, isGossip);
        const auto place = double(std::ranges::find(trunks, &bundle) - trunks.begin() + 1);
        const double begin = m_layout.columns[left].right + m_layout.inset;
        if (isGossip)
            return begin + 2 + place * laneStep;
        const double from = begin + roomForGossip(m_plan, left), to = m_layout.columns[next].left - m_layout.inset;
        return from + (to - from) * place / double(trunks.size() + 1);
    }

    /// Adds a stub from each card to the trunk at `x`, avoiding the stubs of other bundles. Returns the points where
    /// they meet the trunk.
    Way addStubs(const Bundle& bundle, const std::set<std::string>& cards, double x, std::map<std::string, Way>& stubs)
    {
        Way joints;
        for (const auto& card : cards) {
            const auto& place = m_layout.places.at(card);
            auto& stub = stubs[card];
            for (const double side : {0.0, 10.0, -10.0, 5.0, -5.0, 15.0, -15.0}) {
                stub = leaving(place, x > place.card.x, bundle.layer == LinkLayer::Gossip ? side + 10 : side);
                stub.back().x = x;
                const auto box = boundsOf(stub).grown(2);
                const auto covers = [&](const auto& other) {
                    return other.first != &bundle && other.second.meets(box);
                };
                if (std::ranges::none_of(m_taken, covers))
                    break;
            }
            m_taken.emplace_back(&bundle, boundsOf(stub).grown(2));
            joints.push_back(stub.back());
        }
        return joints;
    }

    const Plan& m_plan;
    const Layout& m_layout;
    std::vector<std::pair<const Bundle*, Box>> m_taken;
};

} // namespace

Way ownWay(const Layout& layout, const LinkView& link)
{
    const auto from = layout.places.find(link.from), to = layout.places.find(link.to);
    if (from == layout.places.end() || to == layout.places.end() || from == to)
        return {};
    double side = link.layer == LinkLayer::Scrape ? apart : -apart;
    if (link.layer == LinkLayer::Gossip) // both directions share one line
        side = 0;
    return from->second.column == to->second.column ? withinColumn(layout, from->second, to->second, side)
                                                    : acrossColumns(layout, from->second, to->second, side);
}

Way wayAlong(const Bus& bus, const LinkView& link)
{
    auto way = bus.sources.at(link.from);
    const auto& end = (bus.ends.empty() ? bus.sources : bus.ends).at(link.to);
    way.insert(way.end(), bus.middle.begin(), bus.middle.end());
    way.insert(way.end(), end.rbegin(), end.rend());
    return way;
}

double roomForLines(const Plan& plan, std::size_t column, std::size_t next)
{
    const double lanes =
        roomForGossip(plan, column) + double(trunksBetween(plan, column, next, false).size()) * laneStep;
    return lanes > 0 ? lanes + besideLanes : 0;
}

std::vector<Bus> busesOf(const Plan& plan, const Layout& layout)
{
    BusMaker maker(plan, layout);
    std::vector<Bus> buses;
    buses.reserve(plan.bundles.size());
    for (const auto& bundle : plan.bundles)
        buses.push_back(maker.make(bundle));
    return buses;
}

} // namespace halab::lab::picture
