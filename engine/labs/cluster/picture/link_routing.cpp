#include "cluster/picture/link_routing.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <ranges>

namespace halab::lab::picture {

namespace {

constexpr double linkClearance = 6; ///< the distance between a link and a card that it passes
/// Sideways offset that keeps different kinds of links between the same nodes apart, such as scrapes and alerts.
constexpr double layerOffset = 8;
constexpr double trunkSpacing = 10;
constexpr double trunkMargin = 18;

/// Returns the cards and frame titles that a link through the column must avoid.
std::vector<Box> obstaclesIn(const DiagramLayout& layout, std::size_t column)
{
    std::vector<Box> boxes;
    for (const auto& [name, cardGeometry] : layout.cards)
        if (cardGeometry.column == column)
            boxes.push_back(cardGeometry.card);
    for (const auto& frame : layout.frames)
        if (frame.column == column)
            boxes.push_back(frame.title);
    return boxes;
}

/// Returns the y nearest to `preferredY` at which a link can cross the column. The search always succeeds, because the
/// space above the top card is free.
double nearestFreeY(const DiagramLayout& layout, std::size_t column, double preferredY)
{
    auto boxes = obstaclesIn(layout, column);
    if (column == triangleApexColumn) // its only card has room around it
        for (auto& box : boxes)
            box = box.expanded(2 * linkClearance);
    double best = std::numeric_limits<double>::infinity();
    const auto consider = [&](double y) {
        const auto covers = [y](const Box& box) {
            return y > box.y - linkClearance && y < box.bottom() + linkClearance;
        };
        constexpr double tie = 0.01; // on a tie, the link passes above, away from the gossip link of a level pair
        if (std::abs(y - preferredY) + tie < std::abs(best - preferredY) && std::ranges::none_of(boxes, covers))
            best = y;
    };
    consider(preferredY);
    for (const auto& box : boxes) {
        consider(box.y - linkClearance);
        consider(box.bottom() + linkClearance);
    }
    return best;
}

/// Extends the path to `end` with a curve that is horizontal at both ends.
void bendTo(Polyline& path, const Point& end)
{
    const Point start = path.back();
    const double middle = (start.x + end.x) / 2;
    curveTo(path, {middle, start.y}, {middle, end.y}, end);
}

/// Returns the horizontal piece of a link that lies inside a node's card. It runs from the anchor (the box to which
/// links attach) to the card's edge. A link must not bend inside the card, or it would cross the node's name below the
/// anchor.
Polyline exitStub(const CardGeometry& cardGeometry, bool isRight, double offset)
{
    const double offsetMax = std::max(0.0, cardGeometry.anchor.height / 2 - 2);
    const double y = cardGeometry.anchor.center().y + std::clamp(offset, -offsetMax, offsetMax);
    return {{isRight ? cardGeometry.anchor.right() : cardGeometry.anchor.x, y},
        {isRight ? cardGeometry.card.right() : cardGeometry.card.x, y}};
}

/// Returns the part of a link's line that passes through the diagram columns between the columns `from` and `to`.
/// Returns an empty path if none of these columns is in use. The path stays vertically closer to `start` than to `end`,
/// so that two crossing links pass a node card on different sides.
Polyline crossInnerColumns(
    const DiagramLayout& layout, std::size_t from, std::size_t to, const Point& start, const Point& end)
{
    Polyline path;
    for (auto i = std::min(from, to) + 1; i < std::max(from, to); ++i) {
        const auto& column = layout.columns[i];
        if (column.left == column.right)
            continue;
        const double fraction = ((column.left + column.right) / 2 - start.x) / (end.x - start.x);
        const double preferredY = to == triangleApexColumn ? end.y : start.y + (end.y - start.y) * fraction / 2;
        const Point entry{column.left, nearestFreeY(layout, i, preferredY)};
        if (path.empty())
            path.push_back(entry);
        else
            bendTo(path, entry);
        path.push_back({column.right, entry.y});
    }
    if (to < from)
        std::ranges::reverse(path);
    return path;
}

Polyline routeAcrossColumns(
    const DiagramLayout& layout, const CardGeometry& from, const CardGeometry& to, double offset)
{
    const bool isRight = to.column > from.column;
    auto path = exitStub(from, isRight, offset);
    const auto end = exitStub(to, !isRight, offset);
    if (const auto middle = crossInnerColumns(layout, from.column, to.column, path.back(), end.back());
        !middle.empty()) {
        bendTo(path, middle.front());
        path.insert(path.end(), middle.begin() + 1, middle.end());
    }
    bendTo(path, end.back());
    path.push_back(end.front());
    return path;
}

/// Routes a link between two cards in the same column. The path is a straight line if nothing lies between the cards.
/// Otherwise it is an arc on the right, which is wider for cards that are further apart.
Polyline routeWithinColumn(const DiagramLayout& layout, const CardGeometry& from, const CardGeometry& to, double offset)
{
    const bool isDown = to.card.y > from.card.y;
    const auto &upper = isDown ? from : to, &lower = isDown ? to : from;
    const auto boxes = obstaclesIn(layout, from.column);
    const double top = upper.card.bottom(), gapHeight = lower.card.y - top;
    for (const double x : {lower.anchor.center().x + 2 * offset, lower.anchor.right() - 2 * layerOffset + offset / 2}) {
        const Box strip{x - linkClearance / 2, top + 1, linkClearance, gapHeight - 2};
        if (std::ranges::none_of(boxes, [&](const Box& box) { return box.intersects(strip); }))
            return isDown ? Polyline{{x, top}, {x, lower.anchor.y}} : Polyline{{x, lower.anchor.y}, {x, top}};
    }
    constexpr double bulgeMin = 10, bulgePerPixel = 0.06, curveExtent = 0.75;
    const auto& column = layout.columns[from.column];
    const double pastTrunk = layout.bundles.empty() ? 0 : 2 * trunkSpacing;
    const double bulge = std::min(
        layout.frameOverhang + bulgeMin + pastTrunk + gapHeight * bulgePerPixel, column.gapAfter - linkClearance);
    auto path = exitStub(from, true, offset);
    const auto end = exitStub(to, true, offset);
    const double controlX = column.right + bulge / curveExtent;
    curveTo(path, {controlX, path.back().y}, {controlX, end.back().y}, end.back());
    path.push_back(end.front());
    return path;
}

/// Returns the straight path of a gossip link when three Alertmanagers are drawn as a triangle. The link joins the apex
/// card and one peer. Its ends are shifted up or down, because other links attach at the middle of each card.
Polyline routeTriangleSide(const CardGeometry& from, const CardGeometry& to)
{
    const bool isRight = to.column > from.column;
    const double direction = to.anchor.center().y > from.anchor.center().y ? 1 : -1;
    const bool isLevel = std::abs(to.anchor.center().y - from.anchor.center().y) < layerOffset; // a pair
    auto path = exitStub(from, isRight, (isLevel ? 2 : direction) * 2 * layerOffset);
    const auto end = exitStub(to, !isRight, (isLevel ? 2 : -direction) * 2 * layerOffset);
    path.append_range(std::views::reverse(end));
    return path;
}

std::size_t columnOfCards(const DiagramPlan& plan, const std::set<std::string>& cards)
{
    return lab::columnOf(plan.cardOf(*cards.begin())->kind);
}

/// Returns the link bundles whose shared line (trunk) runs between `column` and the next non-empty column, `next`. If
/// `isGossip` is true, returns only gossip bundles, which connect cards within `column`. Otherwise returns only bundles
/// that connect different columns.
std::vector<const LinkBundle*> trunksBetween(
    const DiagramPlan& plan, std::size_t column, std::size_t next, bool isGossip)
{
    std::vector<const LinkBundle*> out;
    for (const auto& bundle : plan.bundles) {
        const auto a = columnOfCards(plan, bundle.from), b = columnOfCards(plan, bundle.to);
        const bool crosses = a != b && column != next && (std::min(a, b) == column || std::max(a, b) == next);
        if (isGossip ? a == b && a == column : crosses)
            out.push_back(&bundle);
    }
    return out;
}

/// Returns the width to reserve beside `column` for bundled gossip links. It allows for the largest possible number of
/// bundles, so that cards do not move when peers connect.
double gossipTrunkWidth(const DiagramPlan& plan, std::size_t column)
{
    constexpr std::ptrdiff_t peersPerBundleMin = 4;
    const auto peers = std::ranges::count(plan.nodes, NodeKind::Alertmanager, &NodeView::kind);
    const auto lanes = column == lab::columnOf(NodeKind::Alertmanager) ? peers / peersPerBundleMin : 0;
    return double(lanes) * trunkSpacing;
}

class BundleRouter {
public:
    BundleRouter(const DiagramPlan& plan, const DiagramLayout& layout)
        : m_plan(plan)
        , m_layout(layout)
    {
    }

