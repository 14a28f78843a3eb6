#include "cluster/picture/geometry.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace halab::lab::picture {

namespace {

double distance(const Point& a, const Point& b) { return std::hypot(b.x - a.x, b.y - a.y); }

Point between(const Point& a, const Point& b, double share)
{
    return {a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share};
}

} // namespace

Point pointOn(const Way& way, double share)
{
    double left = 0;
    for (std::size_t i = 1; i < way.size(); ++i)
        left += distance(way[i - 1], way[i]) * share;
    for (std::size_t i = 1; i < way.size(); ++i) {
        const double piece = distance(way[i - 1], way[i]);
        if (left < piece)
            return between(way[i - 1], way[i], left / piece);
        left -= piece;
    }
    return way.back();
}

double distanceTo(const Way& way, const Point& point)
{
    double least = std::numeric_limits<double>::infinity();
    for (std::size_t i = 1; i < way.size(); ++i) {
        const Point a = way[i - 1], b = way[i];
        const double along = (point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y), length = distance(a, b);
        const double share = length > 0 ? std::clamp(along / length / length, 0.0, 1.0) : 0;
        least = std::min(least, distance(between(a, b, share), point));
    }
    return least;
}

Box boundsOf(const Way& way)
{
    if (way.empty())
        return {};
    const auto [left, right] = std::ranges::minmax(way, {}, &Point::x);
    const auto [top, bottom] = std::ranges::minmax(way, {}, &Point::y);
    return {left.x, top.y, right.x - left.x, bottom.y - top.y};
}

void curveTo(Way& way, const Point& first, const Point& second, const Point& end)
{
    constexpr int pieces = 24;
    const Point start = way.back();
    for (int i = 1; i <= pieces; ++i) {
        const double t = double(i) / pieces;
        const Point middle = between(first, second, t);
        way.push_back(
            between(between(between(start, first, t), middle, t), between(middle, between(second, end, t), t), t));
    }
}

} // namespace halab::lab::picture
