#include "promql/parser.h"

#include <cmath>
#include <cstdio>
#include <limits>

// The part of the PromQL parser that handles ranges, subqueries, and the offset and @ modifiers.

namespace halab::promql {

namespace {

constexpr double int64Limit = 9223372036854775808.0;

/// Returns the time modifiers of a vector selector, range selector or subquery, or nullptr for any other expression.
TimeModifier* timeModifierOf(Expr& expr)
{
    if (auto* vector = expr.as<VectorSelector>())
        return &vector->time;
    if (auto* subquery = expr.as<Subquery>())
        return &subquery->time;
    // The tree is not shared during parsing, so it is safe to modify the inner selector.
    if (auto* matrix = expr.as<MatrixSelector>())
        return &const_cast<Expr&>(*matrix->selector).as<VectorSelector>()->time;
    return nullptr;
}

std::string formatFixedPoint(double value)
{
    if (std::isnan(value))
        return "NaN";
    if (std::isinf(value))
        return value > 0 ? "+Inf" : "-Inf";
    std::string text(350, '\0');
    text.resize(static_cast<std::size_t>(std::snprintf(text.data(), text.size(), "%f", value)));
    return text;
}

} // namespace

Parser::Node Parser::bracket(Node operand)
{
    const auto open = take();
    Length range;
    const char* context = m_semantics.allowsDurationFunctions ? "subquery or range selector" : "subquery selector";
    if (!positiveLength({context, lengthWords()}, range))
        return nullptr;
    if (accept(Token::RightBracket))
        return matrix(std::move(operand), open.position, range);
    if (accept(Token::Colon))
        return subquery(std::move(operand), range);
    unexpected("subquery or range", R"(":" or "]")");
    return nullptr;
}

Parser::Node Parser::matrix(Node operand, std::size_t bracketPosition, const Length& range)
{
    const auto* selector = operand->as<VectorSelector>();
    if (selector == nullptr)
        failAt(bracketPosition, m_end, "ranges only allowed for vector selectors");
    else if (selector->time.offset != 0)
        failAt(bracketPosition, m_end, "no offset modifiers allowed before range");
    else if (selector->time.at == TimeModifier::At::Timestamp) // Prometheus does not check start() and end() here
        failAt(bracketPosition, m_end, "no @ modifiers allowed before range");
    if (failed())
        return nullptr;
    const auto position = operand->position;
    return make(position, MatrixSelector{std::move(operand), range.milliseconds(), range.calculatedText()}, 2);
}

Parser::Node Parser::subquery(Node operand, const Length& range)
{
    Length step;
    if (!accept(Token::RightBracket)) {
        const std::string expected =
            m_semantics.allowsDurationFunctions ? "number, duration, step(), range()," : lengthWords();
        if (!positiveLength({"subquery selector", expected + " or \"]\""}, step))
            return nullptr;
        if (!accept(Token::RightBracket)) {
            unexpected("subquery selector", "\"]\"");
            return nullptr;
        }
    }
    const auto position = operand->position;
    const int height = operand->height + 1;
    return make(position,
        Subquery{std::move(operand), range.milliseconds(), step.milliseconds(), {}, range.calculatedText(),
            step.calculatedText()},
        height);
}

Parser::Node Parser::offset(const Node& operand)
{
    take();
    Length duration;
    if (!offsetLength({"offset", lengthWords()}, duration))
        return nullptr;
    auto* time = timeModifierOf(*operand);
    if (time == nullptr)
        failAt(*operand,
            "offset modifier must be preceded by an instant vector selector or range vector selector or a subquery");
    else if (time->offset != 0)
        failAt(*operand, "offset may not be set multiple times");
    else {
        time->offset = duration.milliseconds();
        time->offsetText = duration.calculatedText();
    }
    operand->end = m_end;
    return failed() ? nullptr : operand;
}

Parser::Node Parser::at(const Node& operand)
{
    take();
    const auto token = peek().token;
    const bool preprocessor = token == Token::Start || token == Token::End;
    const bool isParsed = preprocessor ? atPreprocessor(*operand) : atTimestamp(*operand);
    operand->end = m_end;
    return isParsed && !failed() ? operand : nullptr;
}

namespace {

constexpr const char* misplacedAtError =
    "@ modifier must be preceded by an instant vector selector or range vector selector or a subquery";
constexpr const char* duplicateAtError = "@ <timestamp> may not be set multiple times";

} // namespace

bool Parser::atTimestamp(Expr& operand)
{
    const auto sign = peek().token;
    if (sign == Token::Add || sign == Token::Sub)
        take();
    if (!startsNumber(peek().token)) {
        unexpected("@", "timestamp");
        return false;
    }
    double value = 0;
    if (!numberValue(value))
        return false;
    if (sign == Token::Sub)
        value = -value;
    if (!(value > -int64Limit && value < int64Limit)) {
        failAt(operand, "timestamp out of bounds for @ modifier: " + formatFixedPoint(value));
        return false;
    }
    auto* time = timeModifierOf(operand);
    if (time == nullptr || time->at != TimeModifier::At::None) {
        failAt(operand, time == nullptr ? misplacedAtError : duplicateAtError);
        return false;
    }
    const double milliseconds = std::round(value * 1000);
    time->at = TimeModifier::At::Timestamp;
    time->timestamp = milliseconds >= int64Limit || milliseconds < -int64Limit
        ? std::numeric_limits<std::int64_t>::min()
        : static_cast<std::int64_t>(milliseconds);
    return true;
}

bool Parser::atPreprocessor(Expr& operand)
{
    const auto name = take();
    for (const auto token : {Token::LeftParen, Token::RightParen}) {
        if (!accept(token)) {
            unexpected("@", "timestamp");
            return false;
        }
    }
    auto* time = timeModifierOf(operand);
    if (time == nullptr || time->at != TimeModifier::At::None) {
        failAt(operand, time == nullptr ? misplacedAtError : duplicateAtError);
        return false;
    }
    time->at = name.token == Token::Start ? TimeModifier::At::Start : TimeModifier::At::End;
    return true;
}

} // namespace halab::promql
