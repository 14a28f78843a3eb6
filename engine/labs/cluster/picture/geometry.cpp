#include "cluster/picture/geometry.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace halab::lab::picture {

namespace {

double distance(const Point& a, const Point& b) { return std::hypot(b.x - a.x, b.y - a.y); }

Point interpolate(const Point& a, const Point& b, double fraction)
{
    return {a.x + (b.x - a.x) * fraction, a.y + (b.y - a.y) * fraction};
}

} // namespace

Point pointAlong(const Polyline& path, double fraction)
{
    double remaining = 0;
    for (std::size_t i = 1; i < path.size(); ++i)
        remaining += distance(path[i - 1], path[i]) * fraction;
    for (std::size_t i = 1; i < path.size(); ++i) {
        const double segmentLength = distance(path[i - 1], path[i]);
        if (remaining < segmentLength)
            return interpolate(path[i - 1], path[i], remaining / segmentLength);
        remaining -= segmentLength;
    }
    return path.back();
}

double distanceTo(const Polyline& path, const Point& point)
{
    double nearest = std::numeric_limits<double>::infinity();
    for (std::size_t i = 1; i < path.size(); ++i) {
        const Point a = path[i - 1], b = path[i];
        const double along = (point.x - a.x) * (b.x - a.x) + (point.y - a.y) * (b.y - a.y), length = distance(a, b);
        const double fraction = length > 0 ? std::clamp(along / length / length, 0.0, 1.0) : 0;
        nearest = std::min(nearest, distance(interpolate(a, b, fraction), point));
    }
    return nearest;
}

Box boundsOf(const Polyline& path)
{
    if (path.empty())
        return {};
    const auto [left, right] = std::ranges::minmax(path, {}, &Point::x);
    const auto [top, bottom] = std::ranges::minmax(path, {}, &Point::y);
    return {left.x, top.y, right.x - left.x, bottom.y - top.y};
}

bool crosses(const Polyline& path, const Box& box)
{
    const auto crossesBox = [&](const Point& a, const Point& b) {
        if (std::max(a.x, b.x) < box.x || std::min(a.x, b.x) > box.right() || std::max(a.y, b.y) < box.y ||
            std::min(a.y, b.y) > box.bottom())
            return false;
        // The segment's line passes the box if it is no farther from the centre than the farthest corner.
        const double dx = b.x - a.x, dy = b.y - a.y;
        const Point center = box.center();
        return std::abs(dx * (center.y - a.y) - dy * (center.x - a.x)) <=
            (std::abs(dx) * box.height + std::abs(dy) * box.width) / 2;
    };
    return std::ranges::adjacent_find(path, crossesBox) != path.end();
}

void curveTo(Polyline& path, const Point& control1, const Point& control2, const Point& end)
{
    constexpr int segments = 24;
    const Point start = path.back();
    for (int i = 1; i <= segments; ++i) {
        const double t = double(i) / segments;
        const Point middle = interpolate(control1, control2, t);
        path.push_back(interpolate(interpolate(interpolate(start, control1, t), middle, t),
            interpolate(middle, interpolate(control2, end, t), t), t));
    }
}

} // namespace halab::lab::picture
