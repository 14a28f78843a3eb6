#include "common/lab_time.h"

#include "base/human_duration.h"
#include "base/i18n.h"

#include <cmath>

namespace halab::app {

QString labTime(Time at, Time start)
{
    if (isZero(at) || isZero(start))
        return QStringLiteral("–");
    const double total = std::max(0.0, std::floor(seconds(at - start) * 10) / 10);
    const int minutes = int(total / 60);
    const auto hours = minutes < 60 ? QString() : QStringLiteral("%1:").arg(minutes / 60);
    return hours + QStringLiteral("%1:%2").arg(minutes % 60, 2, 10, QLatin1Char('0')).arg(total - minutes * 60, 4, 'f', 1, QLatin1Char('0'));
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
