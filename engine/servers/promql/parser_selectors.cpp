#include "base/gotext.h"
#include "base/regex.h"
#include "base/runes.h"
#include "base/utf8.h"
#include "promql/named_groups.h"
#include "promql/parser.h"

// The part of the parser that is about what is selected: names, labels and matchers.

namespace halab::promql {

namespace {

/// Words that are allowed as labels of by, without, on, ignoring and group_x.
bool isGroupingLabel(Token token)
{
    if (token == Token::Identifier || token == Token::MetricIdentifier || token == Token::Atan2)
        return true;
    if (token == Token::Start || token == Token::End)
        return true;
    return isAggregator(token) || isSetOperator(token) || (isKeyword(token) && token != Token::Without);
}

} // namespace

bool Parser::labelList(std::vector<std::string>& out)
{
    if (!accept(Token::LeftParen)) {
        unexpected("grouping opts", "\"(\"");
        return false;
    }
    if (accept(Token::RightParen))
        return true;
    while (true) {
        if (!groupedLabel(out))
            return false;
        if (accept(Token::RightParen))
            return true;
        if (!accept(Token::Comma)) {
            unexpected("grouping opts", "\",\" or \")\"");
            return false;
        }
        if (accept(Token::RightParen))
            return true;
    }
}

bool Parser::groupedLabel(std::vector<std::string>& out)
{
    const bool quotes = m_semantics.allowsQuotedGroupingLabels;
    const auto& next = peek();
    const bool isLabel =
        isGroupingLabel(next.token) && (quotes || next.text.find(':') == std::string_view::npos);
    if (!isLabel && !(quotes && next.token == Token::String)) {
        unexpected("grouping opts", "label");
        return false;
    }
    const auto item = take();
    auto name = isLabel ? std::string(item.text) : unquote(item.text);
    if (name.empty() || !isValidUtf8(name)) {
        failAt(item, "invalid label name for grouping: " + goQuote(name));
        return false;
    }
    out.push_back(std::move(name));
    return true;
}

Parser::Node Parser::selector(const Item* name)
{
    VectorSelector node;
    const auto position = name != nullptr ? name->position : peek().position;
    if (peek().token == Token::LeftBrace && !matchers(node.matchers))
        return nullptr;
    if (name != nullptr) {
        node.name = std::string(name->text);
        node.matchers.push_back(*model::Matcher::make(model::Matcher::Type::Equal, model::metricNameLabel, node.name));
    }
    return failed() ? nullptr : make(position, std::move(node), 1);
}

bool Parser::matchers(std::vector<model::Matcher>& out)
{
    take(); // the brace
    if (accept(Token::RightBrace))
        return true;
    while (true) {
        if (!matcher(out))
            return false;
        if (accept(Token::RightBrace))
            return true;
        if (!accept(Token::Comma)) {
            unexpected("label matching", "\",\" or \"}\"");
            return false;
        }
        if (accept(Token::RightBrace))
            return true;
    }
}

bool Parser::matcher(std::vector<model::Matcher>& out)
{
    using Type = model::Matcher::Type;
    const bool isQuoted = peek().token == Token::String && m_semantics.allowsQuotedNames;
    if (peek().token != Token::Identifier && !isQuoted) {
        unexpected("label matching", "identifier or \"}\"");
        return false;
    }
    const auto name = take();
    auto label = isQuoted ? unquote(name.text) : std::string(name.text);
    Type type{};
    switch (peek().token) {
    case Token::Equal:
        type = Type::Equal;
        break;
    case Token::NotEqual:
        type = Type::NotEqual;
        break;
    case Token::EqualRegex:
        type = Type::Regex;
        break;
    case Token::NotEqualRegex:
        type = Type::NotRegex;
        break;
    default:
        if (isQuoted) { // the name of a metric
            out.push_back(*model::Matcher::make(Type::Equal, model::metricNameLabel, std::move(label)));
            return true;
        }
        unexpected("label matching", "label matching operator");
        return false;
    }
    take();
    if (peek().token != Token::String) {
        unexpected("label matching", "string");
        return false;
    }
    auto value = unquote(take().text);
    if ((type == Type::Regex || type == Type::NotRegex) && m_semantics.allowsQuotedNames)
        value = normalizeNamedGroups(std::move(value));
    auto made = model::Matcher::make(type, std::move(label), value);
    // The original also reads the pattern as it stands: parentheses must not close those that it is wrapped in.
    const bool readsAlone = made ? made->isRegex() && value.find(')') != std::string::npos : m_semantics.hasDetailedParseErrors;
    if (readsAlone)
        if (auto alone = Regex::compile(value); !alone)
            made = std::unexpected(alone.error());
    if (!made) {
        failAt(name.position, m_end, made.error().message);
        return false;
    }
    out.push_back(std::move(*made));
    return true;
}

} // namespace halab::promql
