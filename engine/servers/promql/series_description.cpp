#include "promql/series_description.h"

#include "base/gotext.h"
#include "base/runes.h"
#include "model/sample.h"
#include "promql/native/histogram_store.h"

#include <algorithm>
#include <charconv>
#include <utility>

namespace halab::promql {

namespace {

constexpr const char* seriesValues = "series values";
constexpr const char* labelSet = "label set";

/// Recursive descent with the first error of the generated parser: one that is met inside an item is "in series
/// values"; behind a complete item the description is over for it, and what follows is merely unexpected.
class SeriesParser : private Parser {
public:
    SeriesParser(std::string_view text, const Semantics& semantics, Lexer::Language language)
        : Parser(text, semantics, language)
    {
    }

    std::expected<SeriesDescription, ParseFault> parseDescription()
    {
        if (!metric() || !values() || failed())
            return std::unexpected(*fault());
        return std::move(m_out);
    }

    std::expected<std::vector<model::Labels::Pair>, ParseFault> parseMetric()
    {
        auto labels = metricLabels();
        if (!failed() && peek().token != Token::EndOfInput)
            unexpected();
        if (failed())
            return std::unexpected(*fault());
        return labels;
    }

private:
    std::vector<model::Labels::Pair> metricLabels()
    {
        std::vector<model::Labels::Pair> labels;
        std::optional<std::string> name;
        if (isMetricName(peek().token))
            name = std::string(take().text);
        if (peek().token == Token::LeftBrace && !labelPairs(labels))
            return {};
        if (name) {
            std::erase_if(labels, [](const auto& pair) {
                return pair.first == model::metricNameLabel || pair.second.empty();
            });
            labels.emplace_back(model::metricNameLabel, *name);
        }
        std::sort(labels.begin(), labels.end());
        return labels;
    }

    bool metric()
    {
        auto labels = metricLabels();
        std::erase_if(labels, [](const auto& pair) { return pair.second.empty(); });
        const auto twice = std::adjacent_find(
            labels.begin(), labels.end(), [](const auto& a, const auto& b) { return a.first == b.first; });
        if (twice != labels.end()) {
            m_out.duplicate = twice->first;
            labels.erase(twice);
        }
        m_out.labels = model::Labels::from(std::move(labels));
        return !failed();
    }

    bool labelPairs(std::vector<model::Labels::Pair>& labels)
    {
        take(); // the brace
        if (accept(Token::RightBrace))
            return true;
        while (true) {
            if (!labelPair(labels))
                return false;
            if (accept(Token::RightBrace))
                return true;
            if (!accept(Token::Comma))
                return wrong(labelSet, "\",\" or \"}\"");
            if (accept(Token::RightBrace))
                return true;
        }
    }

    bool labelPair(std::vector<model::Labels::Pair>& labels)
    {
        const bool isQuoted = peek().token == Token::String && semantics().allowsQuotedNames;
        if (peek().token != Token::Identifier && !isQuoted)
            return wrong(labelSet, "identifier or \"}\"");
        const auto item = take();
        auto name = isQuoted ? unquote(item.text) : std::string(item.text);
        if (!accept(Token::Equal)) {
            if (!isQuoted)
                return wrong(labelSet, "\"=\"");
            labels.emplace_back(model::metricNameLabel, std::move(name));
            return true;
        }
        if (peek().token != Token::String)
            return wrong(labelSet, "string");
        labels.emplace_back(std::move(name), unquote(take().text));
        return true;
    }

    bool values()
    {
        if (peek().token != Token::Space && peek().token != Token::EndOfInput)
            return wrong(seriesValues);
        while (accept(Token::Space))
            if (!item())
                return false;
        return peek().token == Token::EndOfInput || wrong();
    }

    /// Or nothing: a blank may stand before the end.
    bool item()
    {
        if (accept(Token::Blank)) {
            std::uint64_t count = 1;
            return (!accept(Token::Times) || repetition(count)) && append(count, [] { return std::nullopt; });
        }
        const auto token = peek().token;
        if (token == Token::Histogram)
            return histograms();
        double value = 0;
        if (token == Token::Identifier) {
            if (peek().text != "stale")
                return wrong(seriesValues, "number or \"stale\"");
            take();
            value = model::staleNaN();
        } else if (token == Token::Number || token == Token::Add || token == Token::Sub) {
            if (!signedNumber(value))
                return false;
        } else {
            return true;
        }
        return repeated(value);
    }

    bool repeated(double value)
    {
        const auto token = peek().token;
        double step = 0;
        const bool steps = token == Token::Add || token == Token::Sub;
        if (steps && !signedNumber(step))
            return false;
        std::uint64_t count = 0;
        if (accept(Token::Times)) {
            if (!repetition(count))
                return false;
        } else if (steps) {
            return wrong(seriesValues);
        }
        // The stale marker is a signalling NaN, which any arithmetic destroys. It needs a path without an addition,
        // because a compiler may turn a conditional addition into an unconditional addition of zero.
        if (!steps)
            return append(count + 1, [value]() -> std::optional<double> { return value; });
        // Added again and again, as the original does: 0.1 ten times is not 1.
        return append(count + 1, [&]() -> std::optional<double> { return std::exchange(value, value + step); });
    }