    BundleGeometry route(const LinkBundle& bundle)
    {
        const auto from = columnOfCards(m_plan, bundle.from), to = columnOfCards(m_plan, bundle.to);
        const bool isRight = to >= from;
        BundleGeometry geometry;
        const double sourceX = trunkX(bundle, from, isRight),
                     targetX = from == to ? sourceX : trunkX(bundle, to, !isRight);
        auto first = addStubs(bundle, bundle.from, sourceX, geometry.sourceStubs);
        auto second = from == to ? first : addStubs(bundle, bundle.to, targetX, geometry.targetStubs);
        geometry.crossing = crossInnerColumns(m_layout, from, to, boundsOf(first).center(), boundsOf(second).center());
        if (geometry.crossing.empty()) {
            first.append_range(second);
            geometry.trunk = {verticalSpan(first)};
            return geometry;
        }
        first.push_back({sourceX, geometry.crossing.front().y});
        second.push_back({targetX, geometry.crossing.back().y});
        geometry.crossing.insert(geometry.crossing.begin(), first.back());
        geometry.crossing.push_back(second.back());
        geometry.trunk = {verticalSpan(first), geometry.crossing, verticalSpan(second)};
        return geometry;
    }

private:
    /// Returns the vertical line that covers all the points.
    static Polyline verticalSpan(const Polyline& points)
    {
        const auto box = boundsOf(points);
        return {{box.x, box.y}, {box.x, box.bottom()}};
    }

