#include "gui/inspector/query/query_range.h"

#include "base/clock_text.h"
#include "base/durations.h"
#include "base/rfc3339.h"
#include "base/i18n.h"

#include <QStringList>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace query_range_detail {

/// "1:02:03.5" → seconds; nothing where it is no such time.
std::optional<double> clockSeconds(const QString& text)
{
    const auto parts = text.split(u':');
    if (parts.size() < 2 || parts.size() > 3)
        return std::nullopt;
    double total = 0;
    for (const auto& part : parts) {
        bool ok = false;
        const double number = part.toDouble(&ok);
        if (!ok || number < 0 || part.startsWith(u'-'))
            return std::nullopt;
        total = total * 60 + number;
    }
    return total;
}

double sinceEpoch(Time time) { return double(unixMilliseconds(time)) / 1000; }

Result<double> positiveDuration(const QString& text, const char* what)
{
    const auto trimmed = text.trimmed();
    bool plain = false;
    const double number = trimmed.toDouble(&plain);
    if (plain && number > 0 && std::isfinite(number))
        return number;
    const auto parsed = parseDuration(trimmed.toStdString());
    if (!parsed || *parsed <= Duration::zero())
        return fail(ErrorKind::InvalidInput, std::string(what) + ": " + (parsed ? I18n::tr("must be greater than zero") : parsed.error().message));
    return seconds(*parsed);
}

} // namespace query_range_detail

Result<double> momentOf(const QString& text, Time now, Time labStart)
{
    namespace detail = query_range_detail;
    const auto trimmed = text.trimmed();
    if (trimmed.isEmpty() || trimmed.compare(u"now", Qt::CaseInsensitive) == 0)
        return detail::sinceEpoch(now);
    if (const auto clock = detail::clockSeconds(trimmed))
        return detail::sinceEpoch(labStart) + *clock;
    bool ok = false;
    if (const double number = trimmed.toDouble(&ok); ok && std::isfinite(number))
        return number;
    if (const auto time = parseRfc3339(trimmed.toStdString()))
        return detail::sinceEpoch(time->instant);
    return fail(ErrorKind::InvalidInput, formatText(I18n::tr("\"%1\" is not a time. Write a lab time such as 01:48, or a Unix time"), {trimmed.toStdString()}));
}

Result<QueryRange> rangeOf(const RangeFields& fields, Time now, Time labStart)
{
    namespace detail = query_range_detail;
    const auto span = detail::positiveDuration(fields.range, "range");
    HALAB_TRY(span);
    const auto end = momentOf(fields.end, now, labStart);
    HALAB_TRY(end);
    // Nobody had a sample before the lab began: a young lab's chart is not mostly empty.
    const double begin = detail::sinceEpoch(labStart), wanted = *end - *span;
    const double start = *end - begin >= 1 ? std::max(wanted, begin) : wanted;
    constexpr double pointsWanted = 250;
    double step = std::max(1.0, std::floor((*end - start) / pointsWanted));
    if (!fields.step.trimmed().isEmpty()) {
        const auto given = detail::positiveDuration(fields.step, "step");
        HALAB_TRY(given);
        step = *given;
    }
    return QueryRange{.start = start, .end = *end, .step = step};
}

QString neighbourRange(const QString& range, int direction)
{
    static const QStringList usual{"10s", "30s", "1m", "5m", "15m", "30m", "1h", "2h", "6h", "12h", "1d", "2d", "1w", "2w", "4w", "8w", "1y"};
    const auto current = query_range_detail::positiveDuration(range, "range").value_or(0);
    QString best;
    for (const auto& one : usual) {
        const double length = query_range_detail::positiveDuration(one, "range").value_or(0);
        if (direction < 0 && length < current)
            best = one;
        if (direction > 0 && length > current)
            return one;
    }
    return best.isEmpty() ? (direction < 0 ? usual.front() : usual.back()) : best;
}

QString momentText(double at, Time labStart, bool tenths)
{
    const double since = at - query_range_detail::sinceEpoch(labStart);
    const QString sign = since < -0.05 ? QStringLiteral("−") : QString();
    const std::chrono::duration<double> distance(std::abs(since));
    return sign + QString::fromStdString(formatRoundedClock(distance, {.decimals = tenths ? 1 : 0, .showsHours = true}));
}

} // namespace halab::app
