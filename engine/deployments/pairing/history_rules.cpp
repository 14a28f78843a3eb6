#include "pairing/history_rules.h"

#include "base/yaml_access.h"
#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/functions.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <utility>

namespace halab::pairing {

namespace {

using promql::Token;

/// How the result of an expression on a new server differs from that on an old one, if the system is steady. Each
/// duration is the age of the new server at which the difference ends.
struct HistoryBias {
    Duration lower{}, higher{}; ///< The values may be too low, or too high.
    Duration missing{}, extra{}; ///< There may be too few series, or too many.
    Duration empty{}; ///< There is no series at all.
    /// The values grow from zero in proportion to the covered part of a range of this length, as with increase().
    Duration ramp{};
    std::optional<double> constant = {}; ///< The value of an expression that reads no series.

    Duration valueBias() const { return std::max(lower, higher); }
    HistoryBias negated() const
    {
        HistoryBias out = *this;
        std::swap(out.lower, out.higher);
        return out;
    }
};

/// Returns the bias of a result that may come from either operand.
HistoryBias mergeBiases(const HistoryBias& one, const HistoryBias& other)
{
    return {.lower = std::max(one.lower, other.lower),
        .higher = std::max(one.higher, other.higher),
        .missing = std::max(one.missing, other.missing),
        .extra = std::max(one.extra, other.extra),
        .empty = std::min(one.empty, other.empty),
        .ramp = one.ramp == other.ramp ? one.ramp : Duration()};
}

/// Limits a duration of the input, so that the sum along the deepest expression cannot overflow.
Duration boundedDuration(std::int64_t milliseconds)
{
    constexpr std::chrono::milliseconds longest = std::chrono::days{366};
    return std::chrono::milliseconds{std::clamp<std::int64_t>(milliseconds, 0, longest.count())};
}

/// Returns the bias of a result that is read `delay` later.
HistoryBias delayBias(HistoryBias bias, Duration delay)
{
    for (Duration* age : {&bias.lower, &bias.higher, &bias.missing, &bias.extra})
        if (*age > Duration())
            *age += delay;
    return bias;
}

HistoryBias applyOffset(HistoryBias bias, const promql::TimeModifier& time)
{
    const Duration offset = boundedDuration(time.offset);
    bias = delayBias(bias, offset);
    bias.empty += offset;
    bias.missing = std::max(bias.missing, bias.empty);
    return bias;
}

/// Returns the bias of a function over the last `range` of `samples`.
HistoryBias applyRangeFunction(std::string_view name, const HistoryBias& samples, Duration range)
{
    static constexpr auto ramping = std::to_array<std::string_view>(
        {"changes", "count_over_time", "delta", "increase", "rate", "resets", "sum_over_time"});
    static constexpr auto growing =
        std::to_array<std::string_view>({"max_over_time", "stddev_over_time", "stdvar_over_time"});
    const Duration full = samples.empty + range;
    HistoryBias out = delayBias(samples, range);
    out.constant.reset();
    if (name == "absent_over_time")
        return {.missing = out.extra, .extra = std::max(out.missing, full)};
    if (std::ranges::contains(ramping, name) || std::ranges::contains(growing, name))
        out.lower = std::max(out.lower, full);
    else if (name == "min_over_time")
        out.higher = std::max(out.higher, full);
    else if (name != "last_over_time" && name != "present_over_time")
        return out; // an average or a slope is the same over a shorter time
    out.ramp = std::ranges::contains(ramping, name) ? range : Duration();
    out.missing = std::max(out.missing, full); // the series may have ended before the server started
    return out;
}

/// Returns the operator that holds if `op` does with swapped operands.
Token mirrorComparison(Token op)
{
    static const std::map<Token, Token> mirrored{{Token::Less, Token::Greater}, {Token::Greater, Token::Less},
        {Token::LessEqual, Token::GreaterEqual}, {Token::GreaterEqual, Token::LessEqual}};
    const auto found = mirrored.find(op);
    return found == mirrored.end() ? op : found->second;
}

/// The ages up to which a comparison may wrongly hold, and wrongly fail.
struct ComparisonBias {
    Duration holds, fails;
};

ComparisonBias compareBiases(const HistoryBias& left, Token op, const HistoryBias& right)
{
    if (left.constant && !right.constant)
        return compareBiases(right, mirrorComparison(op), left);
    if (left.ramp > Duration() && left.ramp == right.ramp && left.empty == right.empty)
        return {};
    HistoryBias difference = mergeBiases(left, right.negated());
    if (left.ramp > Duration() && right.constant) { // the value is too close to zero, whatever its sign
        const bool isNegative = *right.constant < 0 || (*right.constant == 0 && left.higher > left.lower);
        difference.lower = isNegative ? Duration() : left.valueBias();
        difference.higher = isNegative ? left.valueBias() : Duration();
    }
    const ComparisonBias above{difference.higher, difference.lower}, below{difference.lower, difference.higher};
    if (op == Token::Greater || op == Token::GreaterEqual)
        return above;
    if (op == Token::Less || op == Token::LessEqual)
        return below;
    if (right.constant) // a gauge that is tested for equality runs from 0 to some highest value
        return (op == Token::EqualEqual) == (*right.constant == 0) ? below : above;
    return {difference.valueBias(), difference.valueBias()};
}

HistoryBias applyOr(const HistoryBias& left, const HistoryBias& right)
{
    HistoryBias out = mergeBiases(left, right);
    if (right.constant) {
        Duration& fallback = *right.constant > 0 ? out.higher : out.lower;
        fallback = std::max(fallback, left.missing);
    }
    return out;
}

HistoryBias applyArithmetic(const HistoryBias& left, Token op, const HistoryBias& right)
{
    const bool isProduct = op == Token::Mul || op == Token::Div;
    if (op == Token::Div && left.ramp > Duration() && left.ramp == right.ramp && left.empty == right.empty)
        return {.missing = left.empty, .extra = std::max(left.extra, right.extra), .empty = left.empty};
    const bool isFalling = op == Token::Sub || op == Token::Div;
    HistoryBias out = mergeBiases(left, isFalling ? right.negated() : right);
    if (isProduct && left.constant.value_or(1) * right.constant.value_or(1) < 0)
        out = out.negated();
    if (isProduct && right.valueBias() == Duration())
        out.ramp = left.ramp;
    else if (op == Token::Mul && left.valueBias() == Duration())
        out.ramp = right.ramp;
    return out;
}

HistoryBias applyBinary(const HistoryBias& left, const promql::Binary& binary, const HistoryBias& right)
{
    if (binary.op == Token::Or)
        return applyOr(left, right);
    HistoryBias out = left;
    out.constant.reset();
    const HistoryBias filter =
        binary.op == Token::Unless ? HistoryBias{.missing = right.extra, .extra = right.missing} : right;
    if (!promql::isComparison(binary.op) && !promql::isSetOperator(binary.op)) {
        out = applyArithmetic(left, binary.op, right);
    } else {
        out.missing = std::max(left.missing, filter.missing);
        out.extra = std::max(left.extra, filter.extra);
    }
    out.empty = std::max(left.empty, filter.empty);
    if (promql::isComparison(binary.op)) {
        const auto [holds, fails] = compareBiases(left, binary.op, right);
        if (binary.returnBool)
            return {.lower = fails, .higher = holds, .missing = out.missing, .extra = out.extra, .empty = out.empty};
        out.extra = std::max(out.extra, holds);
        out.missing = std::max(out.missing, fails);
    }
    for (Duration* age : {&out.lower, &out.higher, &out.extra})
        if (*age <= out.empty)
            *age = {};
    return out;
}

HistoryBias applyAggregation(Token op, HistoryBias bias)
{
    bias.constant.reset();
    if (op == Token::Count || op == Token::CountValues || op == Token::Group)
        bias = {.missing = bias.missing, .extra = bias.extra, .empty = bias.empty};
    if (op == Token::Count || op == Token::CountValues || op == Token::Sum) {
        bias.lower = std::max(bias.lower, bias.missing > bias.empty ? bias.missing : Duration());
        bias.higher = std::max(bias.higher, bias.extra);
    }
    return bias;
}

std::optional<double> evaluateConstant(const promql::Expr& expr)
{
    const promql::Engine engine({.semantics = promql::Semantics::newest()});
    const auto value = engine.instant(tsdb::Head(), expr, 0);
    const auto* scalar = value ? std::get_if<promql::ScalarValue>(&*value) : nullptr;
    return scalar != nullptr ? std::optional(scalar->v) : std::nullopt;
}

/// Derives the bias of expressions, following the recording rules of one server.
class HistoryAnalyzer {
public:
    explicit HistoryAnalyzer(const deploy::DeployedServer& server)
    {
        for (const auto* files : {&server.files, &server.operatorGeneratedFiles})
            for (const deploy::ServerFile& file : *files)
                addRecordingRules(file.document);
        for (const deploy::SourceDocument& resource : server.prometheus->ruleResources)
            addRecordingRules(resource);
    }

