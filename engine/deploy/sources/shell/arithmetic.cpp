#include "deploy/sources/shell/arithmetic.h"

#include <algorithm>
#include <charconv>

namespace halab::deploy::shell {

namespace {

/// Enough for ports and counters, and small enough that a product cannot overflow.
constexpr long long numberMax = 1'000'000'000;
constexpr int bracketsMax = 50;

bool isNamePart(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
}

std::optional<long long> numberOf(std::string_view text)
{
    long long value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    const bool isNumber = error == std::errc{} && end == text.data() + text.size() && value <= numberMax;
    return isNumber ? std::optional(value) : std::nullopt;
}

/// A recursive-descent evaluator for evaluateArithmetic().
class Calculator {
public:
    Calculator(std::string_view text, const std::function<std::optional<std::string>(const std::string&)>& valueOf)
        : m_text(text)
        , m_valueOf(valueOf)
    {
    }

    /// Returns the value of the entire text, or std::nullopt on error.
    std::optional<long long> all()
    {
        const auto value = sum();
        skipBlanks();
        return m_text.empty() ? value : std::nullopt;
    }

private:
    void skipBlanks() { m_text.remove_prefix(std::min(m_text.find_first_not_of(" \t\n"), m_text.size())); }

    /// Consumes and returns the next non-space character if it is one of `characters`; otherwise returns 0.
    char takeOneOf(std::string_view letters)
    {
        skipBlanks();
        if (m_text.empty() || letters.find(m_text.front()) == std::string_view::npos)
            return '\0';
        const char c = m_text.front();
        m_text.remove_prefix(1);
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

    std::optional<long long> sum()
    {
        auto value = product();
        for (char op = takeOneOf("+-"); op != '\0'; op = takeOneOf("+-"))
            value = apply(op, value, product());
        return value;
    }

    std::optional<long long> product()
    {
        auto value = atom();
        for (char op = takeOneOf("*/%"); op != '\0'; op = takeOneOf("*/%"))
            value = apply(op, value, atom());
        return value;
    }

    std::optional<long long> atom()
    {
        if (++m_depth > bracketsMax)
            return std::nullopt;
        std::optional<long long> value;
        if (takeOneOf("(") != '\0') {
            value = sum();
            if (takeOneOf(")") == '\0')
                value.reset();
        } else {
            value = operand();
        }
        --m_depth;
        return value;
    }

    std::optional<long long> operand()
    {
        skipBlanks();
        const bool isBraced = m_text.starts_with("${");
        m_text.remove_prefix(isBraced ? 2 : m_text.starts_with('$') ? 1 : 0);
        const auto* const end = std::ranges::find_if_not(m_text, isNamePart);
        const std::string word(m_text.begin(), end);
        m_text.remove_prefix(word.size());
        if (isBraced && takeOneOf("}") == '\0')
            return std::nullopt;
        if (word.empty() || (word.front() >= '0' && word.front() <= '9'))
            return numberOf(word);
        const auto value = m_valueOf ? m_valueOf(word) : std::nullopt;
        return value ? numberOf(*value) : std::nullopt;
    }

    std::string_view m_text;
    const std::function<std::optional<std::string>(const std::string&)>& m_valueOf;
    int m_depth = 0;
};

} // namespace

std::optional<long long> calculate(
    std::string_view text, const std::function<std::optional<std::string>(const std::string&)>& valueOf)
{
    return Calculator(text, valueOf).all();
}

} // namespace halab::deploy::shell