    /// Returns the nearest non-empty diagram column to the right of `column`, or to the left if `isRight` is false.
    /// Returns `column` if there is no such column.
    std::size_t adjacentColumn(std::size_t column, bool isRight) const
    {
        for (auto i = column; isRight ? i + 1 < columnCount : i > 0;) {
            i = isRight ? i + 1 : i - 1;
            if (m_layout.columns[i].left != m_layout.columns[i].right)
                return i;
        }
        return column;
    }

    /// Returns the x position of the vertical line (trunk) that the links in `bundle` share. The trunk runs beside
    /// `column`, a column of node cards. For gossip links, the trunk stays close to the cards.
    double trunkX(const LinkBundle& bundle, std::size_t column, bool isRight) const
    {
        const auto left = isRight ? column : adjacentColumn(column, false), next = adjacentColumn(left, true);
        const bool isGossip = bundle.layer == LinkLayer::Gossip;
        const auto trunks = trunksBetween(m_plan, left, next, isGossip);
        const auto lane = double(std::ranges::find(trunks, &bundle) - trunks.begin() + 1);
        const double begin = m_layout.columns[left].right + m_layout.frameOverhang;
        if (isGossip)
            return begin + 2 + lane * trunkSpacing;
        const double from = begin + gossipTrunkWidth(m_plan, left),
                     to = m_layout.columns[next].left - m_layout.frameOverhang;
        return from + (to - from) * lane / double(trunks.size() + 1);
    }

    /// Adds a short connecting line (stub) from each card to the bundle's shared vertical line at `x`, and returns the
    /// junction points. Tries several vertical offsets to avoid the stubs of other bundles.
    Polyline addStubs(
        const LinkBundle& bundle, const std::set<std::string>& cards, double x, std::map<std::string, Polyline>& stubs)
    {
        Polyline joints;
        for (const auto& card : cards) {
            const auto& cardGeometry = m_layout.cards.at(card);
            auto& stub = stubs[card];
            for (const double offset : {0.0, 10.0, -10.0, 5.0, -5.0, 15.0, -15.0}) {
                stub = exitStub(
                    cardGeometry, x > cardGeometry.card.x, bundle.layer == LinkLayer::Gossip ? offset + 10 : offset);
                stub.back().x = x;
                const auto box = boundsOf(stub).expanded(2);
                const auto covers = [&](const auto& other) {
                    return other.first != &bundle && other.second.intersects(box);
                };
                if (std::ranges::none_of(m_stubBounds, covers))
                    break;
            }
            m_stubBounds.emplace_back(&bundle, boundsOf(stub).expanded(2));
            joints.push_back(stub.back());
        }
        return joints;
    }

    const DiagramPlan& m_plan;
    const DiagramLayout& m_layout;
    std::vector<std::pair<const LinkBundle*, Box>> m_stubBounds;
};

} // namespace

Polyline routeLink(const DiagramLayout& layout, const LinkView& link)
{
    const auto from = layout.cards.find(link.from), to = layout.cards.find(link.to);
    if (from == layout.cards.end() || to == layout.cards.end() || from == to)
        return {};
    if (link.layer == LinkLayer::Gossip && from->second.column != to->second.column)
        return routeTriangleSide(from->second, to->second);
    // Links end in the middle of a card's side, at its handle. Only a scrape beside an alert link makes way.
    double offset = link.layer == LinkLayer::Scrape && to->second.column > from->second.column ? 2 * layerOffset : 0;
    if (link.layer != LinkLayer::Gossip && from->second.column == to->second.column) {
        const bool isDown =
            from->second.card.y <= to->second.card.y; // two servers that scrape each other get two lines
        offset = isDown == (link.layer == LinkLayer::Scrape) ? layerOffset : -layerOffset;
    }
    return from->second.column == to->second.column ? routeWithinColumn(layout, from->second, to->second, offset)
                                                    : routeAcrossColumns(layout, from->second, to->second, offset);
}

Polyline pathAlongBundle(const BundleGeometry& geometry, const LinkView& link)
{
    auto path = geometry.sourceStubs.at(link.from);
    const auto& end = (geometry.targetStubs.empty() ? geometry.sourceStubs : geometry.targetStubs).at(link.to);
    path.append_range(geometry.crossing);
    path.append_range(std::views::reverse(end));
    return path;
}

double gapWidthForLinks(const DiagramPlan& plan, std::size_t column, std::size_t next)
{
    const double lanes =
        gossipTrunkWidth(plan, column) + double(trunksBetween(plan, column, next, false).size()) * trunkSpacing;
    return lanes > 0 ? lanes + trunkMargin : 0;
}

std::vector<BundleGeometry> routeBundles(const DiagramPlan& plan, const DiagramLayout& layout)
{
    BundleRouter router(plan, layout);
    std::vector<BundleGeometry> geometries;
    geometries.reserve(plan.bundles.size());
    for (const auto& bundle : plan.bundles)
        geometries.push_back(router.route(bundle));
    return geometries;
}

} // namespace halab::lab::picture
