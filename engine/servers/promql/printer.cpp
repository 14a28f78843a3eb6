#include "base/durations.h"
#include "base/gotext.h"
#include "base/text.h"
#include "promql/ast.h"
#include "promql/functions.h"
#include "promql/prettify.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <unordered_map>

// The canonical form: rule texts, generatorURL, /rules. Source: Prometheus promql/parser/printer.go.

namespace halab::promql {

namespace {

/// Of by, on and their like. (3.5 forgets the quotes behind on and group_left, and does not read what it wrote.)
std::string labelList(std::vector<std::string> labels)
{
    for (auto& label : labels)
        if (!model::isValidMetricName(label))
            label = goQuote(label);
    return "(" + joined(labels) + ")";
}

std::string matcherText(const model::Matcher& matcher)
{
    if (model::isValidLabelName(matcher.name()))
        return matcher.toString();
    return goQuote(matcher.name()) + std::string(matcherOperator(matcher.type())) + goQuote(matcher.value());
}

/// `calculated`: how it was written, if it is the result of a calculation.
std::string lengthText(std::int64_t milliseconds, const std::string& calculated = {})
{
    return calculated.empty() ? formatDuration(std::chrono::milliseconds{milliseconds}) : calculated;
}

std::string numberText(const NumberLiteral& number)
{
    switch (number.form) {
    case NumberLiteral::Form::Plain:
        return goFormatF(number.value);
    case NumberLiteral::Form::Duration:
        return (number.value < 0 ? "-" : "") + lengthText(std::llround(std::abs(number.value) * 1000));
    case NumberLiteral::Form::Shortest:
        break;
    }
    return goFormatG(number.value);
}

std::string modifiers(const TimeModifier& time)
{
    std::string out;
    if (time.at == TimeModifier::At::Timestamp) {
        std::array<char, 48> text{};
        std::snprintf(text.data(), text.size(), " @ %.3f", static_cast<double>(time.timestamp) / 1000);
        out = text.data();
    } else if (time.at != TimeModifier::At::None) {
        out = time.at == TimeModifier::At::Start ? " @ start()" : " @ end()";
    }
    if (time.offset > 0 || !time.offsetText.empty())
        out += " offset " + lengthText(time.offset, time.offsetText);
    else if (time.offset < 0)
        out += " offset -" + lengthText(-time.offset);
    return out;
}

/// Without offset and @.
std::string selectorText(const VectorSelector& node)
{
    std::vector<std::string> inBraces;
    for (const auto& matcher : node.matchers) {
        const bool isName = matcher.name() == model::metricNameLabel && matcher.type() == model::Matcher::Type::Equal
            && !node.name.empty() && matcher.value() == node.name;
        if (!isName)
            inBraces.push_back(matcherText(matcher));
    }
    if (inBraces.empty())
        return node.name;
    std::sort(inBraces.begin(), inBraces.end());
    return node.name + "{" + joined(inBraces, ",") + "}";
}

std::string matchingText(const VectorMatching& matching)
{
    // An empty `ignoring` says nothing, and a group modifier behind it is not printed either.
    if (!matching.on && matching.labels.empty())
        return {};
    std::string out = (matching.on ? " on " : " ignoring ") + labelList(matching.labels);
    using enum VectorMatching::Cardinality;
    if (matching.cardinality == ManyToOne || matching.cardinality == OneToMany)
        out += (matching.cardinality == ManyToOne ? " group_left " : " group_right ") + labelList(matching.include);
    return out;
}

/// `sum by (a) `, with the blank behind it if there is a clause.
std::string aggregateHead(const Aggregate& node)
{
    std::string out(spelling(node.op));
    if (node.without)
        out += " without " + labelList(node.grouping) + " ";
    else if (!node.grouping.empty())
        out += " by " + labelList(node.grouping) + " ";
    return out;
}

/// ` == bool on (a) group_left (b)`, without the blank in front.
std::string binaryOperator(const Binary& node)
{
    return std::string(spelling(node.op)) + (node.returnBool ? " bool" : "")
        + (node.matching ? matchingText(*node.matching) : "");
}

std::string subqueryEnd(const Subquery& node)
{
    return "[" + lengthText(node.range, node.rangeText) + ":" +
        (node.step == 0 ? "" : lengthText(node.step, node.stepText)) + "]" + modifiers(node.time);
}

/// Writes a tree in one pass, and can remember where each part of it stands in the text.
class Printer {
public:
    struct Span {
        std::size_t begin = 0, size = 0;
    };
    using Spans = std::unordered_map<const Expr*, Span>;

    explicit Printer(Spans* spans = nullptr) : m_spans(spans) {}

