#include "promql/annotations.h"

#include "base/gotext.h"
#include "base/rfc3339.h"
#include "promql/ast.h"
#include "promql/parser.h"

#include <algorithm>
#include <array>

namespace halab::promql {

namespace {

constexpr char notMonotonicText[] =
    "PromQL info: input to histogram_quantile needed to be fixed for monotonicity (see "
    "https://prometheus.io/docs/prometheus/latest/querying/functions/#histogram_quantile)";

} // namespace

void BucketRepair::merge(const BucketRepair& other)
{
    lowestBound = std::min(lowestBound, other.lowestBound);
    highestBound = std::max(highestBound, other.highestBound);
    largestChange = std::max(largestChange, other.largestChange);
}

std::size_t placeOf(const Expr& argument) { return unwrapParens(argument).position; }

std::size_t placeOfNumber(const Expr& argument)
{
    return argument.stepInvariant ? argument.position : placeOf(argument);
}

void Annotations::checkQuantile(double q, std::size_t place)
{
    if (!(q >= 0 && q <= 1))
        m_warnings["PromQL warning: quantile value should be between 0 and 1, got " + goFormatG(q)] = place;
}

void Annotations::checkCounterName(std::string_view metric, std::size_t place)
{
    constexpr std::array counters{"_total", "_sum", "_count", "_bucket"};
    if (metric.empty() ||
        std::any_of(counters.begin(), counters.end(), [&](auto end) { return metric.ends_with(end); }))
        return;
    m_infos["PromQL info: metric might not be a counter, name does not end in _total/_sum/_count/_bucket: " +
        goQuote(metric)] = place;
}

void Annotations::badBucketLabel(std::string_view le, const std::string& whose, const Expr& argument)
{
    m_warnings["PromQL warning: bucket label \"le\" is missing or has a malformed value of " + goQuote(le) +
        whose] = placeOf(argument);
}

void Annotations::notMonotonic(const Expr& argument, const std::string& whose)
{
    m_infos[notMonotonicText + whose] = placeOf(argument);
}

void Annotations::addBucketRepair(const Expr& argument, const BucketRepair& repair, std::int64_t time)
{
    const auto formatTime = [](std::int64_t milliseconds) {
        return formatRfc3339Nano(Time(std::chrono::seconds(milliseconds / 1000)));
    };
    auto& [buckets, firstTime, lastTime, count, place, text] = m_repairs;
    if (++count == 1) {
        firstTime = lastTime = time;
        place = placeOf(argument);
    }
    buckets.merge(repair);
    firstTime = std::min(firstTime, time);
    lastTime = std::max(lastTime, time);
    m_infos.erase(text);
    text = notMonotonicText + (", from buckets " + goFormatG(buckets.lowestBound)) + " to " +
        goFormatG(buckets.highestBound) + ", with a max diff of " + goFormatG(buckets.largestChange, 2) + ", over " +
        std::to_string(count) + " samples from " + formatTime(firstTime) + " to " + formatTime(lastTime);
    m_infos[text] = place;
}

void Annotations::cappedRatio(double ratio, double capped, const Expr& parameter)
{
    m_warnings["PromQL warning: ratio value should be between -1 and 1, got " + goFormatG(ratio) + ", capping to " +
        goFormatG(capped)] = placeOf(parameter);
}

void Annotations::joinInfos()
{
    m_warnings.merge(m_infos);
    m_infos.clear();
}

void Annotations::uselessSort(const Expr& call)
{
    m_warnings["PromQL warning: sort is ineffective for range queries since results are always ordered by labels"] =
        call.position;
}

std::string annotationText(const Annotations::Texts::value_type& annotation, std::string_view query)
{
    return annotation.first + " (" + placeText(query, annotation.second) + ")";
}

} // namespace halab::promql
