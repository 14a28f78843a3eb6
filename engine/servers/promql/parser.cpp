#include "promql/parser.h"

#include "base/gotext.h"
#include "promql/functions.h"
#include "base/runes.h"

#include <algorithm>
#include <utility>

namespace halab::promql {

int precedenceOf(Token token)
{
    switch (token) {
    case Token::Or:
        return 1;
    case Token::And:
    case Token::Unless:
        return 2;
    case Token::Add:
    case Token::Sub:
        return 4;
    case Token::Mul:
    case Token::Div:
    case Token::Mod:
    case Token::Atan2:
        return 5;
    case Token::Pow:
        return 6;
    default:
        return isComparison(token) ? 3 : 0;
    }
}

bool Parser::beginsOperand(Token token) const
{
    return isMetricName(token) || startsNumber(token) || token == Token::String || token == Token::LeftParen
        || token == Token::LeftBrace || token == Token::Add || token == Token::Sub;
}

bool isMetricName(Token token)
{
    switch (token) {
    case Token::Identifier:
    case Token::MetricIdentifier:
    case Token::By:
    case Token::Without:
    case Token::Offset:
    case Token::Start:
    case Token::End:
        return true;
    default:
        return isAggregator(token) || isSetOperator(token);
    }
}

std::string placeText(std::string_view input, std::size_t position)
{
    const auto before = input.substr(0, position);
    const auto line = std::count(before.begin(), before.end(), '\n') + 1;
    const auto lineBreak = before.rfind('\n');
    const auto column = position - (lineBreak == std::string_view::npos ? 0 : lineBreak + 1) + 1;
    return std::to_string(line) + ":" + std::to_string(column);
}

std::string faultText(std::string_view input, const ParseFault& fault)
{
    return (fault.isPlaceless ? "unknown position" : placeText(input, fault.position)) + ": parse error: " +
        fault.message;
}

bool Parser::Nesting::tooDeep() const
{
    if (m_parser.m_depth > parseDepthMax)
        m_parser.failAt(m_parser.peek(), "expression is nested too deeply");
    return m_parser.m_depth > parseDepthMax;
}

const Item& Parser::peek()
{
    if (!m_next) {
        m_next = m_lexer.next();
        if (m_next->token == Token::Error) {
            failAt(m_next->position, m_lexer.position(), m_next->error);
            m_next->token = Token::EndOfInput;
        }
    }
    return *m_next;
}

Item Parser::take()
{
    auto item = peek();
    m_next.reset();
    m_end = item.end();
    return item;
}

bool Parser::accept(Token token)
{
    if (peek().token != token)
        return false;
    take();
    return true;
}

void Parser::failAt(std::size_t position, std::size_t end, std::string message)
{
    if (!m_fault)
        m_fault = ParseFault{position, std::max(position, end), std::move(message)};
}

void Parser::unexpected(std::string_view context, std::string_view expected)
{
    const auto& item = peek();
    std::string message = "unexpected " + describe(item, m_semantics);
    if (context.empty() && m_aggregations > 0)
        context = "aggregation";
    if (!context.empty())
        message.append(" in ").append(context);
    if (!expected.empty())
        message.append(", expected ").append(expected);
    failAt(item, std::move(message));
}

Parser::Node Parser::make(std::size_t position, Expr::Node node, int height)
{
    if (height > treeHeightMax) {
        failAt(position, m_end, "expression has too many operators");
        return nullptr;
    }
    auto expr = std::make_shared<Expr>();
    expr->type = typeOf(node);
    expr->node = std::move(node);
    expr->position = position;
    expr->end = m_end;
    expr->height = height;
    return expr;
}

ExprPtr Parser::parse()
{
    if (peek().token == Token::EndOfInput) {
        failAt(0, 0, "no expression found in input");
        m_fault->isPlaceless = m_input.empty() && m_semantics.hasDetailedParseErrors;
        return nullptr;
    }
    auto expr = expression(1);
    if (!failed() && peek().token != Token::EndOfInput)
        unexpected();
    return failed() ? nullptr : expr;
}

ExprPtr Parser::parseSelector()
{
    Node expr;
    if (peek().token == Token::LeftBrace) {
        expr = selector(nullptr);
    } else if (isMetricName(peek().token)) {
        const auto name = take();
        expr = selector(&name);
    } else {
        unexpected();
    }
    if (!failed() && peek().token != Token::EndOfInput)
        unexpected();
    return failed() ? nullptr : expr;
}

Result<std::vector<model::Matcher>> parseMetricSelector(std::string_view text, const Semantics& semantics)
{
    Parser parser(text, semantics);
    const auto expr = parser.parseSelector();
    if (!expr) {
        auto fault = *parser.fault();
        fault.isPlaceless = text.empty() && semantics.hasDetailedParseErrors;
        return fail(ErrorKind::InvalidInput, faultText(text, fault));
    }
    return expr->as<VectorSelector>()->matchers;
}

Parser::Node Parser::expression(int minimumPrecedence)
{
    const Nesting nesting(*this);
    if (nesting.tooDeep())
        return nullptr;
    auto left = prefix();
    while (left && !failed()) {
        const int strength = precedenceOf(peek().token);
        if (strength == 0 || strength < minimumPrecedence)
            break;
        left = binary(std::move(left), strength);
    }
    return failed() ? nullptr : left;
}

Parser::Node Parser::prefix()
{
    const auto token = peek().token;
    if (token == Token::Add || token == Token::Sub)
        return unary();
    if (startsNumber(token))
        return postfix(number());
    if (token == Token::LeftParen)
        return postfix(paren());
    if (token == Token::LeftBrace)
        return postfix(selector(nullptr));
    if (token == Token::String) {
        const auto item = take();
        return postfix(make(item.position, StringLiteral{unquote(item.text)}, 1));
    }
    if (!isMetricName(token)) {
        unexpected();
        return nullptr;
    }
    const auto name = take();
    const auto next = peek().token;
    if (isAggregator(token) && (next == Token::LeftParen || next == Token::By || next == Token::Without))
        return postfix(aggregate(name));
    if (token == Token::Identifier && next == Token::LeftParen)
        return postfix(call(name));
    return postfix(selector(&name));
}

Parser::Node Parser::unary()
{
    const auto sign = take();
    auto operand = expression(powPrecedence);
    if (!operand)
        return nullptr;
    if (auto* literal = operand->as<NumberLiteral>()) {
        if (sign.token == Token::Sub)
            literal->value *= -1;
        operand->position = sign.position;
        return operand;
    }
    const int height = operand->height + 1;
    return make(sign.position, Unary{sign.token, std::move(operand)}, height);
}

Parser::Node Parser::postfix(Node operand)
{
    while (operand && !failed()) {
        const auto token = peek().token;
        if (token == Token::LeftBracket)
            operand = bracket(std::move(operand));
        else if (token == Token::Offset)
            operand = offset(operand);
        else if (token == Token::At)
            operand = at(operand);
        else
            break;
    }
    return failed() ? nullptr : operand;
}

Parser::Node Parser::binary(Node left, int strength)
{
    const auto op = take();
    const auto behindLeft = m_input.find_first_not_of(" \t\n\r", left->end);
    Binary node{op.token, nullptr, nullptr, false, behindLeft, VectorMatching{}};
    if (!binaryModifiers(node))
        return nullptr;
    auto right = expression(op.token == Token::Pow ? strength : strength + 1);
    if (!right)
        return nullptr;
    const auto position = left->position;
    const int height = std::max(left->height, right->height) + 1;
    node.left = std::move(left);
    node.right = std::move(right);
    return make(position, std::move(node), height);
}

bool Parser::binaryModifiers(Binary& node)
{
    node.returnBool = accept(Token::Bool);
    const auto token = peek().token;
    if (token != Token::On && token != Token::Ignoring)
        return !failed();
    auto& matching = *node.matching;
    matching.on = token == Token::On;
    take();
    if (!labelList(matching.labels))
        return false;
    const auto group = peek().token;
    if (group == Token::GroupLeft || group == Token::GroupRight) {
        take();
        using enum VectorMatching::Cardinality;
        matching.cardinality = group == Token::GroupLeft ? ManyToOne : OneToMany;
        // A parenthesis belongs to the labels, never to the operand.
        if (peek().token == Token::LeftParen || !beginsOperand(peek().token))
            return labelList(matching.include);
    }
    return !failed();
}

Parser::Node Parser::paren()
{
    const auto open = take();
    auto inner = expression(1);
    if (!inner)
        return nullptr;
    if (!accept(Token::RightParen)) {
        unexpected();
        return nullptr;
    }
    const int height = inner->height + 1;
    return make(open.position, Paren{std::move(inner)}, height);
}

Parser::Node Parser::call(const Item& name)
{
    Call node;
    int height = 1;
    if (!arguments(node.arguments, height))
        return nullptr;
    node.function = findFunction(name.text);
    if (node.function == nullptr || !node.function->isKnown(m_semantics)) {
        failAt(name, "unknown function with name " + goQuote(name.text));
        return nullptr;
    }
    if (node.function->needsSwitch(m_semantics) && !m_semantics.hasExperimentalFunctions) {
        failAt(name, "function " + goQuote(name.text) + " is not enabled");
        return nullptr;
    }
    if (node.function->name == "info" && node.arguments.size() > 1 && !takeAsLabelList(*node.arguments[1]))
        return nullptr;
    return make(name.position, std::move(node), height);
}

bool Parser::takeAsLabelList(const Expr& argument)
{
    auto* selector = const_cast<Expr&>(argument).as<VectorSelector>(); // not shared yet
    if (selector == nullptr || !selector->name.empty()) {
        failAt(argument, "expected label selectors only, got vector selector instead");
        return false;
    }
    selector->isLabelList = true;
    return true;
}

bool Parser::arguments(std::vector<ExprPtr>& out, int& height)
{
    take(); // the parenthesis, which the caller has seen
    if (accept(Token::RightParen))
        return true;
    while (true) {
        auto argument = expression(1);
        if (!argument)
            return false;
        height = std::max(height, argument->height + 1);
        out.push_back(std::move(argument));
        if (peek().token != Token::Comma)
            break;
        const auto comma = take();
        if (!beginsOperand(peek().token)) {
            failAt(comma, "trailing commas not allowed in function call args");
            return false;
        }
    }
    if (accept(Token::RightParen))
        return true;
    unexpected();
    return false;
}

Parser::Node Parser::aggregate(const Item& op)
{
    Aggregate node{op.token, nullptr, nullptr, {}, false};
    int height = 1;
    ++m_aggregations;
    const auto modifier = [&] {
        const auto token = peek().token;
        if (token != Token::By && token != Token::Without)
            return true;
        node.without = token == Token::Without;
        take();
        return labelList(node.grouping);
    };
    const bool before = peek().token != Token::LeftParen;
    bool good = modifier();
    if (good && before && peek().token != Token::LeftParen) {
        unexpected();
        good = false;
    }
    std::vector<ExprPtr> given;
    good = good && arguments(given, height);
    --m_aggregations;
    if (!good || failed())
        return nullptr;
    if (!before && !modifier())
        return nullptr;

    const std::size_t wanted = hasParameter(op.token) ? 2 : 1;
    if (given.empty()) {
        failAt(op.position, m_end, "no arguments for aggregate expression provided");
        return nullptr;
    }
    if ((op.token == Token::Limitk || op.token == Token::LimitRatio) && !m_semantics.hasExperimentalFunctions) {
        failAt(op.position, m_end,
            std::string(spelling(op.token)) +
                "() is experimental and must be enabled with --enable-feature=promql-experimental-functions");
        return nullptr;
    }
    if (given.size() != wanted) {
        failAt(op.position, m_end, "wrong number of arguments for aggregate expression provided, expected "
                + std::to_string(wanted) + ", got " + std::to_string(given.size()));
        return nullptr;
    }
    if (wanted == 2)
        node.parameter = given.front();
    node.expr = given.back();
    return make(op.position, std::move(node), height);
}

} // namespace halab::promql
