// Query results as JSON, straight into one text: an answer may have millions of points.

#include "prometheus/result_json.h"

#include "base/gotext.h"
#include "base/json_quote.h"

#include <charconv>
#include <cmath>
#include <utility>

namespace halab::prometheus {

namespace {

/// Appends labels that need no escaping, as nearly all do. Otherwise returns false and leaves `out` unchanged.
bool appendPlainLabels(std::string& out, const model::Labels& labels)
{
    constexpr std::size_t punctuationPerLabel = 6; // ,"":""
    const auto start = out.size();
    out.resize(start + labels.bytes() + punctuationPerLabel * labels.size() + 1);
    char* at = out.data() + start;
    char before = '{';
    bool needsEscaping = false;
    for (const auto& [name, value] : labels) {
        *at = std::exchange(before, ',');
        at = json::writeQuotedVerbatim(at + 1, name, needsEscaping);
        *at = ':';
        at = json::writeQuotedVerbatim(at + 1, value, needsEscaping);
    }
    *at++ = '}';
    out.resize(needsEscaping ? start : static_cast<std::size_t>(at - out.data()));
    return !needsEscaping;
}

void appendPoint(std::string& out, std::int64_t t, double v)
{
    out += '[';
    appendSampleTime(out, t);
    out += ",\"";
    appendSampleValue(out, v);
    out += "\"]";
}

/// Scalars and strings are written by Go's own JSON: a time has no zeros at its end, and a value never an exponent.
void appendShortestTime(std::string& out, std::int64_t t) { out += goFormatF(static_cast<double>(t) / 1000); }

struct ResultWriter {
    std::string& out;

    void operator()(const promql::ScalarValue& scalar) const
    {
        out += R"({"resultType":"scalar","result":[)";
        appendShortestTime(out, scalar.t);
        out += ",\"" + goFormatF(scalar.v) + "\"]";
    }
    void operator()(const promql::StringValue& string) const
    {
        out += R"({"resultType":"string","result":[)";
        appendShortestTime(out, string.t);
        out += ',';
        json::appendQuoted(out, string.v);
        out += ']';
    }
    void operator()(const promql::Vector& vector) const
    {
        out += R"({"resultType":"vector","result":[)";
        bool isFirst = true;
        for (const promql::VectorSample& sample : vector) {
            out += std::exchange(isFirst, false) ? R"({"metric":)" : R"(,{"metric":)";
            appendLabels(out, sample.metric);
            out += R"(,"value":)";
            appendPoint(out, sample.point.t, sample.point.v);
            out += '}';
        }
        out += ']';
    }
    void operator()(const promql::Matrix& matrix) const
    {
        out += R"({"resultType":"matrix","result":[)";
        bool isFirst = true;
        for (const promql::Series& series : matrix) {
            out += std::exchange(isFirst, false) ? R"({"metric":)" : R"(,{"metric":)";
            appendLabels(out, series.metric);
            out += R"(,"values":[)";
            bool isFirstPoint = true;
            for (const model::Sample& point : series.points) {
                if (!std::exchange(isFirstPoint, false))
                    out += ',';
                appendPoint(out, point.t, point.v);
            }
            out += "]}";
        }
        out += ']';
    }
};

void appendStatistics(std::string& out, const promql::QueryStatistics& statistics)
{
    json::Writer json;
    writeStatistics(json, statistics);
    out += R"(,"stats":)";
    out += json.text();
}

} // namespace

void appendLabels(std::string& out, const model::Labels& labels)
{
    if (!labels.empty() && appendPlainLabels(out, labels))
        return;
    char before = '{';
    for (const auto& [name, value] : labels) {
        out += std::exchange(before, ',');
        json::appendQuoted(out, name);
        out += ':';
        json::appendQuoted(out, value);
    }
    out += labels.empty() ? "{}" : "}";
}

void writeStatistics(json::Writer& json, const promql::QueryStatistics& statistics)
{
    const auto& timings = statistics.timings;
    json.beginObject().key("timings").beginObject();
    json.field("evalTotalTime", seconds(timings.evalTotal)).field("resultSortTime", seconds(timings.resultSort));
    json.field("queryPreparationTime", seconds(timings.queryPreparation));
    json.field("innerEvalTime", seconds(timings.innerEval)).field("execQueueTime", seconds(timings.execQueue));
    json.field("execTotalTime", seconds(timings.execTotal)).endObject();
    json.key("samples").beginObject();
    if (!statistics.samples.perStep.empty()) {
        json.key("totalQueryableSamplesPerStep").beginArray();
        for (const auto& step : statistics.samples.perStep) {
            std::string time;
            appendSampleTime(time, step.t);
            json.beginArray().raw(time).integer(step.samples).endArray();
        }
        json.endArray();
    }
    json.field("totalQueryableSamples", statistics.samples.totalQueryable);
    json.field("peakSamples", statistics.samples.peak).endObject().endObject();
}

void appendSampleValue(std::string& out, double value)
{
    // -1.7976931348623157e+308; the fixed form is only for what has at most 21 digits before the point.
    char buffer[40];
    const double size = std::abs(value);
    if (!std::isfinite(value)) {
        out += std::isnan(value) ? "NaN" : value > 0 ? "+Inf" : "-Inf";
        return;
    }
    // From here on the fixed form of to_chars has digits that the shortest has not.
    if (size >= 9e15 && size < 1e21) {
        out += goFormatF(value);
        return;
    }
    std::to_chars_result end{};
    if (size < 9e15 && value == std::trunc(value) && !(value == 0 && std::signbit(value)))
        end = std::to_chars(std::begin(buffer), std::end(buffer), static_cast<std::int64_t>(value));
    else if (size != 0 && (size < 1e-6 || size >= 1e21))
        end = std::to_chars(std::begin(buffer), std::end(buffer), value, std::chars_format::scientific);
    else
        end = std::to_chars(std::begin(buffer), std::end(buffer), value, std::chars_format::fixed);
    out.append(buffer, end.ptr);
}

void appendSampleTime(std::string& out, std::int64_t t)
{
    char buffer[24];
    std::uint64_t size = static_cast<std::uint64_t>(t);
    if (t < 0) {
        out += '-';
        size = 0 - size;
    }
    out.append(buffer, std::to_chars(std::begin(buffer), std::end(buffer), size / 1000).ptr);
    if (const auto rest = static_cast<unsigned>(size % 1000); rest != 0) {
        const char fraction[]{'.', static_cast<char>('0' + rest / 100), static_cast<char>('0' + rest / 10 % 10),
            static_cast<char>('0' + rest % 10)};
        out.append(fraction, sizeof fraction);
    }
}

void writeLabels(json::Writer& out, const model::Labels& labels)
{
    std::string text;
    appendLabels(text, labels);
    out.raw(text);
}

std::string queryResultJson(const promql::QueryValue& value, const promql::QueryStatistics* statistics)
{
    std::string out;
    std::visit(ResultWriter{out}, value);
    if (statistics)
        appendStatistics(out, *statistics);
    out += '}';
    return out;
}

} // namespace halab::prometheus
