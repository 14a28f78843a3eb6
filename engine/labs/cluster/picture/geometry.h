#pragma once

// Geometry types for the topology diagram. Units are pixels, and y grows downwards.

#include <vector>

namespace halab::lab::picture {

struct Point {
    double x = 0, y = 0;
};

struct Size {
    double width = 0, height = 0;
};

struct Box {
    double x = 0, y = 0, width = 0, height = 0;

    double right() const { return x + width; }
    double bottom() const { return y + height; }
    Point center() const { return {x + width / 2, y + height / 2}; }
    Box expanded(double margin) const { return {x - margin, y - margin, width + 2 * margin, height + 2 * margin}; }
    bool intersects(const Box& other) const
    {
        return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
    }
};

/// Points joined by straight segments. A curve is approximated by many short ones.
using Polyline = std::vector<Point>;

/// Returns the point at `fraction` of the path's length. The path must not be empty.
Point pointAlong(const Polyline& path, double fraction);
double distanceTo(const Polyline& path, const Point& point);
Box boundsOf(const Polyline& path);
/// Returns true if any part of `path` lies inside `box`.
bool crosses(const Polyline& path, const Box& box);
/// Extends the path from its last point with a cubic Bézier curve.
void curveTo(Polyline& path, const Point& control1, const Point& control2, const Point& end);

} // namespace halab::lab::picture
