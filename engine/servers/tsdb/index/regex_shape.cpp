#include "tsdb/index/regex_shape.h"

#include <algorithm>
#include <cctype>
#include <cstring>
#include <iterator>

namespace halab::tsdb {

namespace {

using Values = std::vector<std::string>;

constexpr std::string_view regexMeta = "\\.+*?()|[]{}^$";
constexpr int groupDepthMax = 50;

bool isRegexMeta(char c) { return regexMeta.find(c) != std::string_view::npos; }
/// An escaped character that stands for itself: punctuation.
bool isLiteralEscape(char c) { return static_cast<unsigned char>(c) < 0x80 && std::ispunct(static_cast<unsigned char>(c)) != 0 && c != '_'; }

/// Reads an expression and lists what it accepts. Whatever it does not know makes it fail.
class LiteralReader {
public:
    explicit LiteralReader(std::string_view pattern) : m_rest(pattern) {}

    std::optional<Values> read()
    {
        Values values;
        if (!readAlternatives(values, 0) || !m_rest.empty())
            return std::nullopt;
        std::sort(values.begin(), values.end());
        values.erase(std::unique(values.begin(), values.end()), values.end());
        return values;
    }

private:
    bool readAlternatives(Values& out, int depth)
    {
        if (depth > groupDepthMax)
            return false;
        while (true) {
            Values one{std::string()};
            if (!readSequence(one, depth))
                return false;
            out.insert(out.end(), std::make_move_iterator(one.begin()), std::make_move_iterator(one.end()));
            if (out.size() > literalValuesMax)
                return false;
            if (!m_rest.starts_with('|'))
                return true;
            m_rest.remove_prefix(1);
        }
    }
    bool readSequence(Values& values, int depth)
    {
        while (!m_rest.empty() && m_rest.front() != '|' && m_rest.front() != ')') {
            Values atom;
            if (!readAtom(atom, depth))
                return false;
            if (m_rest.starts_with('?')) {
                m_rest.remove_prefix(1);
                atom.emplace_back();
            }
            if (!m_rest.empty() && std::strchr("*+?{", m_rest.front()) != nullptr)
                return false;
            if (!multiply(values, atom))
                return false;
        }
        return true;
    }
    bool readAtom(Values& atom, int depth)
    {
        const char c = m_rest.front();
        if (c == '(')
            return readGroup(atom, depth);
        if (c == '[')
            return readClass(atom);
        if (c == '\\') {
            if (m_rest.size() < 2 || !isLiteralEscape(m_rest[1]))
                return false;
            atom.emplace_back(1, m_rest[1]);
            m_rest.remove_prefix(2);
            return true;
        }
        if (isRegexMeta(c))
            return false;
        // A rune is one atom, as a `?` may follow it.
        std::size_t size = 1;
        while (size < m_rest.size() && (static_cast<unsigned char>(m_rest[size]) & 0xc0U) == 0x80)
            ++size;
        atom.emplace_back(m_rest.substr(0, size));
        m_rest.remove_prefix(size);
        return true;
    }
    bool readGroup(Values& atom, int depth)
    {
        m_rest.remove_prefix(1);
        if (m_rest.starts_with("?:"))
            m_rest.remove_prefix(2);
        else if (m_rest.starts_with('?'))
            return false; // flags or a name
        if (!readAlternatives(atom, depth + 1) || !m_rest.starts_with(')'))
            return false;
        m_rest.remove_prefix(1);
        return true;
    }
    /// Letters, digits and ranges of them.
    bool readClass(Values& atom)
    {
        m_rest.remove_prefix(1);
        const auto isPlain = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; };
        while (!m_rest.empty() && m_rest.front() != ']') {
            const char low = m_rest.front();
            const bool isRange = m_rest.size() > 2 && m_rest[1] == '-';
            const char high = isRange ? m_rest[2] : low;
            if (!isPlain(low) || !isPlain(high) || high < low)
                return false;
            for (int c = low; c <= high; ++c)
                atom.emplace_back(1, static_cast<char>(c));
            m_rest.remove_prefix(isRange ? 3 : 1);
        }
        if (m_rest.empty() || atom.empty())
            return false;
        m_rest.remove_prefix(1);
        return true;
    }
    static bool multiply(Values& values, const Values& atom)
    {
        if (atom.size() == 1) {
            for (auto& value : values)
                value += atom.front();
            return true;
        }
        if (values.size() * atom.size() > literalValuesMax)
            return false;
        Values product;
        product.reserve(values.size() * atom.size());
        for (const auto& value : values)
            for (const auto& end : atom)
                product.push_back(value + end);
        values = std::move(product);
        return true;
    }

