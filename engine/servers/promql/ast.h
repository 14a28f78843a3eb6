#pragma once

// The tree of a parsed expression. Nodes are immutable once the parser has returned them.
// Source: Prometheus 2.42 promql/parser/ast.go.

#include "model/matcher.h"
#include "promql/engine.h"
#include "promql/token.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace halab::promql {

struct Function; // functions.h

struct NumberLiteral {
    /// How it is printed: 1e+06, 1000000, or 5m where it is a duration.
    enum class Form : std::uint8_t { Shortest, Plain, Duration };
    double value = 0;
    Form form = Form::Shortest;
};

struct StringLiteral {
    std::string value;
};

/// `offset` and `@` of a selector or subquery. Milliseconds.
struct TimeModifier {
    enum class At { None, Timestamp, Start, End };
    std::int64_t offset = 0;
    std::int64_t timestamp = 0; ///< if `at` is Timestamp
    At at = At::None;
    std::string offsetText; ///< as it is printed, if it was calculated
};

struct VectorSelector {
    std::string name; ///< as written before the braces; a matcher of __name__ stands last in `matchers` then
    std::vector<model::Matcher> matchers;
    TimeModifier time;
    bool isLabelList = false; ///< of info(): it selects labels, and may match nothing
};

/// A selector with a range; offset and @ stand in the selector.
struct MatrixSelector {
    ExprPtr selector; ///< a VectorSelector
    std::int64_t range = 0;
    std::string rangeText; ///< as it is printed, if it was calculated: `5m * 2`
};

struct Subquery {
    ExprPtr expr;
    std::int64_t range = 0;
    std::int64_t step = 0; ///< 0: the default step
    TimeModifier time;
    std::string rangeText, stepText; ///< as they are printed, if they were calculated
};

struct Unary {
    Token op;
    ExprPtr expr;
};

struct VectorMatching {
    enum class Cardinality { OneToOne, ManyToOne, OneToMany, ManyToMany };
    Cardinality cardinality = Cardinality::OneToOne;
    bool on = false; ///< otherwise ignoring
    std::vector<std::string> labels;
    std::vector<std::string> include; ///< of group_left or group_right
};

struct Binary {
    Token op;
    ExprPtr left, right;
    bool returnBool = false;
    std::size_t opPosition = 0; ///< behind the left side and blanks; a comment there counts as part of the operator
    std::optional<VectorMatching> matching; ///< none once a side is a scalar
};

struct Paren {
    ExprPtr expr;
};

struct Call {
    const Function* function = nullptr;
    std::vector<ExprPtr> arguments;
};

struct Aggregate {
    Token op;
    ExprPtr expr;
    ExprPtr parameter; ///< may be null
    std::vector<std::string> grouping;
    bool without = false;
};

struct Expr {
    Expr() = default;
    /// Takes the tree apart without recursion: a row of operators makes it very high.
    ~Expr();
    Expr(const Expr&) = delete;
    Expr& operator=(const Expr&) = delete;

    using Node = std::variant<NumberLiteral, StringLiteral, VectorSelector, MatrixSelector, Subquery, Unary, Binary, Paren,
        Call, Aggregate>;

    Node node;
    std::size_t position = 0; ///< first byte
    std::size_t end = 0;      ///< one past the last byte; an offset and @ belong to their selector
    int height = 1;           ///< of the tree below, bounds every walk over it
    ValueType type = ValueType::Scalar;
    /// Gives the same at every step of a range query: what it selects has a time of its own (@), and nothing in it asks
    /// for the time. Settled by the parser, as Prometheus 2.42 does in promql/engine.go, preprocessExprHelper.
    bool stepInvariant = false;

    template <class T>
    const T* as() const { return std::get_if<T>(&node); }
    template <class T>
    T* as() { return std::get_if<T>(&node); }
};

/// In the order in which they are checked (an aggregation's parameter last); null pointers are left out.
std::vector<const ExprPtr*> childrenOf(const Expr& expr);

/// Returns all selectors from left to right, including range selectors and those within absent().
std::vector<const VectorSelector*> allSelectors(const Expr& expr);

/// The type that a node has by its own kind and its children's types.
ValueType typeOf(const Expr::Node& node);

/// The expression without parentheses around it.
const Expr& unwrapParens(const Expr& expr);

/// "none", "scalar", "instant vector", "range vector", "string": what errors call a type.
std::string_view documentedType(ValueType type);
/// "scalar", "vector", "matrix", "string": what the API calls it.
std::string_view typeName(ValueType type);

} // namespace halab::promql
