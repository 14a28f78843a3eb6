#include "base/ascii.h"
#include "base/gotext.h"
#include "promql/native/histogram.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>

// Parses and formats native histograms as text. Source: Prometheus 3.5 FloatHistogram.TestExpression,
// promql/parser/lex.go.

namespace halab::promql::native {

namespace {

/// The names of the counter reset hints, indexed by CounterResetHint.
constexpr std::array<std::string_view, 4> hintNames{"unknown", "reset", "not_reset", "gauge"};

std::string formatFloatList(const std::vector<double>& values)
{
    std::string out = "[";
    for (const double value : values)
        out += (out.size() == 1 ? "" : " ") + goFormatG(value);
    return out + "]";
}

/// Appends a native histogram's `offset:` and `buckets:` fields to `parts`, in Prometheus' `{{…}}` notation. Leading
/// and trailing empty buckets are omitted. Each bucket index that `counts` skips is printed as a zero. As in
/// Prometheus, all these zeros are printed together, at the first skipped index.
void appendBucketFields(std::vector<std::string>& parts, const BucketCounts& counts, const std::string& prefix)
{
    const auto isNonEmpty = [](const auto& bucket) { return bucket.second != 0; };
    const auto first = std::ranges::find_if(counts, isNonEmpty);
    if (first == counts.end())
        return;
    auto last = std::prev(counts.end());
    while (!isNonEmpty(*last))
        --last;
    std::vector<double> values;
    /// The position in `values` at which the first missing bucket belongs, or 0 if the bucket indexes are consecutive.
    std::size_t gap = 0;
    for (auto bucket = first; bucket <= last; ++bucket) {
        if (gap == 0 && bucket->first != first->first + static_cast<std::int32_t>(values.size()))
            gap = values.size();
        values.push_back(bucket->second);
    }
    const auto width = static_cast<std::size_t>(last->first - first->first) + 1;
    values.insert(values.begin() + static_cast<std::ptrdiff_t>(gap), width - values.size(), 0);
    if (first->first != 0)
        parts.push_back(prefix + "offset:" + std::to_string(first->first));
    parts.push_back(prefix + "buckets:" + formatFloatList(values));
}

bool isLetterOrUnderscore(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

/// Parses the `{{…}}` notation of a native histogram. The private parse functions return false after setting m_error.
class DescriptionParser {
public:
    explicit DescriptionParser(std::string_view text)
        : m_text(text)
    {
    }

    std::expected<FloatHistogram, HistogramParseError> parse()
    {
        while (m_text.substr(m_position) != "}}")
            if (!parseField())
                return std::unexpected(m_error);
        setCounts(m_positiveCounts, m_positiveOffset, m_histogram.positive);
        setCounts(m_negativeCounts, m_negativeOffset, m_histogram.negative);
        return std::move(m_histogram);
    }

private:
    static void setCounts(const std::vector<double>& values, int offset, BucketCounts& out)
    {
        for (std::size_t i = 0; i < values.size(); ++i)
            out.emplace_back(offset + static_cast<std::int32_t>(i), values[i]);
    }

    char peek() const { return m_position < m_text.size() ? m_text[m_position] : '\0'; }

    bool failAt(std::size_t position, std::string message)
    {
        m_error = {.position = position, .message = std::move(message), .pointsAtLineStart = false};
        return false;
    }

    bool failAtCurrentChar(const std::string& message)
    {
        return failAt(m_position, message + (peek() == '\0' ? "'\uFFFD'" : "'" + std::string(1, peek()) + "'"));
    }

    std::string_view readWord()
    {
        const auto begin = m_position;
        while (isLetterOrUnderscore(peek()))
            ++m_position;
        return m_text.substr(begin, m_position - begin);
    }

    bool parseField()
    {
        if (peek() == ' ') {
            ++m_position;
            return true;
        }
        const auto begin = m_position;
        const std::string key(readWord());
        if (key.empty())
            return failAtCurrentChar("histogram description incomplete unexpected: ");
        const auto listFields =
            std::array<std::pair<std::string_view, std::vector<double>*>, 3>{{{"buckets", &m_positiveCounts},
                {"n_buckets", &m_negativeCounts}, {"custom_values", &m_histogram.customBounds}}};
        const auto floatFields = std::array<std::pair<std::string_view, double*>, 4>{
            {{"sum", &m_histogram.sum}, {"count", &m_histogram.count}, {"z_bucket", &m_histogram.zeroCount},
                {"z_bucket_w", &m_histogram.zeroThreshold}}};
        const auto integerFields = std::array<std::pair<std::string_view, int*>, 3>{
            {{"schema", &m_histogram.schema}, {"offset", &m_positiveOffset}, {"n_offset", &m_negativeOffset}}};
        const auto isKey = [&](const auto& pair) { return pair.first == key; };
        const auto list = std::ranges::find_if(listFields, isKey);
        const auto number = std::ranges::find_if(floatFields, isKey);
        const auto integer = std::ranges::find_if(integerFields, isKey);
        const bool isHint = key == "counter_reset_hint";
        if (list == listFields.end() && number == floatFields.end() && integer == integerFields.end() && !isHint)
            return failAt(begin, "bad histogram descriptor found: " + goQuote(key));
        if (peek() != ':')
            return failAt(begin, "missing `:` for histogram descriptor");
        ++m_position;
        if (!m_seenKeys.insert(key).second) {
            m_error = {
                .position = 0, .message = "duplicate key " + goQuote(key) + " in histogram", .pointsAtLineStart = true};
            return false;
        }
        return isHint                        ? parseHint()
            : list != listFields.end()       ? parseFloatList(*list->second)
            : integer != integerFields.end() ? parseInt(*integer->second)
                                             : parseFloat(*number->second);
    }

    bool parseHint()
    {
        const auto begin = m_position;
        const auto name = readWord();
        const auto found = std::ranges::find(hintNames, name);
        if (found == hintNames.end())
            return failAt(begin, "bad histogram descriptor found: " + goQuote(name));
        m_histogram.hint = static_cast<CounterResetHint>(found - hintNames.begin());
        return true;
    }

    /// Consumes and returns the text of a number, including its sign.
    std::string_view readNumberText()
    {
        const auto begin = m_position;
        if (peek() == '-')
            ++m_position;
        while (isAsciiDigit(peek()) || peek() == '.' || isLetterOrUnderscore(peek()) ||
            ((peek() == '+' || peek() == '-') && m_position > begin && (m_text[m_position - 1] | 0x20) == 'e'))
            ++m_position;
        return m_text.substr(begin, m_position - begin);
    }

    bool parseFloat(double& out)
    {
        const auto begin = m_position;
        const auto text = readNumberText();
        if (text.empty())
            return failAtCurrentChar(peek() == '[' ? "unexpected " : "histogram description incomplete unexpected: ");
        const bool isNumber = goParseFloat(text, out) && (&out != &m_histogram.zeroThreshold || out >= 0);
        return isNumber || failAt(begin, "bad histogram descriptor found: " + goQuote(text));
    }

    bool parseInt(int& out)
    {
        /// The largest absolute value that parseInt() accepts. It exceeds any histogram bucket index.
        constexpr int magnitudeMax = 1 << 20;
        const auto begin = m_position;
        const auto text = readNumberText();
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
        if (text.empty() || error != std::errc{} || end != text.data() + text.size() || out > magnitudeMax ||
            out < -magnitudeMax)
            return failAt(begin,
                "invalid repetition in series values: strconv.ParseUint: parsing " + goQuote(text) +
                    ": invalid syntax");
        return &out != &m_histogram.schema || out == FloatHistogram::customSchema || (out >= -4 && out <= 8) ||
            failAt(begin, "unknown schema " + std::to_string(out));
    }

    bool parseFloatList(std::vector<double>& out)
    {
        if (peek() != '[') {
            const auto begin = m_position;
            return failAt(begin, "unexpected number " + goQuote(readNumberText()) + " in series values");
        }
        ++m_position;
        while (peek() != ']') {
            if (peek() == ' ') {
                ++m_position;
                continue;
            }
            if (!isAsciiDigit(peek()) && peek() != '-' && peek() != '.' && !isLetterOrUnderscore(peek()))
                return failAtCurrentChar("invalid character in buckets description: ");
            out.emplace_back();
            if (!parseFloat(out.back()))
                return false;
        }
        ++m_position;
        return true;
    }

    std::string_view m_text;
    std::size_t m_position = 2; ///< The read offset in m_text. Starts after the opening "{{".
    FloatHistogram m_histogram;
    std::vector<double> m_positiveCounts, m_negativeCounts;
    int m_positiveOffset = 0, m_negativeOffset = 0;
    std::set<std::string> m_seenKeys;
    HistogramParseError m_error;
};

} // namespace

std::expected<FloatHistogram, HistogramParseError> parseDescription(std::string_view text)
{
    return DescriptionParser(text).parse();
}

std::string formatDescription(const FloatHistogram& histogram)
{
    std::vector<std::string> parts;
    if (histogram.schema != 0)
        parts.push_back("schema:" + std::to_string(histogram.schema));
    const auto addIfNonZero = [&](const char* key, double value) {
        if (value != 0)
            parts.push_back(key + goFormatG(value));
    };
    addIfNonZero("count:", histogram.count);
    addIfNonZero("sum:", histogram.sum);
    if (!histogram.usesCustomBuckets())
        addIfNonZero("z_bucket:", histogram.zeroCount);
    addIfNonZero("z_bucket_w:", histogram.zeroThreshold);
    if (histogram.usesCustomBuckets())
        parts.push_back("custom_values:" + formatFloatList(histogram.customBounds));
    if (histogram.hint != CounterResetHint::Unknown)
        parts.push_back("counter_reset_hint:" + std::string(hintNames.at(static_cast<std::size_t>(histogram.hint))));
    appendBucketFields(parts, histogram.positive, "");
    appendBucketFields(parts, histogram.negative, "n_");
    std::string out = "{{";
    for (const auto& part : parts)
        out += (out.size() == 2 ? "" : " ") + part;
    return out + "}}";
}

std::string formatHistogram(const FloatHistogram& histogram)
{
    std::string out = "{count:" + goFormatG(histogram.count) + ", sum:" + goFormatG(histogram.sum);
    for (const NativeBucket& bucket : bucketsOf(histogram, false))
        if (bucket.count != 0)
            out += std::string(", ") + (bucket.isLowerInclusive ? "[" : "(") + goFormatG(bucket.lower) + "," +
                goFormatG(bucket.upper) + (bucket.isUpperInclusive ? "]" : ")") + ":" + goFormatG(bucket.count);
    return out + "}";
}

} // namespace halab::promql::native
