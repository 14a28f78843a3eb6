#include "gui/inspector/query/chart_scale.h"

#include <array>
#include <cmath>

namespace halab::app {

namespace {

constexpr int ticksMax = 50;

QList<double> ticksAt(double low, double high, double step, double origin)
{
    QList<double> out;
    const double first = std::ceil((low - origin) / step - 1e-9);
    for (int i = 0; i < ticksMax; ++i) {
        const double at = origin + (first + i) * step;
        if (at > high + step * 1e-9)
            break;
        out << (std::abs(at) < step * 1e-9 ? 0 : at);
    }
    return out;
}

} // namespace

QList<double> valueTicks(double low, double high, int wanted)
{
    if (!std::isfinite(low) || !std::isfinite(high) || !(low < high) || wanted < 1)
        return {};
    const double rough = (high - low) / wanted;
    const double power = std::pow(10, std::floor(std::log10(rough)));
    if (!(power > 0) || !std::isfinite(power))
        return {};
    double step = power * 10;
    for (const double factor : {1.0, 2.0, 5.0})
        if (power * factor >= rough * 0.999) {
            step = power * factor;
            break;
        }
    return ticksAt(low, high, step, 0);
}

QList<double> timeTicks(double start, double end, double origin, int wanted)
{
    if (!std::isfinite(start) || !std::isfinite(end) || !(start < end) || wanted < 1)
        return {};
    constexpr std::array<double, 22> steps{0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200, 86400, 172800};
    const double rough = (end - start) / wanted;
    double step = steps.back();
    for (const double one : steps)
        if (one >= rough) {
            step = one;
            break;
        }
    while (step < rough)
        step *= 2;
    return ticksAt(start, end, step, origin);
}

QString tickText(double value, double step)
{
    const double size = std::abs(value);
    constexpr std::array<std::pair<double, const char*>, 4> units{{{1e12, "T"}, {1e9, "G"}, {1e6, "M"}, {1e3, "k"}}};
    if (size >= 1e15 || (size > 0 && std::abs(step) < 1e-6))
        return QString::number(value, 'g', 4);
    // The same unit for all ticks of an axis would need all of them; thousands are only shortened where nothing is lost.
    for (const auto& [unit, name] : units) {
        if (size < unit || step < unit / 1000)
            continue;
        const int digits = step >= unit ? 0 : int(std::ceil(-std::log10(step / unit) - 1e-9));
        return QString::number(value / unit, 'f', digits) + QLatin1String(name);
    }
    const int digits = step > 0 && step < 1 ? int(std::ceil(-std::log10(step) - 1e-9)) : 0;
    return QString::number(value, 'f', digits);
}

} // namespace halab::app
