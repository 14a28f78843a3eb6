#include "exposition/parser.h"

#include "base/ascii.h"
#include "exposition/characters.h"
#include "exposition/openmetrics_parser.h"
#include "exposition/page_writer.h"
#include "exposition/text_parser.h"

#include <algorithm>
#include <bit>
#include <charconv>
#include <cstring>
#include <limits>

#ifdef __SSE2__
#include <emmintrin.h>
#endif

#include "base/gotext.h"
#include "model/sample.h"

namespace halab::exposition {

namespace {

    /// The first quote, backslash, control character or byte beyond ASCII.
    const char* findSpecial(const char* at, const char* end)
    {
#ifdef __SSE2__
        const __m128i quote = _mm_set1_epi8('"'), backslash = _mm_set1_epi8('\\'), blank = _mm_set1_epi8(' ');
        for (; end - at >= 16; at += 16) {
            const __m128i block = _mm_loadu_si128(reinterpret_cast<const __m128i*>(at));
            // As signed numbers, bytes beyond ASCII stand below the blank too.
            const __m128i special = _mm_or_si128(_mm_or_si128(_mm_cmpeq_epi8(block, quote), _mm_cmpeq_epi8(block, backslash)),
                _mm_cmplt_epi8(block, blank));
            if (const auto mask = static_cast<unsigned>(_mm_movemask_epi8(special)))
                return at + std::countr_zero(mask);
        }
#endif
        while (at != end && *at != '"' && *at != '\\' && static_cast<signed char>(*at) >= ' ')
            ++at;
        return at;
    }

    /// Behind the name whose first character stands at `at`.
    template <bool isMetric>
    const char* skipName(const char* at, const char* end)
    {
#ifdef __SSE2__
        const auto above = [](const __m128i& block, char c) { return _mm_cmpgt_epi8(block, _mm_set1_epi8(c)); };
        const auto below = [](const __m128i& block, char c) { return _mm_cmplt_epi8(block, _mm_set1_epi8(c)); };
        for (; end - at >= 16; at += 16) {
            const __m128i block = _mm_loadu_si128(reinterpret_cast<const __m128i*>(at));
            const __m128i small = _mm_or_si128(block, _mm_set1_epi8(0x20)); // letters alone become letters by it
            const __m128i letters = _mm_and_si128(above(small, 'a' - 1), below(small, 'z' + 1));
            // The colon stands behind the nine.
            const __m128i digits = _mm_and_si128(above(block, '0' - 1), below(block, isMetric ? ':' + 1 : '9' + 1));
            const __m128i underscores = _mm_cmpeq_epi8(block, _mm_set1_epi8('_'));
            const auto parts = static_cast<unsigned>(_mm_movemask_epi8(_mm_or_si128(_mm_or_si128(letters, digits), underscores)));
            if (parts != 0xFFFF)
                return at + std::countr_one(parts);
        }
#endif
        while (at != end && (isMetric ? isMetricPart(*at) : isLabelPart(*at)))
            ++at;
        return at;
    }

    constexpr double powersOfTen[] = {1e0, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15,
        1e16, 1e17, 1e18, 1e19, 1e20, 1e21, 1e22};
    constexpr std::uint64_t exactMantissaMax = std::uint64_t{1} << 53;

    const char* readDigits(const char* at, const char* end, std::uint64_t& digits)
    {
        for (; at != end && isAsciiDigit(*at); ++at)
            digits = digits * 10 + static_cast<std::uint64_t>(*at - '0');
        return at;
    }

    bool takeWord(const char*& at, const char* end, std::string_view word)
    {
        if (static_cast<std::size_t>(end - at) < word.size() || std::memcmp(at, word.data(), word.size()) != 0)
            return false;
        at += word.size();
        return true;
    }

    /// Null: there is none behind the letter.
    const char* readExponent(const char* at, const char* end, std::ptrdiff_t& exponent)
    {
        const char* p = at + 1;
        const bool isNegative = p != end && *p == '-';
        if (p != end && (*p == '-' || *p == '+'))
            ++p;
        int written = 0;
        const char* const first = p;
        for (; p != end && isAsciiDigit(*p) && p - first < 5; ++p)
            written = written * 10 + (*p - '0');
        exponent += isNegative ? -written : written;
        return p == first ? nullptr : p;
    }

