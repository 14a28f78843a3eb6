#include "base/duration_units.h"
#include "base/durations.h"
#include "base/gotext.h"
#include "promql/parser.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <cmath>
#include <cstdlib>

// The part of the PromQL parser that handles numbers, durations and duration expressions.

namespace halab::promql {

namespace {

/// Parses a number token like Go's strconv.ParseInt with base 0: decimal, 0x…, or octal with a leading 0. Returns false
/// if it is not an integer.
bool parseInteger(const std::string& text, double& value)
{
    const bool hexadecimal = text.size() > 2 && text[0] == '0' && (text[1] == 'x' || text[1] == 'X');
    const int base = hexadecimal ? 16 : text.size() > 1 && text[0] == '0' ? 8 : 10;
    const char* first = text.c_str() + (hexadecimal ? 2 : 0);
    if (*first == '\0')
        return false;
    char* end = nullptr;
    errno = 0;
    const long long integer = std::strtoll(first, &end, base);
    if (errno != 0 || *end != '\0')
        return false;
    value = static_cast<double>(integer);
    return true;
}

/// Returns the precedence of an operator in a duration expression, or 0 if the token is not an arithmetic operator.
int durationOperatorPrecedence(Token token)
{
    const bool isArithmetic = Token::Add <= token && token <= Token::Pow;
    return isArithmetic ? precedenceOf(token) : 0;
}

constexpr double durationSecondsMax = 9223372036.854775807; // the limit of Go's time.Duration

} // namespace

bool Parser::numberValue(double& value)
{
    const auto item = take();
    if (item.token == Token::Duration)
        return durationSeconds(item, value);
    std::string text(item.text);
    if (!text.ends_with('_'))
        std::erase(text, '_');
    if (parseInteger(text, value) || goParseFloat(text, value))
        return true;
    const bool decimal = text.find_first_of("xX") == std::string::npos;
    const bool overflow = decimal && std::isinf(std::strtod(text.c_str(), nullptr));
    failAt(item,
        "error parsing number: strconv.ParseFloat: parsing " + goQuote(item.text) +
            (overflow ? ": value out of range" : ": invalid syntax"));
    return false;
}

bool Parser::durationSeconds(const Item& item, double& seconds)
{
    const auto parsed =
        m_semantics.hasDetailedParseErrors ? parseDurationWithUnitErrors(item.text) : parseDuration(item.text);
    if (!parsed) {
        failAt(item, parsed.error().message);
        return false;
    }
    // Convert the seconds and the nanoseconds separately, like Go's Duration.Seconds.
    constexpr std::int64_t second = 1'000'000'000;
    const std::int64_t wholeSeconds = parsed->count() / second, nanoseconds = parsed->count() % second;
    seconds = static_cast<double>(wholeSeconds) + static_cast<double>(nanoseconds) / 1e9;
    return true;
}

Parser::Node Parser::number()
{
    using Form = NumberLiteral::Form;
    const auto item = peek();
    NumberLiteral literal;
    if (!numberValue(literal.value))
        return nullptr;
    if (m_semantics.mixesNumbersAndDurations)
        literal.form = item.token == Token::Duration ? Form::Duration : Form::Plain;
    return make(item.position, literal, 1);
}

std::int64_t Parser::Length::milliseconds() const
{
    // A literal is first rounded to nanoseconds, as it is when printed.
    return isCalculated ? static_cast<std::int64_t>(seconds * 1000)
                        : static_cast<std::int64_t>(std::round(seconds * 1e9)) / 1'000'000;
}

std::string Parser::lengthWords() const
{
    if (m_semantics.allowsDurationFunctions)
        return "number, duration, step(), or range()";
    return m_semantics.mixesNumbersAndDurations ? "number or duration" : "duration";
}

bool Parser::positiveLength(const Wanted& wanted, Length& out)
{
    const bool isParsed =
        m_semantics.mixesNumbersAndDurations ? calculation(wanted, 1, out) : lengthLiteral(wanted, out);
    if (isParsed && !(out.seconds > 0))
        failAt(out.position, out.end, "duration must be greater than 0");
    return !failed();
}

bool Parser::offsetLength(const Wanted& wanted, Length& out)
{
    const auto sign = peek();
    if (sign.token == Token::Sub || (sign.token == Token::Add && m_semantics.mixesNumbersAndDurations)) {
        take();
        const bool isParsed =
            m_semantics.mixesNumbersAndDurations ? offsetLength(wanted, out) : positiveLength(wanted, out);
        if (isParsed)
            negate(sign, out);
        return isParsed;
    }
    if (!m_semantics.mixesNumbersAndDurations)
        return positiveLength(wanted, out);
    // A following operator applies to the selector: `x offset 1m * 2` doubles x.
    return sign.token == Token::LeftParen ? lengthInParentheses(wanted, out) : lengthLiteral(wanted, out);
}

bool Parser::lengthLiteral(const Wanted& wanted, Length& out)
{
    const auto item = peek();
    if (m_semantics.allowsDurationFunctions && isDurationFunction(item.text))
        return lengthCall(wanted, out);
    const bool isDuration = item.token == Token::Duration;
    if (!isDuration && !(item.token == Token::Number && m_semantics.mixesNumbersAndDurations)) {
        unexpected(wanted.context, wanted.what);
        return false;
    }
    if (!numberValue(out.seconds))
        return false;
    out.position = item.position;
    out.end = item.end();
    if (!(std::abs(out.seconds) <= durationSecondsMax)) {
        failAt(item, "duration out of range");
        return false;
    }
    out.text = isDuration ? formatDuration(Duration{static_cast<std::int64_t>(std::round(out.seconds * 1e9))})
                          : goFormatF(out.seconds);
    return true;
}

bool Parser::lengthCall(const Wanted& wanted, Length& out)
{
    const auto name = take();
    const auto expect = [&](Token token) {
        if (!accept(token))
            unexpected(wanted.context, wanted.what);
        return !failed();
    };
    if (!expect(Token::LeftParen))
        return false;
    out.text = std::string(name.text) + "(";
    if (name.text.ends_with("_of")) {
        Length first, second;
        if (!calculation(wanted, 1, first) || !expect(Token::Comma) || !calculation(wanted, 1, second))
            return false;
        out.seconds =
            name.text == "min_of" ? std::min(first.seconds, second.seconds) : std::max(first.seconds, second.seconds);
        out.text += first.text + ", " + second.text;
    } else {
        out.seconds = name.text == "step" ? m_semantics.queryStep : m_semantics.queryRange;
    }
    if (!expect(Token::RightParen))
        return false;
    out.text += ")";
    out.isCalculated = true;
    out.position = name.position;
    out.end = m_end;
    return mayCalculate(out);
}

bool Parser::mayCalculate(const Length& with)
{
    if (!m_semantics.allowsDurationExpressions)
        failAt(with.position, with.end, "experimental duration expression is not enabled");
    return !failed();
}

bool Parser::lengthInParentheses(const Wanted& wanted, Length& out)
{
    take(); // the parenthesis
    if (!calculation(wanted, 1, out))
        return false;
    if (peek().token != Token::RightParen) {
        unexpected(wanted.context, wanted.what);
        return false;
    }
    take();
    if (out.isCalculated)
        out.text = "(" + out.text + ")";
    return mayCalculate(out);
}

void Parser::negate(const Item& sign, Length& length)
{
    if (!length.isCalculated)
        length.position = sign.position;
    if (sign.token != Token::Sub)
        return;
    length.seconds = -length.seconds;
    const bool cancelsSign = !length.isCalculated && length.text.starts_with('-');
    length.text = cancelsSign ? length.text.substr(1) : "-" + length.text;
}

bool Parser::lengthOperand(const Wanted& wanted, Length& out)
{
    const auto sign = peek();
    if (sign.token == Token::LeftParen)
        return lengthInParentheses(wanted, out);
    if (sign.token != Token::Add && sign.token != Token::Sub)
        return lengthLiteral(wanted, out);
    take();
    if (!calculation(wanted, powPrecedence, out))
        return false;
    negate(sign, out);
    return true;
}

bool Parser::calculation(const Wanted& wanted, int minimumPrecedence, Length& out)
{
    const Nesting nesting(*this);
    if (nesting.tooDeep() || !lengthOperand(wanted, out))
        return false;
    while (!failed()) {
        const int precedence = durationOperatorPrecedence(peek().token);
        if (precedence == 0 || precedence < minimumPrecedence)
            break;
        const auto op = take();
        Length right;
        if (!calculation(wanted, op.token == Token::Pow ? precedence : precedence + 1, right) ||
            !combine(op, out, right))
            return false;
    }
    return !failed();
}

bool Parser::combine(const Item& op, Length& left, const Length& right)
{
    if (!mayCalculate(left))
        return false;
    switch (op.token) {
    case Token::Add:
        left.seconds += right.seconds;
        break;
    case Token::Sub:
        left.seconds -= right.seconds;
        break;
    case Token::Mul:
        left.seconds *= right.seconds;
        break;
    case Token::Pow:
        left.seconds = std::pow(left.seconds, right.seconds);
        break;
    default:
        if (right.seconds == 0) {
            failAt(op, op.token == Token::Div ? "division by zero" : "modulo by zero");
            return false;
        }
        left.seconds = op.token == Token::Div ? left.seconds / right.seconds : std::fmod(left.seconds, right.seconds);
    }
    left.isCalculated = true;
    left.end = right.end;
    left.text += " " + std::string(spelling(op.token)) + " " + right.text;
    if (!(std::abs(left.seconds) <= durationSecondsMax))
        failAt(left.position, left.end, "duration out of range");
    return !failed();
}

} // namespace halab::promql
