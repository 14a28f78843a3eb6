#include "prometheus/ruletest/lazy_input.h"

#include "base/gotext.h"
#include "base/text.h"
#include "promql/native/read_adjustments.h"
#include "promql/series_description.h"

#include <map>

namespace halab::prometheus {

namespace {

/// The lines that the original reads the input from. An empty one or a comment ends them.
std::vector<std::string> scriptLines(const RuleTestGroup& group)
{
    std::string text;
    for (const auto& input : group.input)
        text += input.series + " " + input.values + "\n";
    std::vector<std::string> lines;
    for (const auto& written : splitAt(text, '\n')) {
        auto line = trimSpace(written);
        if (line.empty() || line.starts_with('#'))
            break;
        lines.push_back(std::move(line));
    }
    return lines;
}

const char* wordsOf(tsdb::AppendOutcome outcome)
{
    switch (outcome) {
    case tsdb::AppendOutcome::OutOfOrder:
        return "out of order sample";
    case tsdb::AppendOutcome::DuplicateTimestamp:
        return "duplicate sample for timestamp";
    case tsdb::AppendOutcome::OutOfBounds:
        return "out of bounds";
    default:
        return "invalid sample";
    }
}

} // namespace

Result<LazyInput> LazyInput::read(const RuleTestGroup& group, const promql::Semantics& semantics, bool countsLines)
{
    LazyInput out;
    out.m_histograms = semantics.histograms;
    std::map<std::string, std::size_t> places;
    const auto gap = std::chrono::duration_cast<std::chrono::milliseconds>(group.interval).count();
    const auto start = std::chrono::duration_cast<std::chrono::milliseconds>(group.start).count();
    int number = 1;
    for (const auto& line : scriptLines(group)) {
        ++number;
        auto parsed = promql::parseSeriesDescription(line, semantics);
        if (!parsed) {
            auto text = promql::faultText(line, parsed.error());
            if (countsLines && text.starts_with("1:"))
                text.replace(0, 1, std::to_string(number));
            return fail(ErrorKind::InvalidInput, std::move(text));
        }
        Pending series{std::move(parsed->labels), std::move(parsed->duplicate), {}};
        for (std::size_t i = 0; i < parsed->values.size(); ++i)
            if (parsed->values[i])
                series.samples.push_back({start + static_cast<std::int64_t>(i) * gap, *parsed->values[i]});
        if (semantics.histograms != nullptr)
            promql::native::applyStorageHints(*semantics.histograms, series.samples);
        // Of a metric that is there twice the later line counts.
        const auto [place, isNew] = places.emplace(series.labels.toString(), out.m_series.size());
        if (isNew)
            out.m_series.push_back(std::move(series));
        else
            out.m_series[place->second] = std::move(series);
    }
    return out;
}

Status LazyInput::appendTill(tsdb::Head& head, std::int64_t t)
{
    auto appender = head.appender();
    for (auto& series : m_series) {
        tsdb::SeriesRef ref = 0;
        auto next = series.next;
        for (; next < series.samples.size() && series.samples[next].t <= t; ++next) {
            if (series.labels.empty() && !series.duplicate)
                return fail(ErrorKind::InvalidInput, "empty labelset: invalid sample");
            if (series.duplicate)
                return fail(ErrorKind::InvalidInput,
                    "label name " + goQuote(*series.duplicate) + " is not unique: invalid sample");
            const auto& sample = series.samples[next];
            if (m_histograms != nullptr && promql::native::isBoxedHistogram(sample.v))
                if (auto fault = promql::native::validationError(m_histograms->at(sample.v)); !fault.empty())
                    return fail(ErrorKind::InvalidInput, std::move(fault));
            // Samples of one time (an interval of 0) are only told apart when they are committed, and the first stays.
            if (next > series.next && series.samples[next - 1].t == sample.t)
                continue;
            const auto appended = appender.append(ref, series.labels, sample.t, sample.v);
            if (appended.outcome != tsdb::AppendOutcome::Accepted)
                return fail(ErrorKind::InvalidInput, wordsOf(appended.outcome));
            ref = appended.ref;
        }
        series.next = next;
    }
    (void)appender.commit();
    return {};
}

} // namespace halab::prometheus