    /// Reads what most numbers look like and steps behind it. False: ask the slow reader.
    bool readPlainNumber(const char*& at, const char* end, double& value)
    {
        const bool isNegative = at != end && *at == '-';
        const char* const start = at + (isNegative ? 1 : 0);
        std::uint64_t digits = 0;
        const char* p = readDigits(start, end, digits);
        if (p == start)
            return false;
        std::ptrdiff_t count = p - start, exponent = 0;
        if (p != end && *p == '.') {
            const char* const fraction = ++p;
            p = readDigits(p, end, digits);
            exponent = fraction - p;
            count -= exponent;
        }
        if (p != end && (*p == 'e' || *p == 'E') && (p = readExponent(p, end, exponent)) == nullptr)
            return false;
        // Both numbers are exact, and one operation rounds once.
        if (count <= 19 && digits <= exactMantissaMax && exponent >= -22 && exponent <= 22) {
            const auto mantissa = static_cast<double>(digits);
            value = exponent < 0 ? mantissa / powersOfTen[-exponent] : mantissa * powersOfTen[exponent];
        } else if (const auto [behind, error] = std::from_chars(start, p, value); error != std::errc{} || behind != p) {
            return false;
        }
        if (isNegative)
            value = -value;
        at = p;
        return true;
    }

    bool readPlainValue(const char*& at, const char* end, double& value)
    {
        if (readPlainNumber(at, end, value))
            return true;
        if (takeWord(at, end, "NaN"))
            value = model::normalNaN();
        else if (takeWord(at, end, "+Inf"))
            value = std::numeric_limits<double>::infinity();
        else
            return false;
        return true;
    }

    /// \" \\ and \n; any other backslash stays.
    void appendUnescaped(std::string& out, std::string_view text, bool withQuotes)
    {
        for (std::size_t i = 0; i < text.size(); ++i) {
            const char following = text[i] == '\\' && i + 1 < text.size() ? text[i + 1] : '\0';
            if ((following == '"' && withQuotes) || following == '\\' || following == 'n') {
                out += following == 'n' ? '\n' : following;
                ++i;
            } else {
                out += text[i];
            }
        }
    }