    HistoryBias analyzeText(const std::string& expression)
    {
        const promql::ExprPtr expr = promql::parseOfAnyRelease(expression);
        return expr ? analyze(*expr) : HistoryBias();
    }

private:
    void addRecordingRules(const deploy::SourceDocument& document)
    {
        for (const yaml::Node& group : yaml::itemsOf(document.root.get(), "groups"))
            for (const yaml::Node& rule : yaml::itemsOf(&group, "rules"))
                if (const std::string name = yaml::memberText(&rule, "record"); !name.empty())
                    m_expressionsByRecord[name].push_back(yaml::memberText(&rule, "expr"));
    }

    HistoryBias analyzeMetric(const std::string& name)
    {
        const auto rules = m_expressionsByRecord.find(name);
        if (rules == m_expressionsByRecord.end())
            return {};
        const auto [known, isNew] = m_biasByRecord.try_emplace(name); // a rule that reads itself finds no bias
        if (isNew) {
            std::optional<HistoryBias> merged;
            for (const std::string& expression : rules->second) {
                const HistoryBias bias = analyzeText(expression);
                merged = merged ? mergeBiases(*merged, bias) : bias;
            }
            known->second = merged.value_or(HistoryBias());
        }
        return known->second;
    }

    HistoryBias analyzeCall(const promql::Call& call)
    {
        const std::string& name = call.function->name;
        for (const promql::ExprPtr& argument : call.arguments) {
            const promql::Expr& bare = promql::unwrapParens(*argument);
            if (const auto* matrix = bare.as<promql::MatrixSelector>())
                return applyRangeFunction(name, analyze(*matrix->selector), boundedDuration(matrix->range));
            if (const auto* query = bare.as<promql::Subquery>())
                return applyRangeFunction(
                    name, applyOffset(analyze(*query->expr), query->time), boundedDuration(query->range));
            if (bare.type != promql::ValueType::Vector && name != "vector")
                continue;
            HistoryBias bias = analyze(bare);
            if (name == "absent")
                return {.missing = bias.extra, .extra = bias.missing};
            if (name.starts_with("histogram_") && name != "histogram_count" && name != "histogram_sum")
                return {.missing = bias.empty, .extra = bias.extra, .empty = bias.empty}; // a ratio of buckets
            if (name == "abs") // as of a deviation from the usual value
                bias.higher = bias.ramp > Duration() ? Duration() : bias.valueBias();
            if (name != "vector")
                bias.constant.reset();
            return bias;
        }
        return {};
    }

