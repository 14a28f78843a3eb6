#include "lint/expressions.h"

#include "promql/functions.h"

#include <algorithm>
#include <array>

namespace halab::lint {

namespace {

using promql::Expr;
using promql::Token;
using promql::VectorSelector;

/// Returns true if `expr` itself is a call of a PromQL function whose name starts with `namePrefix`. Subexpressions are
/// not searched.
bool isCallOf(const Expr& expr, std::string_view namePrefix)
{
    const auto* call = expr.as<promql::Call>();
    return call != nullptr && call->function->name.starts_with(namePrefix);
}

/// Appends the instant vector selectors in `expr` to `out`. These selectors read only the newest sample. Skips range
/// selectors, subqueries and the arguments of absent(). Also skips metrics from recording rules, which are recognized
/// by a colon in the name.
void collectInstantSelectors(const Expr& expr, std::vector<const VectorSelector*>& out)
{
    if (const auto* selector = expr.as<VectorSelector>()) {
        if (!selector->name.contains(':'))
            out.push_back(selector);
        return;
    }
    if (expr.as<promql::MatrixSelector>() != nullptr || expr.as<promql::Subquery>() != nullptr ||
        isCallOf(expr, "absent"))
        return;
    for (const promql::ExprPtr* child : promql::childrenOf(expr))
        collectInstantSelectors(**child, out);
}

/// Finds the places where `expr` tests for missing series, with absent() or a comparison such as count(…) < 2. Appends
/// the selectors inside these tests to `out`.
void collectAbsenceSelectors(const Expr& expr, std::vector<const VectorSelector*>& out)
{
    const auto* binary = expr.as<promql::Binary>();
    const bool matchesLowValues = binary != nullptr && promql::isComparison(binary->op) &&
        binary->op != Token::Greater && binary->op != Token::GreaterEqual;
    const auto* aggregate = matchesLowValues ? promql::unwrapParens(*binary->left).as<promql::Aggregate>() : nullptr;
    const bool isCount = aggregate != nullptr && aggregate->op == Token::Count;
    if (isCount || isCallOf(expr, "absent")) {
        std::ranges::copy(allSelectors(isCount ? *aggregate->expr : expr), std::back_inserter(out));
        return;
    }
    for (const promql::ExprPtr* child : promql::childrenOf(expr))
        collectAbsenceSelectors(**child, out);
}

/// Returns true if a selector in `expr` matches the job or has no job matcher.
bool maySelectJob(const Expr& expr, const deploy::ScrapeJob& job)
{
    if (const auto* selector = expr.as<VectorSelector>())
        return mayMatchJob(*selector, job);
    return std::ranges::any_of(
        promql::childrenOf(expr), [&](const promql::ExprPtr* child) { return maySelectJob(**child, job); });
}

/// Returns true if `expr` reads the newest `up` sample of the job, without an offset.
bool selectsCurrentUp(const Expr& expr, const deploy::ScrapeJob& job)
{
    const auto selectors = instantSelectors(expr);
    return std::ranges::any_of(selectors, [&](const VectorSelector* selector) {
        return selector->name == "up" && selector->time.offset == 0 && mayMatchJob(*selector, job);
    });
}

/// The directions in which the value of an expression may move when targets of a job disappear.
struct TargetLossEffect {
    bool falls = false, rises = false;
};

/// Returns whether the value of `expr` falls or rises when scrape targets of `job` disappear. The values of count(up …)
/// and sum(up …) fall. An expression rises if it subtracts such a value or divides by it.
TargetLossEffect effectOfTargetLoss(const Expr& expr, const deploy::ScrapeJob& job)
{
    const auto* aggregate = expr.as<promql::Aggregate>();
    if (aggregate != nullptr && (aggregate->op == Token::Count || aggregate->op == Token::Sum))
        return {.falls = selectsCurrentUp(*aggregate->expr, job)};
    if (const auto* binary = expr.as<promql::Binary>()) {
        const TargetLossEffect left = effectOfTargetLoss(*binary->left, job),
                               right = effectOfTargetLoss(*binary->right, job);
        // In count(up == 0) / count(up), both operands fall, so the quotient does not count as rising.
        const bool invertsRightOperand = binary->op == Token::Sub || binary->op == Token::Div;
        return {.falls = left.falls || (invertsRightOperand ? right.rises : right.falls),
            .rises = left.rises || (invertsRightOperand ? right.falls && !left.falls : right.rises)};
    }
    TargetLossEffect out;
    for (const promql::ExprPtr* child : promql::childrenOf(expr)) {
        const TargetLossEffect childEffect = effectOfTargetLoss(**child, job);
        out = {.falls = out.falls || childEffect.falls, .rises = out.rises || childEffect.rises};
    }
    return out;
}

/// Returns true if `binary` has the form "X unless up" for this job. Such an expression finds instances that are no
/// longer targets. X supplies the expected instances, from another metric or an earlier sample.
bool isUnlessUp(const promql::Binary& binary, const deploy::ScrapeJob& job)
{
    // "unless count(up) < 2" does the opposite: it is quiet once a target is gone.
    const auto* right = binary.right->as<promql::Binary>();
    const bool appearsWithLoss =
        right != nullptr && right->op == Token::Less && effectOfTargetLoss(*right->left, job).falls;
    return binary.op == Token::Unless && selectsCurrentUp(*binary.right, job) && !selectsCurrentUp(*binary.left, job) &&
        !appearsWithLoss;
}

/// Returns true if the comparison can start to match when targets disappear, for example count(up) < 2, 2 > count(up)
/// or count(nodes) - count(up) > 0.
bool comparisonDetectsTargetLoss(const promql::Binary& binary, const deploy::ScrapeJob& job)
{
    if (!promql::isComparison(binary.op))
        return false;
    const bool isGreater = binary.op == Token::Greater || binary.op == Token::GreaterEqual;
    const bool isLess = binary.op == Token::Less || binary.op == Token::LessEqual;
    const TargetLossEffect left = effectOfTargetLoss(*binary.left, job), right = effectOfTargetLoss(*binary.right, job);
    return (!isGreater && (left.falls || right.rises)) || (!isLess && (left.rises || right.falls));
}

} // namespace

const promql::VectorSelector* findTargetDownSelector(const promql::Expr& expr)
{
    using promql::Token;
    const auto& inner = promql::unwrapParens(expr);
    const auto* binary = inner.as<promql::Binary>();
    if (binary == nullptr)
        return nullptr;
    if (binary->op == Token::And || binary->op == Token::Unless || binary->op == Token::Or) {
        const auto* left = findTargetDownSelector(*binary->left);
        return left != nullptr || binary->op != Token::Or ? left : findTargetDownSelector(*binary->right);
    }
    const auto* selector = promql::unwrapParens(*binary->left).as<promql::VectorSelector>();
    const auto* number = promql::unwrapParens(*binary->right).as<promql::NumberLiteral>();
    if (selector == nullptr || number == nullptr || selector->name != "up")
        return nullptr;
    const bool isDown = ((binary->op == Token::EqualEqual || binary->op == Token::LessEqual) && number->value == 0) ||
        ((binary->op == Token::NotEqual || binary->op == Token::Less) && number->value == 1);
    return isDown ? selector : nullptr;
}

std::vector<const promql::VectorSelector*> instantSelectors(const promql::Expr& expr)
{
    std::vector<const promql::VectorSelector*> out;
    collectInstantSelectors(expr, out);
    return out;
}

std::vector<const promql::VectorSelector*> findAbsenceSelectors(const promql::Expr& expr)
{
    std::vector<const promql::VectorSelector*> out;
    collectAbsenceSelectors(expr, out);
    return out;
}

bool detectsMissingJob(const promql::Expr& expr, const deploy::ScrapeJob& job)
{
    if (isCallOf(expr, "absent") && maySelectJob(expr, job))
        return true;
    const auto* binary = expr.as<promql::Binary>();
    if (binary != nullptr && (comparisonDetectsTargetLoss(*binary, job) || isUnlessUp(*binary, job)))
        return true;
    if (binary != nullptr && binary->op == Token::Unless) // a result on the right side only suppresses the alert
        return detectsMissingJob(*binary->left, job);
    return std::ranges::any_of(
        promql::childrenOf(expr), [&](const promql::ExprPtr* child) { return detectsMissingJob(**child, job); });
}

bool mayDetectMissingJob(const promql::Expr& expr)
{
    const auto* binary = expr.as<promql::Binary>();
    const auto selectors =
        expr.as<promql::Aggregate>() != nullptr ? instantSelectors(expr) : std::vector<const VectorSelector*>();
    return isCallOf(expr, "absent") || (binary != nullptr && binary->op == Token::Unless) ||
        std::ranges::contains(selectors, "up", &VectorSelector::name) ||
        std::ranges::any_of(
            promql::childrenOf(expr), [](const promql::ExprPtr* child) { return mayDetectMissingJob(**child); });
}

bool mayMatchJob(const promql::VectorSelector& selector, const deploy::ScrapeJob& job)
{
    return std::ranges::all_of(selector.matchers, [&](const model::Matcher& matcher) {
        return matcher.name() != "job" || !job.name.known || matcher.matches(job.name.value);
    });
}

} // namespace halab::lint
