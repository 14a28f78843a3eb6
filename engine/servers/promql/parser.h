#pragma once

// Recursive descent over the grammars of all versions, arranged so that the first error is the one that the original's
// generated parser (with its `error` productions) reports.

#include "base/result.h"
#include "promql/ast.h"
#include "promql/lexer.h"

#include <optional>
#include <string>
#include <string_view>

namespace halab::promql {

/// Deeper nesting of parentheses and calls is refused. (The original stops only when its stack of one gigabyte is full.)
inline constexpr int parseDepthMax = 500;
/// Operators in a row make a tree as high as they are many. So high a tree is still looked through for errors …
inline constexpr int treeHeightMax = 30'000;
/// … but only this high a tree is accepted; printing and evaluating are recursive.
inline constexpr int acceptedHeightMax = 2'000;

/// A fault of the input: what is wrong, and where. The text shows only where it begins; a window underlines all of it.
struct ParseFault {
    std::size_t position = 0; ///< first byte
    std::size_t end = 0;      ///< one past the last byte; equal to `position` where there is nothing to point at
    std::string message;
    bool isPlaceless = false; ///< the original says that it knows no place
};

/// parseExpr (engine.h) for those who want to know where the fault is.
std::expected<ExprPtr, ParseFault> parse(std::string_view text, const Semantics& semantics);

/// The matchers of a selector. Nothing is asked of them, so `{}` is fine. Errors as text.
Result<std::vector<model::Matcher>> parseMetricSelector(std::string_view text, const Semantics& semantics);

/// Line and column, from 1: `1:4`.
std::string placeText(std::string_view input, std::size_t position);
/// `1:4: parse error: unexpected end of input`.
std::string faultText(std::string_view input, const ParseFault& fault);

class Parser {
public:
    /// `semantics` outlives the parser.
    explicit Parser(std::string_view input, const Semantics& semantics,
        Lexer::Language language = Lexer::Language::Expression)
        : m_input(input), m_semantics(semantics), m_lexer(input, language, semantics)
    {
    }

    /// The tree without type checks; null when fault() says why.
    ExprPtr parse();
    /// A selector and nothing else, as series and federate take it.
    ExprPtr parseSelector();
    const std::optional<ParseFault>& fault() const { return m_fault; }

protected:

    const Item& peek();
    Item take();
    bool accept(Token token);
    /// All these record the first fault only.
    void failAt(std::size_t position, std::size_t end, std::string message);
    void failAt(const Item& item, std::string message) { failAt(item.position, item.end(), std::move(message)); }
    void failAt(const Expr& expr, std::string message) { failAt(expr.position, expr.end, std::move(message)); }
    void unexpected(std::string_view context = {}, std::string_view expected = {});
    bool failed() const { return m_fault.has_value(); }
    /// A number can stand here; later also a duration, which is its seconds.
    bool startsNumber(Token token) const
    {
        return token == Token::Number || (token == Token::Duration && m_semantics.mixesNumbersAndDurations);
    }
    bool numberValue(double& value);
    const Semantics& semantics() const { return m_semantics; }

private:
    using Node = std::shared_ptr<Expr>;
    /// Counts one level of recursion while it lives.
    class Nesting {
    public:
        explicit Nesting(Parser& parser) : m_parser(parser) { ++parser.m_depth; }
        ~Nesting() { --m_parser.m_depth; }
        bool tooDeep() const;
        Nesting(const Nesting&) = delete;
        Nesting& operator=(const Nesting&) = delete;

    private:
        Parser& m_parser;
    };
    /// A range, a step or an offset.
    struct Length {
        double seconds = 0;
        std::string text; ///< as it is printed
        bool isCalculated = false;
        std::size_t position = 0, end = 0;

        std::int64_t milliseconds() const;
        std::string calculatedText() const { return isCalculated ? text : std::string(); }
    };
    /// What an error says where a length should stand.
    struct Wanted {
        std::string_view context;
        std::string what;
    };

    Node make(std::size_t position, Expr::Node node, int height);
    bool beginsOperand(Token token) const;
    Node expression(int minimumPrecedence);
    Node prefix();
    Node unary();
    Node postfix(Node operand);
    Node binary(Node left, int precedence);
    bool binaryModifiers(Binary& node);

    Node number();
    Node aggregate(const Item& op);
    Node call(const Item& name);
    bool arguments(std::vector<ExprPtr>& out, int& height);
    bool takeAsLabelList(const Expr& argument);
    Node paren();
    Node selector(const Item* name);
    bool matchers(std::vector<model::Matcher>& out);
    bool matcher(std::vector<model::Matcher>& out);
    bool labelList(std::vector<std::string>& out);
    bool groupedLabel(std::vector<std::string>& out);

    Node bracket(Node operand);
    Node matrix(Node operand, std::size_t bracketPosition, const Length& range);
    Node subquery(Node operand, const Length& range);
    Node offset(const Node& operand);
    Node at(const Node& operand);
    bool atTimestamp(Expr& operand);
    bool atPreprocessor(Expr& operand);

    /// "duration", later "number or duration".
    std::string lengthWords() const;
    bool positiveLength(const Wanted& wanted, Length& out);
    bool offsetLength(const Wanted& wanted, Length& out);
    bool durationSeconds(const Item& item, double& seconds);
    bool lengthLiteral(const Wanted& wanted, Length& out);
    bool lengthCall(const Wanted& wanted, Length& out);
    bool lengthInParentheses(const Wanted& wanted, Length& out);
    bool lengthOperand(const Wanted& wanted, Length& out);
    bool calculation(const Wanted& wanted, int minimumPrecedence, Length& out);
    bool combine(const Item& op, Length& left, const Length& right);
    void negate(const Item& sign, Length& length);
    /// An error where calculated durations are not switched on.
    bool mayCalculate(const Length& with);

    std::string_view m_input;
    const Semantics& m_semantics;
    Lexer m_lexer;
    std::optional<Item> m_next;
    std::size_t m_end = 0; ///< of the item taken last
    std::optional<ParseFault> m_fault;
    int m_depth = 0;
    int m_aggregations = 0; ///< open argument lists of aggregations: the context of unexpected items
};

/// Functions whose result depends on the time of the evaluation itself.
bool asksForTheTime(std::string_view function);

/// Says of every expression whether it is step-invariant.
void settleStepInvariance(Expr& expr);

/// Words that are metric names where an operand is expected.
bool isMetricName(Token token);

constexpr int powPrecedence = 6;
/// Binding strength of infix operators; 0 for anything else. Unary signs bind like `*`.
int precedenceOf(Token token);

/// Types, arities and the like; also settles vector matching. The first fault, from left to right.
std::optional<ParseFault> checkTypes(Expr& expr);

} // namespace halab::promql