    HistoryBias analyzeNode(const promql::Expr& expr)
    {
        if (const auto* number = expr.as<promql::NumberLiteral>())
            return {.constant = number->value};
        if (const auto* selector = expr.as<promql::VectorSelector>())
            return applyOffset(analyzeMetric(selector->name), selector->time);
        if (const auto* call = expr.as<promql::Call>())
            return analyzeCall(*call);
        if (const auto* aggregate = expr.as<promql::Aggregate>())
            return applyAggregation(aggregate->op, analyze(*aggregate->expr));
        if (const auto* unary = expr.as<promql::Unary>()) {
            const HistoryBias operand = analyze(*unary->expr);
            if (operand.constant)
                return {.constant = evaluateConstant(expr)};
            return unary->op == Token::Sub ? operand.negated() : operand;
        }
        if (const auto* binary = expr.as<promql::Binary>()) {
            const HistoryBias left = analyze(*binary->left), right = analyze(*binary->right);
            if (left.constant && right.constant)
                return {.constant = evaluateConstant(expr)};
            return applyBinary(left, *binary, right);
        }
        return {};
    }

    HistoryBias analyze(const promql::Expr& expr)
    {
        constexpr int depthMax = 120;
        if (m_depth >= depthMax)
            return {};
        ++m_depth;
        const HistoryBias out = analyzeNode(promql::unwrapParens(expr));
        --m_depth;
        return out;
    }

    std::map<std::string, std::vector<std::string>> m_expressionsByRecord;
    std::map<std::string, HistoryBias> m_biasByRecord;
    int m_depth = 0;
};

} // namespace

std::map<std::string, Duration> findRulesThatNeedHistory(const deploy::DeployedServer& prometheus)
{
    if (!prometheus.prometheus)
        return {};
    HistoryAnalyzer analyzer(prometheus);
    std::map<std::string, Duration> rangeByAlert;
    for (const deploy::AlertRule& alert : prometheus.prometheus->alerts) {
        const HistoryBias bias = analyzer.analyzeText(alert.expression.value);
        if (bias.extra - bias.empty > alert.forDuration.value_or(Duration())) {
            Duration& range = rangeByAlert[alert.name.value];
            range = std::max(range, bias.extra);
        }
    }
    return rangeByAlert;
}

} // namespace halab::pairing
