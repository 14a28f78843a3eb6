#include "common/lab_time.h"

#include "base/clock_text.h"
#include "base/human_duration.h"
#include "base/i18n.h"

#include <cmath>

namespace halab::app {

QString labTime(Time at, Time start)
{
    if (isZero(at) || isZero(start))
        return QStringLiteral("–");
    return QString::fromStdString(formatClock(at - start, {.decimals = 1, .showsHours = true}));
}

double secondsSince(Time now, Time since)
{
    return isZero(now) || isZero(since) || since > now ? 0 : seconds(now - since);
}

QString decimalText(double value, int digits) { return QString::fromStdString(I18n::formatNumber(value, digits)); }

QString spanText(double s)
{
    // Less precise for longer spans, so that a running count changes calmly.
    const double step = s < 10 ? 0.1 : s < 120 ? 1 : 60;
    return distanceText(std::round(s / step) * step);
}

QString distanceText(Duration span) { return QString::fromStdString(formatHumanDuration(span)); }

QString distanceText(double s)
{
    constexpr double limit = 9e9; // of a Duration
    return distanceText(Duration{std::llround(std::fmin(std::fmax(s, -limit), limit) * 1e9)});
}

} // namespace halab::app