    std::string_view m_rest;
};

/// Takes the literal text at the start off `pattern`; stops before what may be repeated or is no literal.
std::string takeLiteral(std::string_view& pattern)
{
    std::string literal;
    while (!pattern.empty()) {
        std::size_t size = 1;
        std::string_view text = pattern.substr(0, 1);
        if (pattern.front() == '\\') {
            if (pattern.size() < 2 || !isLiteralEscape(pattern[1]))
                break;
            size = 2;
            text = pattern.substr(1, 1);
        } else if (isRegexMeta(pattern.front())) {
            break;
        } else {
            while (size < pattern.size() && (static_cast<unsigned char>(pattern[size]) & 0xc0U) == 0x80)
                ++size;
            text = pattern.substr(0, size);
        }
        if (size < pattern.size() && std::strchr("*+?{", pattern[size]) != nullptr)
            break;
        literal += text;
        pattern.remove_prefix(size);
    }
    return literal;
}

/// Whether a | stands outside of groups and classes (or may do so).
bool hasAlternatives(std::string_view pattern) { return pattern.find('|') != std::string_view::npos; }

} // namespace

std::optional<std::vector<std::string>> literalValues(std::string_view pattern) { return LiteralReader(pattern).read(); }

ShapedMatcher::ShapedMatcher(const model::Matcher& matcher) : m_matcher(matcher)
{
    if (!matcher.isRegex())
        return;
    std::string_view pattern = matcher.value();
    const auto takeRest = [&pattern] {
        const auto rest = pattern.starts_with(".*") ? Rest::Anything : pattern.starts_with(".+") ? Rest::Something : Rest::Nothing;
        if (rest == Rest::Nothing || (pattern.size() > 2 && std::strchr("*+?{", pattern[2]) != nullptr))
            return Rest::Nothing;
        pattern.remove_prefix(2);
        return rest;
    };
    if (hasAlternatives(pattern))
        return;
    m_before = takeRest();
    m_literal = takeLiteral(pattern);
    m_behind = takeRest();
    m_isPlain = pattern.empty();
    if (!m_isPlain)
        m_behind = Rest::Other;
}

bool ShapedMatcher::matches(std::string_view value) const
{
    // The dot does not match the end of a line (but with a setting it does): rare enough to ask.
    if (!m_matcher.isRegex() || value.find('\n') != std::string_view::npos)
        return m_matcher.matches(value);
    if (!m_isPlain) {
        if (m_before == Rest::Nothing && !value.starts_with(m_literal))
            return m_matcher.type() == model::Matcher::Type::NotRegex;
        return m_matcher.matches(value);
    }
    const std::size_t before = m_before == Rest::Something ? 1 : 0;
    const std::size_t behind = m_behind == Rest::Something ? 1 : 0;
    bool isMatch = false;
    if (value.size() < before + m_literal.size() + behind) {
        isMatch = false;
    } else if (m_before == Rest::Nothing) {
        isMatch = m_behind == Rest::Nothing ? value == m_literal : value.starts_with(m_literal);
    } else if (m_behind == Rest::Nothing) {
        isMatch = value.ends_with(m_literal);
    } else {
        const auto inner = value.substr(before, value.size() - before - behind);
        isMatch = inner.find(m_literal) != std::string_view::npos;
    }
    return isMatch == (m_matcher.type() == model::Matcher::Type::Regex);
}

} // namespace halab::tsdb