    void print(const Expr& expr)
    {
        const auto begin = m_out.size();
        std::visit([this](const auto& node) { write(node); }, expr.node);
        if (m_spans != nullptr)
            (*m_spans)[&expr] = {begin, m_out.size() - begin};
    }
    std::string take() { return std::move(m_out); }

private:
    void write(const NumberLiteral& node) { m_out += numberText(node); }
    void write(const StringLiteral& node) { m_out += goQuote(node.value); }
    void write(const VectorSelector& node) { m_out += selectorText(node) + modifiers(node.time); }

    void write(const MatrixSelector& node)
    {
        const auto& selector = *node.selector->as<VectorSelector>();
        m_out += selectorText(selector) + "[" + lengthText(node.range, node.rangeText) + "]" + modifiers(selector.time);
    }
    void write(const Subquery& node)
    {
        print(*node.expr);
        m_out += subqueryEnd(node);
    }
    void write(const Unary& node)
    {
        m_out += spelling(node.op);
        print(*node.expr);
    }
    void write(const Paren& node)
    {
        m_out += '(';
        print(*node.expr);
        m_out += ')';
    }
    void write(const Binary& node)
    {
        print(*node.left);
        m_out += " " + binaryOperator(node) + " ";
        print(*node.right);
    }
    void write(const Call& node)
    {
        m_out += node.function->name;
        m_out += '(';
        for (const auto& argument : node.arguments) {
            if (&argument != &node.arguments.front())
                m_out += ", ";
            print(*argument);
        }
        m_out += ')';
    }
    void write(const Aggregate& node)
    {
        m_out += aggregateHead(node) + "(";
        if (node.parameter) {
            print(*node.parameter);
            m_out += ", ";
        }
        print(*node.expr);
        m_out += ')';
    }

    Spans* m_spans;
    std::string m_out;
};

/// Breaks what is longer than a line. Who is told a level of 0 stands behind something on its line.
class Prettifier {
public:
    explicit Prettifier(const Expr& expr)
    {
        Printer printer(&m_spans);
        printer.print(expr);
        m_text = printer.take();
    }

    std::string print(const Expr& expr, std::size_t level) const
    {
        if (const auto* unary = expr.as<Unary>()) {
            // The sign comes behind the indentation, so the operand's own goes.
            auto operand = print(*unary->expr, level);
            operand.erase(0, operand.find_first_not_of(" \n"));
            return indent(level) + std::string(spelling(unary->op)) + operand;
        }
        const auto span = m_spans.at(&expr);
        if (span.size > prettyLineMax)
            return std::visit([&](const auto& node) { return broken(node, expr, level); }, expr.node);
        // As in the original, a subquery that fits is not indented.
        return (expr.as<Subquery>() != nullptr ? "" : indent(level)) + m_text.substr(span.begin, span.size);
    }

private:
    static std::string indent(std::size_t level) { return std::string(2 * level, ' '); }

    std::string broken(const Subquery& node, const Expr&, std::size_t level) const
    {
        return print(*node.expr, level) + subqueryEnd(node);
    }
    std::string broken(const Paren& node, const Expr&, std::size_t level) const
    {
        return indent(level) + "(\n" + print(*node.expr, level + 1) + "\n" + indent(level) + ")";
    }
    std::string broken(const Binary& node, const Expr&, std::size_t level) const
    {
        return print(*node.left, level + 1) + "\n" + indent(level) + binaryOperator(node) + "\n"
            + print(*node.right, level + 1);
    }
    std::string broken(const Call& node, const Expr&, std::size_t level) const
    {
        auto out = indent(level) + node.function->name + "(\n";
        for (const auto& argument : node.arguments)
            out += (&argument != &node.arguments.front() ? ",\n" : "") + print(*argument, level + 1);
        return out + "\n" + indent(level) + ")";
    }
    std::string broken(const Aggregate& node, const Expr&, std::size_t level) const
    {
        auto out = indent(level) + aggregateHead(node) + "(\n";
        if (node.parameter)
            out += print(*node.parameter, level + 1) + ",\n";
        return out + print(*node.expr, level + 1) + "\n" + indent(level) + ")";
    }
    /// Selectors and literals are never broken.
    template <class Leaf>
    std::string broken(const Leaf&, const Expr& expr, std::size_t level) const
    {
        const auto span = m_spans.at(&expr);
        return indent(level) + m_text.substr(span.begin, span.size);
    }

    Printer::Spans m_spans;
    std::string m_text; ///< all of it on one line
};

} // namespace

std::string printExpr(const Expr& expr)
{
    Printer printer;
    printer.print(expr);
    return printer.take();
}

std::string prettify(const Expr& expr) { return Prettifier(expr).print(expr, 0); }

} // namespace halab::promql
