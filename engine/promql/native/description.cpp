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

namespace descriptions {

/// indexed by CounterResetHint
constexpr std::array<std::string_view, 4> hints{"unknown", "reset", "not_reset", "gauge"};

std::string listText(const std::vector<double>& values)
{
    std::string out = "[";
    for (const double value : values)
        out += (out.size() == 1 ? "" : " ") + goFormatG(value);
    return out + "]";
}

/// Appends the offset and the counts from the first to the last non-empty bucket. As in Prometheus, all omitted buckets
/// are printed in the first gap.
void addBuckets(std::vector<std::string>& parts, const Counts& counts, const std::string& prefix)
{
    const auto isFull = [](const auto& bucket) { return bucket.second != 0; };
    const auto first = std::ranges::find_if(counts, isFull);
    if (first == counts.end())
        return;
    auto last = std::prev(counts.end());
    while (!isFull(*last))
        --last;
    std::vector<double> values;
    std::size_t gap = 0; ///< the position of the first gap
    for (auto bucket = first; bucket <= last; ++bucket) {
        if (gap == 0 && bucket->first != first->first + static_cast<std::int32_t>(values.size()))
            gap = values.size();
        values.push_back(bucket->second);
    }
    const auto width = static_cast<std::size_t>(last->first - first->first) + 1;
    values.insert(values.begin() + static_cast<std::ptrdiff_t>(gap), width - values.size(), 0);
    if (first->first != 0)
        parts.push_back(prefix + "offset:" + std::to_string(first->first));
    parts.push_back(prefix + "buckets:" + listText(values));
}

bool isLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

/// Parses the `{{…}}` notation of a native histogram. The private parse functions return false after setting m_error.
class Reader {
public:
    explicit Reader(std::string_view text)
        : m_text(text)
    {
    }

    tl::expected<Histogram, DescriptionFault> read()
    {
        while (m_text.substr(m_at) != "}}")
            if (!item())
                return tl::unexpected(m_fault);
        setCounts(m_positive, m_offset, m_out.positive);
        setCounts(m_negative, m_negativeOffset, m_out.negative);
        return std::move(m_out);
    }

private:
    static void setCounts(const std::vector<double>& values, int offset, Counts& out)
    {
        for (std::size_t i = 0; i < values.size(); ++i)
            out.emplace_back(offset + static_cast<std::int32_t>(i), values[i]);
    }

    char next() const { return m_at < m_text.size() ? m_text[m_at] : '\0'; }

    bool fails(std::size_t position, std::string message)
    {
        m_fault = {.position = position, .message = std::move(message), .isAboutAll = false};
        return false;
    }

    bool failsHere(const std::string& message)
    {
        return fails(m_at, message + (next() == '\0' ? "'\uFFFD'" : "'" + std::string(1, next()) + "'"));
    }

    std::string_view word()
    {
        const auto begin = m_at;
        while (isLetter(next()))
            ++m_at;
        return m_text.substr(begin, m_at - begin);
    }

    bool item()
    {
        if (next() == ' ') {
            ++m_at;
            return true;
        }
        const auto begin = m_at;
        const std::string key(word());
        if (key.empty())
            return failsHere("histogram description incomplete unexpected: ");
        const auto lists = std::array<std::pair<std::string_view, std::vector<double>*>, 3>{
            {{"buckets", &m_positive}, {"n_buckets", &m_negative}, {"custom_values", &m_out.bounds}}};
        const auto numbers = std::array<std::pair<std::string_view, double*>, 4>{{{"sum", &m_out.sum},
            {"count", &m_out.count}, {"z_bucket", &m_out.zeroCount}, {"z_bucket_w", &m_out.zeroThreshold}}};
        const auto wholes = std::array<std::pair<std::string_view, int*>, 3>{
            {{"schema", &m_out.schema}, {"offset", &m_offset}, {"n_offset", &m_negativeOffset}}};
        const auto isKey = [&](const auto& pair) { return pair.first == key; };
        const auto list = std::ranges::find_if(lists, isKey);
        const auto number = std::ranges::find_if(numbers, isKey);
        const auto whole = std::ranges::find_if(wholes, isKey);
        const bool isHint = key == "counter_reset_hint";
        if (list == lists.end() && number == numbers.end() && whole == wholes.end() && !isHint)
            return fails(begin, "bad histogram descriptor found: " + goQuote(key));
        if (next() != ':')
            return fails(begin, "missing `:` for histogram descriptor");
        ++m_at;
        if (!m_keys.insert(key).second) {
            m_fault = {.position = 0, .message = "duplicate key " + goQuote(key) + " in histogram", .isAboutAll = true};
            return false;
        }
        return isHint               ? hint()
            : list != lists.end()   ? values(*list->second)
            : whole != wholes.end() ? wholeNumber(*whole->second)
                                    : value(*number->second);
    }

