#include "deploy/sources/shell/arithmetic.h"

#include "base/ascii.h"

#include <algorithm>
#include <charconv>

namespace halab::deploy::shell {

namespace {

/// The largest supported magnitude of a number. It is enough for ports and counters, and small enough that multiplying
/// two numbers cannot overflow.
constexpr long long numberMax = 1'000'000'000;
constexpr int parenthesisDepthMax = 50;

std::optional<long long> parseBoundedInteger(std::string_view text)
{
    long long value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    const bool isNumber = error == std::errc{} && end == text.data() + text.size() && value <= numberMax;
    return isNumber ? std::optional(value) : std::nullopt;
}

/// A recursive-descent evaluator for evaluateArithmetic().
class Calculator {
public:
    Calculator(
        std::string_view text, const std::function<std::optional<std::string>(const std::string&)>& lookUpVariable)
        : m_remaining(text)
        , m_lookUpVariable(lookUpVariable)
    {
    }

    /// Returns the value of the entire text, or std::nullopt on error.
    std::optional<long long> evaluate()
    {
        const auto value = parseSum();
        skipSpaces();
        return m_remaining.empty() ? value : std::nullopt;
    }

private:
    void skipSpaces()
    {
        m_remaining.remove_prefix(std::min(m_remaining.find_first_not_of(" \t\n"), m_remaining.size()));
    }

    /// Consumes and returns the next non-space character if it is one of `characters`; otherwise returns 0.
    char takeOneOf(std::string_view characters)
    {
        skipSpaces();
        if (m_remaining.empty() || !characters.contains(m_remaining.front()))
            return '\0';
        const char c = m_remaining.front();
        m_remaining.remove_prefix(1);
        return c;
    }

    static std::optional<long long> apply(char op, std::optional<long long> a, std::optional<long long> b)
    {
        if (!a || !b || ((op == '/' || op == '%') && *b == 0))
            return std::nullopt;
        const long long value = op == '+' ? *a + *b
            : op == '-'                   ? *a - *b
            : op == '*'                   ? *a * *b
            : op == '/'                   ? *a / *b
                                          : *a % *b;
        return value > numberMax || value < -numberMax ? std::nullopt : std::optional(value);
    }

    std::optional<long long> parseSum()
    {
        auto value = parseProduct();
        for (char op = takeOneOf("+-"); op != '\0'; op = takeOneOf("+-"))
            value = apply(op, value, parseProduct());
        return value;
    }

    std::optional<long long> parseProduct()
    {
        auto value = parseFactor();
        for (char op = takeOneOf("*/%"); op != '\0'; op = takeOneOf("*/%"))
            value = apply(op, value, parseFactor());
        return value;
    }

    std::optional<long long> parseFactor()
    {
        if (++m_depth > parenthesisDepthMax)
            return std::nullopt;
        std::optional<long long> value;
        if (takeOneOf("(") != '\0') {
            value = parseSum();
            if (takeOneOf(")") == '\0')
                value.reset();
        } else {
            value = parseOperand();
        }
        --m_depth;
        return value;
    }

    std::optional<long long> parseOperand()
    {
        skipSpaces();
        const bool isBraced = m_remaining.starts_with("${");
        m_remaining.remove_prefix(isBraced ? 2 : m_remaining.starts_with('$') ? 1 : 0);
        const auto* const end = std::ranges::find_if_not(m_remaining, isAsciiWordCharacter);
        const std::string word(m_remaining.begin(), end);
        m_remaining.remove_prefix(word.size());
        if (isBraced && takeOneOf("}") == '\0')
            return std::nullopt;
        if (word.empty() || (word.front() >= '0' && word.front() <= '9'))
            return parseBoundedInteger(word);
        const auto value = m_lookUpVariable ? m_lookUpVariable(word) : std::nullopt;
        return value ? parseBoundedInteger(*value) : std::nullopt;
    }

    std::string_view m_remaining;
    const std::function<std::optional<std::string>(const std::string&)>& m_lookUpVariable;
    int m_depth = 0;
};

} // namespace

std::optional<long long> evaluateArithmetic(
    std::string_view text, const std::function<std::optional<std::string>(const std::string&)>& lookUpVariable)
{
    return Calculator(text, lookUpVariable).evaluate();
}

} // namespace halab::deploy::shell
