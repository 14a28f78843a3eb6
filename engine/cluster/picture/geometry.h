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
    Point middle() const { return {x + width / 2, y + height / 2}; }
    Box grown(double by) const { return {x - by, y - by, width + 2 * by, height + 2 * by}; }
    bool meets(const Box& other) const
    {
        return x < other.right() && other.x < right() && y < other.bottom() && other.y < bottom();
    }
};

/// Points joined by straight segments. A curve is approximated by many short ones.
using Way = std::vector<Point>;

/// Returns the point at `fraction` of the path's length. The path must not be empty.
Point pointOn(const Way& way, double share);
double distanceTo(const Way& way, const Point& point);
Box boundsOf(const Way& way);
/// Extends the path from its last point with a cubic Bézier curve.
void curveTo(Way& way, const Point& first, const Point& second, const Point& end);

} // namespace halab::lab::picture