    bool hint()
    {
        const auto begin = m_at;
        const auto name = word();
        const auto found = std::ranges::find(hints, name);
        if (found == hints.end())
            return fails(begin, "bad histogram descriptor found: " + goQuote(name));
        m_out.hint = static_cast<Hint>(found - hints.begin());
        return true;
    }

    /// Consumes and returns the text of a number, including its sign.
    std::string_view numberText()
    {
        const auto begin = m_at;
        if (next() == '-')
            ++m_at;
        while (isAsciiDigit(next()) || next() == '.' || isLetter(next()) ||
            ((next() == '+' || next() == '-') && m_at > begin && (m_text[m_at - 1] | 0x20) == 'e'))
            ++m_at;
        return m_text.substr(begin, m_at - begin);
    }

    bool value(double& out)
    {
        const auto begin = m_at;
        const auto text = numberText();
        if (text.empty())
            return failsHere(next() == '[' ? "unexpected " : "histogram description incomplete unexpected: ");
        const bool isNumber = goParseFloat(text, out) && (&out != &m_out.zeroThreshold || out >= 0);
        return isNumber || fails(begin, "bad histogram descriptor found: " + goQuote(text));
    }

    bool wholeNumber(int& out)
    {
        constexpr int most = 1 << 20; ///< larger than any bucket index
        const auto begin = m_at;
        const auto text = numberText();
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
        if (text.empty() || error != std::errc{} || end != text.data() + text.size() || out > most || out < -most)
            return fails(begin,
                "invalid repetition in series values: strconv.ParseUint: parsing " + goQuote(text) +
                    ": invalid syntax");
        return &out != &m_out.schema || out == Histogram::customSchema || (out >= -4 && out <= 8) ||
            fails(begin, "unknown schema " + std::to_string(out));
    }

    bool values(std::vector<double>& out)
    {
        if (next() != '[') {
            const auto begin = m_at;
            return fails(begin, "unexpected number " + goQuote(numberText()) + " in series values");
        }
        ++m_at;
        while (next() != ']') {
            if (next() == ' ') {
                ++m_at;
                continue;
            }
            if (!isAsciiDigit(next()) && next() != '-' && next() != '.' && !isLetter(next()))
                return failsHere("invalid character in buckets description: ");
            out.emplace_back();
            if (!value(out.back()))
                return false;
        }
        ++m_at;
        return true;
    }

    std::string_view m_text;
    std::size_t m_at = 2; ///< starts after "{{"
    Histogram m_out;
    std::vector<double> m_positive, m_negative;
    int m_offset = 0, m_negativeOffset = 0;
    std::set<std::string> m_keys;
    DescriptionFault m_fault;
};

} // namespace descriptions

tl::expected<Histogram, DescriptionFault> readDescription(std::string_view text)
{
    return descriptions::Reader(text).read();
}

std::string descriptionOf(const Histogram& histogram)
{
    std::vector<std::string> parts;
    if (histogram.schema != 0)
        parts.push_back("schema:" + std::to_string(histogram.schema));
    const auto number = [&](const char* key, double value) {
        if (value != 0)
            parts.push_back(key + goFormatG(value));
    };
    number("count:", histogram.count);
    number("sum:", histogram.sum);
    if (!histogram.isCustom())
        number("z_bucket:", histogram.zeroCount);
    number("z_bucket_w:", histogram.zeroThreshold);
    if (histogram.isCustom())
        parts.push_back("custom_values:" + descriptions::listText(histogram.bounds));
    if (histogram.hint != Hint::Unknown)
        parts.push_back(
            "counter_reset_hint:" + std::string(descriptions::hints.at(static_cast<std::size_t>(histogram.hint))));
    descriptions::addBuckets(parts, histogram.positive, "");
    descriptions::addBuckets(parts, histogram.negative, "n_");
    std::string out = "{{";
    for (const auto& part : parts)
        out += (out.size() == 2 ? "" : " ") + part;
    return out + "}}";
}

std::string plainTextOf(const Histogram& histogram)
{
    std::string out = "{count:" + goFormatG(histogram.count) + ", sum:" + goFormatG(histogram.sum);
    for (const Bucket& bucket : bucketsOf(histogram, false))
        if (bucket.count != 0)
            out += std::string(", ") + (bucket.hasLower ? "[" : "(") + goFormatG(bucket.lower) + "," +
                goFormatG(bucket.upper) + (bucket.hasUpper ? "]" : ")") + ":" + goFormatG(bucket.count);
    return out + "}";
}

} // namespace halab::promql::native
