// The parse_query endpoint, which returns the syntax tree of an expression for editors. Source: Prometheus 3.5
// web/api/v1/translate_ast.go.

#include "base/gotext.h"
#include "prometheus/api/api.h"
#include "promql/ast.h"
#include "promql/functions.h"
#include "promql/parser.h"

namespace halab::prometheus {

namespace {

class AstJsonWriter {
public:
    /// Writes `expr` as a JSON object. The members are sorted by name, as when Go writes a map.
    void writeExpression(const promql::Expr& expr)
    {
        m_out.beginObject();
        std::visit([this](const auto& node) { members(node); }, expr.node);
        m_out.endObject();
    }
    std::string take() { return m_out.take(); }

private:
    void writeChild(const char* name, const promql::ExprPtr& expr)
    {
        m_out.key(name);
        if (expr)
            writeExpression(*expr);
        else
            m_out.null();
    }
    void writeMatchersAndName(const promql::VectorSelector& selector)
    {
        m_out.key("matchers").beginArray();
        for (const model::Matcher& matcher : selector.matchers)
            m_out.beginObject()
                .field("name", matcher.name())
                .field("type", model::matcherOperator(matcher.type()))
                .field("value", matcher.value())
                .endObject();
        m_out.endArray().field("name", selector.name);
    }
    void writeStartOrEnd(const promql::TimeModifier& time)
    {
        m_out.key("startOrEnd");
        if (time.at == promql::TimeModifier::At::Start || time.at == promql::TimeModifier::At::End)
            m_out.string(time.at == promql::TimeModifier::At::Start ? "start" : "end");
        else
            m_out.null();
    }
    void writeTimestamp(const promql::TimeModifier& time)
    {
        m_out.key("timestamp");
        if (time.at == promql::TimeModifier::At::Timestamp)
            m_out.integer(time.timestamp);
        else
            m_out.null();
    }

    /// Each overload writes the JSON members of one kind of syntax node.
    void members(const promql::NumberLiteral& number)
    {
        m_out.field("type", "numberLiteral").field("val", goFormatF(number.value));
    }
    void members(const promql::StringLiteral& text) { m_out.field("type", "stringLiteral").field("val", text.value); }
    void members(const promql::VectorSelector& selector)
    {
        writeMatchersAndName(selector);
        m_out.field("offset", selector.time.offset);
        writeStartOrEnd(selector.time);
        writeTimestamp(selector.time);
        m_out.field("type", "vectorSelector");
    }
    void members(const promql::MatrixSelector& range)
    {
        const auto& selector = *range.selector->as<promql::VectorSelector>();
        writeMatchersAndName(selector);
        m_out.field("offset", selector.time.offset).field("range", range.range);
        writeStartOrEnd(selector.time);
        writeTimestamp(selector.time);
        m_out.field("type", "matrixSelector");
    }
    void members(const promql::Subquery& subquery)
    {
        writeChild("expr", subquery.expr);
        m_out.field("offset", subquery.time.offset).field("range", subquery.range);
        writeStartOrEnd(subquery.time);
        m_out.field("step", subquery.step);
        writeTimestamp(subquery.time);
        m_out.field("type", "subquery");
    }
    void members(const promql::Unary& unary)
    {
        writeChild("expr", unary.expr);
        m_out.field("op", promql::spelling(unary.op)).field("type", "unaryExpr");
    }
    void members(const promql::Paren& paren)
    {
        writeChild("expr", paren.expr);
        m_out.field("type", "parenExpr");
    }
    void members(const promql::Binary& binary)
    {
        m_out.field("bool", binary.returnBool);
        writeChild("lhs", binary.left);
        m_out.key("matching");
        if (binary.matching) {
            m_out.beginObject().field("card", cardinality(binary.matching->cardinality));
            m_out.key("include").stringArray(binary.matching->include);
            m_out.key("labels").stringArray(binary.matching->labels);
            m_out.field("on", binary.matching->on).endObject();
        } else {
            m_out.null();
        }
        m_out.field("op", promql::spelling(binary.op));
        writeChild("rhs", binary.right);
        m_out.field("type", "binaryExpr");
    }
    void members(const promql::Call& call)
    {
        m_out.key("args").beginArray();
        for (const promql::ExprPtr& argument : call.arguments)
            writeExpression(*argument);
        m_out.endArray().key("func").beginObject().key("argTypes").beginArray();
        for (const promql::ValueType type : call.function->argumentTypes)
            m_out.string(promql::typeName(type));
        m_out.endArray()
            .field("name", call.function->name)
            .field("returnType", promql::typeName(call.function->returnType));
        m_out.field("variadic", call.function->variadic).endObject().field("type", "call");
    }
    void members(const promql::Aggregate& aggregate)
    {
        writeChild("expr", aggregate.expr);
        m_out.key("grouping").stringArray(aggregate.grouping);
        m_out.field("op", promql::spelling(aggregate.op));
        writeChild("param", aggregate.parameter);
        m_out.field("type", "aggregation").field("without", aggregate.without);
    }

    static const char* cardinality(promql::VectorMatching::Cardinality cardinality)
    {
        switch (cardinality) {
        case promql::VectorMatching::Cardinality::OneToOne:
            return "one-to-one";
        case promql::VectorMatching::Cardinality::ManyToOne:
            return "many-to-one";
        case promql::VectorMatching::Cardinality::OneToMany:
            return "one-to-many";
        case promql::VectorMatching::Cardinality::ManyToMany:
            break;
        }
        return "many-to-many";
    }

    json::Writer m_out;
};

} // namespace

ApiResult Api::parseQuery(const ApiParameters& parameters, const http::PathParameters&) const
{
    const auto expr = promql::parseExpr(parameters.get("query"), m_sources.services.semantics());
    if (!expr)
        return invalidParameter("query", expr.error().message);
    AstJsonWriter tree;
    tree.writeExpression(**expr);
    return tree.take();
}

} // namespace halab::prometheus
