#pragma once

// Where the ticks of an axis stand and what is written at them. Pure.

#include <QList>
#include <QString>

namespace halab::app {

/// Round numbers (1, 2, 5 × 10ⁿ) inside [low, high], about `wanted` of them. Empty where low ≥ high or a bound is not finite.
QList<double> valueTicks(double low, double high, int wanted);

/// Round spans of time (1, 2, 5, 10, 15, 30 s, …), counted from `origin`.
QList<double> timeTicks(double start, double end, double origin, int wanted);

/// "1.5k", "20M", "0.25": as many digits as `step`, the distance of two ticks, needs.
QString tickText(double value, double step);

} // namespace halab::app