    /// Stable. Pages have few labels a series, mostly in order.
    void sortByName(LabelViews& labels)
    {
        constexpr std::size_t few = 32;
        // The first character mostly decides. A name in quotes may be empty.
        const auto first = [](std::string_view name) {
            return name.empty() ? 0 : static_cast<unsigned char>(name.front());
        };
        const auto isBefore = [first](const auto& a, const auto& b) {
            const auto left = first(a.first), right = first(b.first);
            return left != right ? left < right : a.first < b.first;
        };
        if (labels.size() > few) {
            std::stable_sort(labels.begin(), labels.end(), isBefore);
            return;
        }
        for (std::size_t i = 1; i < labels.size(); ++i)
            for (std::size_t at = i; at > 0 && isBefore(labels[at], labels[at - 1]); --at)
                std::swap(labels[at], labels[at - 1]);
    }

} // namespace

void Parser::beginEntry()
{
    m_labels.clear();
    m_hasEscapes = m_areLabelsReady = m_isNamed = false;
    m_timestamp.reset();
    m_hasExemplar = false;
}

void Parser::setName(std::string_view name)
{
    m_name = name;
    m_isNamed = true;
    m_labels.clear();
    m_labels.emplace_back(model::metricNameLabel, name);
}

Status Parser::addLabel(LabelViews& labels, std::string_view name, std::string_view value)
{
    if (!isValidUtf8(value))
        return fail(ErrorKind::InvalidInput, "invalid UTF-8 label value");
    if (labels.size() == labelsMax)
        return fail(ErrorKind::Limit, "too many labels");
    constexpr auto none = std::string_view::npos;
    m_hasEscapes = m_hasEscapes || name.find('\\') != none || value.find('\\') != none;
    labels.emplace_back(name, value);
    return {};
}

bool Parser::readPlainLabels(std::size_t& position, LabelViews& labels)
{
    const char* const end = m_body.data() + m_body.size();
    const char* at = m_body.data() + position;
    if (at != end && *at == '}') {
        ++position;
        return true;
    }
    while (true) {
        const char* const name = at;
        if (at == end || !isLabelStart(*at))
            return false;
        at = skipName<false>(at, end);
        const std::string_view nameText(name, static_cast<std::size_t>(at - name));
        if (end - at < 2 || at[0] != '=' || at[1] != '"')
            return false;
        const char* const value = at += 2;
        bool isAscii = true;
        while (true) {
            at = findSpecial(at, end);
            if (at == end || *at == '\0' || *at == '\n')
                return false;
            if (*at == '"')
                break;
            if (*at == '\\') {
                m_hasEscapes = true;
                if (++at == end || *at == '\0' || *at == '\n')
                    return false;
            }
            isAscii = isAscii && static_cast<signed char>(*at) >= 0;
            ++at;
        }
        const std::string_view valueText(value, static_cast<std::size_t>(at - value));
        if ((!isAscii && !isValidUtf8(valueText)) || labels.size() == labelsMax)
            return false;
        labels.emplace_back(nameText, valueText);
        if (++at == end || (*at != ',' && *at != '}'))
            return false;
        if (*at++ == '}') {
            position = static_cast<std::size_t>(at - m_body.data());
            return true;
        }
    }
}

bool Parser::readPlainField(std::size_t& position, double& value) const
{
    const char* const end = m_body.data() + m_body.size();
    const char* at = m_body.data() + std::min(position, m_body.size());
    if (at == end || *at++ != ' ' || !readPlainValue(at, end, value) || at == end || (*at != '\n' && *at != ' '))
        return false;
    position = static_cast<std::size_t>(at - m_body.data());
    return true;
}

bool Parser::readExpectedSeries(std::size_t& position)
{
    const char* const end = m_body.data() + m_body.size();
    const char* const start = m_body.data() + std::min(position, m_body.size());
    const auto size = m_expected.size();
    if (static_cast<std::size_t>(end - start) < size + 3 || start[size] != ' '
        || std::memcmp(start, m_expected.data(), size) != 0)
        return false;
    std::size_t at = position + size;
    if (!readPlainField(at, m_value))
        return false;
    m_name = {start, m_expectedNameSize};
    m_series = {start, size};
    position = at;
    return true;
}

bool Parser::readPlainSeries(std::size_t& position)
{
    m_wasExpected = !m_expected.empty() && readExpectedSeries(position);
    m_expected = {};
    if (m_wasExpected)
        return true;
    const char* const end = m_body.data() + m_body.size();
    const char* const start = m_body.data() + std::min(position, m_body.size());
    if (start == end || !isMetricStart(*start))
        return false;
    const char* const nameEnd = skipName<true>(start, end);
    auto at = static_cast<std::size_t>(nameEnd - m_body.data());
    setName({start, static_cast<std::size_t>(nameEnd - start)});
    if (nameEnd != end && *nameEnd == '{' && !readPlainLabels(++at, m_labels))
        return false;
    const char* const seriesEnd = m_body.data() + at;
    if (!readPlainField(at, m_value))
        return false;
    m_series = {start, static_cast<std::size_t>(seriesEnd - start)};
    position = at;
    return true;
}

const LabelViews& Parser::labelPairs()
{
    if (m_areLabelsReady)
        return m_labels;
    m_areLabelsReady = true;
    if (m_hasEscapes)
        unescapeLabels();
    if (!m_boundLabel.empty())
        writeBounds();
    sortByName(m_labels);
    return m_labels;
}

void Parser::unescapeLabels()
{
    // An unescaped text is never longer than its source, so nothing moves while views are taken.
    m_unescaped.clear();
    m_unescaped.reserve(m_series.size());
    const auto unescape = [this](std::string_view& text) {
        const std::size_t from = m_unescaped.size();
        appendUnescaped(m_unescaped, text, true);
        text = std::string_view(m_unescaped).substr(from);
    };
    for (auto& [name, value] : m_labels) {
        if (name.find('\\') != std::string_view::npos)
            unescape(name);
        unescape(value);
    }
}

void Parser::writeBounds()
{
    constexpr std::size_t longest = 32; // of a number, so that nothing moves
    m_bounds.clear();
    m_bounds.reserve(longest * m_labels.size());
    for (auto& [name, value] : m_labels) {
        double bound = 0;
        if (name != m_boundLabel || !goParseFloat(value, bound))
            continue;
        const std::size_t from = m_bounds.size();
        m_bounds += openMetricsFloat(bound);
        value = std::string_view(m_bounds).substr(from);
    }
}

model::Labels Parser::labels()
{
    const LabelViews& pairs = labelPairs();
    const auto isEmpty = [](const auto& label) { return label.second.empty(); };
    const auto isSameName = [](const auto& a, const auto& b) { return a.first == b.first; };
    if (std::none_of(pairs.begin(), pairs.end(), isEmpty)
        && std::adjacent_find(pairs.begin(), pairs.end(), isSameName) == pairs.end())
        return model::Labels::fromSorted(pairs);
    LabelViews kept = pairs;
    kept.erase(std::unique(kept.begin(), kept.end(), isSameName), kept.end());
    std::erase_if(kept, isEmpty);
    return model::Labels::fromSorted(kept);
}

std::string_view Parser::metricType() const { return m_text == "untyped" ? "unknown" : m_text; }

std::string Parser::help() const
{
    std::string out;
    out.reserve(m_text.size());
    appendUnescaped(out, m_text, m_format == Format::OpenMetrics);
    return out;
}

std::unique_ptr<Parser> makeParser(std::string_view body, Format format, ParserVersion rules)
{
    if (format == Format::OpenMetrics)
        return std::make_unique<OpenMetricsParser>(body, rules);
    return std::make_unique<TextParser>(body, rules);
}

} // namespace halab::exposition