    /// One, several equal ones, or a row in which another one is added each time.
    bool histograms()
    {
        native::FloatHistogram value;
        native::FloatHistogram step;
        if (!histogram(value))
            return false;
        const auto sign = peek().token;
        const bool steps = sign == Token::Add || sign == Token::Sub;
        if (steps) {
            take();
            if (peek().token != Token::Histogram)
                return wrong(seriesValues);
            if (!histogram(step))
                return false;
        }
        std::uint64_t count = 0;
        Item number;
        if (accept(Token::Times)) {
            number = peek();
            if (!repetition(count))
                return false;
        } else if (steps) {
            return wrong(seriesValues);
        }
        if (const auto fault = steps && count > 0 ? faultOfSteps(value, step) : std::string(); !fault.empty()) {
            failAt(number, fault);
            return false;
        }
        return appendHistograms(count + 1, std::move(value), steps ? &step : nullptr, sign == Token::Add ? 1 : -1);
    }

    /// Why one cannot be added to the other.
    static std::string faultOfSteps(const native::FloatHistogram& value, const native::FloatHistogram& step)
    {
        if (value.schema > step.schema)
            return "error combining histograms: cannot merge from schema " + std::to_string(step.schema) + " to " +
                std::to_string(value.schema);
        if (value.usesCustomBuckets() != step.usesCustomBuckets())
            return "cannot apply this operation on histograms with a mix of exponential and custom bucket schemas";
        return value.usesCustomBuckets() && value.customBounds != step.customBounds
            ? "cannot apply this operation on custom buckets histograms with different custom bounds"
            : "";
    }

    bool appendHistograms(std::uint64_t count, native::FloatHistogram value, const native::FloatHistogram* step, double factor)
    {
        auto& store = *semantics().histograms;
        if (step != nullptr && count > native::HistogramStore::histogramsMax) {
            failAt(peek(), "more than " + std::to_string(native::HistogramStore::histogramsMax) + " histograms in one series");
            return false;
        }
        double box = store.add(value);
        return append(count, [&, first = true]() mutable -> std::optional<double> {
            if (step != nullptr && !first && native::add(value, *step, factor))
                box = store.add(value);
            first = false;
            return box;
        });
    }

    bool histogram(native::FloatHistogram& out)
    {
        const auto item = take();
        auto read = native::parseDescription(item.text);
        if (read) {
            out = std::move(*read);
            return true;
        }
        const auto& fault = read.error();
        const auto position = fault.pointsAtLineStart ? 0 : item.position + fault.position;
        failAt(position, position, fault.message);
        return false;
    }

    bool signedNumber(double& value)
    {
        const auto sign = peek().token;
        if (sign == Token::Add || sign == Token::Sub)
            take();
        if (peek().token != Token::Number)
            return wrong(seriesValues);
        if (!numberValue(value))
            return false;
        if (sign == Token::Sub)
            value = -value;
        return true;
    }

    bool repetition(std::uint64_t& count)
    {
        if (peek().token != Token::Number)
            return wrong(seriesValues);
        const auto number = take();
        const auto [end, error] = std::from_chars(number.text.begin(), number.text.end(), count);
        if (error == std::errc{} && end == number.text.end())
            return true;
        failAt(number, "invalid repetition in series values: strconv.ParseUint: parsing " + goQuote(number.text)
                + (error == std::errc::result_out_of_range ? ": value out of range" : ": invalid syntax"));
        return false;
    }

    template <class Next>
    bool append(std::uint64_t count, Next next)
    {
        if (count > seriesValuesMax || m_out.values.size() + count > seriesValuesMax) {
            failAt(peek(), "more than " + std::to_string(seriesValuesMax) + " values in one series");
            return false;
        }
        m_out.values.reserve(m_out.values.size() + count);
        for (; count > 0; --count)
            m_out.values.push_back(next());
        return !failed();
    }

    bool wrong(std::string_view context = {}, std::string_view expected = {})
    {
        unexpected(context, expected);
        return false;
    }

    SeriesDescription m_out;
};

} // namespace

std::expected<SeriesDescription, ParseFault> parseSeriesDescription(std::string_view text, const Semantics& semantics)
{
    return SeriesParser(text, semantics, Lexer::Language::SeriesDescription).parseDescription();
}

Result<std::vector<model::Labels::Pair>> parseMetric(std::string_view text, const Semantics& semantics)
{
    auto parsed = SeriesParser(text, semantics, Lexer::Language::Expression).parseMetric();
    if (!parsed)
        return fail(ErrorKind::InvalidInput, faultText(text, parsed.error()));
    return std::move(*parsed);
}

} // namespace halab::promql
