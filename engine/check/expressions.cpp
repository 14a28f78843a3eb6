#include "check/expressions.h"

#include "promql/functions.h"

#include <algorithm>
#include <array>

namespace halab::deploy::lint {

namespace expressions {

using promql::Expr;
using promql::Token;
using promql::VectorSelector;

/// Returns true if `expr` calls a function whose name starts with `namePrefix`.
bool isCallOf(const Expr& expr, std::string_view start)
{
    const auto* call = expr.as<promql::Call>();
    return call != nullptr && call->function->name.starts_with(start);
}

/// Appends the selectors that read only the newest sample. Skips ranges, subqueries, the arguments of absent() and
/// recording rules (names with a colon).
void collect(const Expr& expr, std::vector<const VectorSelector*>& out)
{
    if (const auto* selector = expr.as<VectorSelector>()) {
        if (selector->name.find(':') == std::string::npos)
            out.push_back(selector);
        return;
    }
    if (expr.as<promql::MatrixSelector>() != nullptr || expr.as<promql::Subquery>() != nullptr ||
        isCallOf(expr, "absent"))
        return;
    for (const promql::ExprPtr* child : promql::childrenOf(expr))
        collect(**child, out);
}

void collectAll(const Expr& expr, std::vector<const VectorSelector*>& out)
{
    if (const auto* selector = expr.as<VectorSelector>())
        out.push_back(selector);
    else if (const auto* range = expr.as<promql::MatrixSelector>())
        collectAll(*range->selector, out);
    else if (const auto* subquery = expr.as<promql::Subquery>())
        collectAll(*subquery->expr, out);
    else
        for (const promql::ExprPtr* child : promql::childrenOf(expr))
            collectAll(**child, out);
}

/// Appends the selectors whose missing series `expr` detects, with absent() or a comparison such as count(…) < 2.
void collectMissed(const Expr& expr, std::vector<const VectorSelector*>& out)
{
    const auto* binary = expr.as<promql::Binary>();
    const bool asksForFew = binary != nullptr && promql::isComparison(binary->op) && binary->op != Token::Greater &&
        binary->op != Token::GreaterEqual;
    const auto* aggregate = asksForFew ? promql::unwrapParens(*binary->left).as<promql::Aggregate>() : nullptr;
    if (isCallOf(expr, "absent"))
        return collectAll(expr, out);
    if (aggregate != nullptr && aggregate->op == Token::Count)
        return collectAll(*aggregate->expr, out);
    for (const promql::ExprPtr* child : promql::childrenOf(expr))
        collectMissed(**child, out);
}

/// Returns true if a selector in `expr` matches the job or has no job matcher.
bool isAbout(const Expr& expr, const ScrapeJob& job)
{
    if (const auto* selector = expr.as<VectorSelector>())
        return mayMean(*selector, job);
    return std::ranges::any_of(
        promql::childrenOf(expr), [&](const promql::ExprPtr* child) { return isAbout(**child, job); });
}

/// Returns true if `expr` reads the newest `up` sample of the job, without an offset.
bool asksForUp(const Expr& expr, const ScrapeJob& job)
{
    const auto selectors = newestSamples(expr);
    return std::ranges::any_of(selectors,
        [&](const VectorSelector* one) { return one->name == "up" && one->time.offset == 0 && mayMean(*one, job); });
}

/// The directions in which the value of an expression may move when targets of a job disappear.
struct Change {
    bool falls = false, rises = false;
};

/// Returns how `expr` reacts when targets of the job disappear. count(up …) and sum(up …) fall. An expression that
/// subtracts them or divides by them rises.
Change changeOf(const Expr& expr, const ScrapeJob& job)
{
    const auto* aggregate = expr.as<promql::Aggregate>();
    if (aggregate != nullptr && (aggregate->op == Token::Count || aggregate->op == Token::Sum))
        return {.falls = asksForUp(*aggregate->expr, job)};
    if (const auto* binary = expr.as<promql::Binary>()) {
        const Change left = changeOf(*binary->left, job), right = changeOf(*binary->right, job);
        // In count(up == 0) / count(up), both operands fall, so the quotient does not count as rising.
        const bool isTurned = binary->op == Token::Sub || binary->op == Token::Div;
        return {.falls = left.falls || (isTurned ? right.rises : right.falls),
            .rises = left.rises || (isTurned ? right.falls && !left.falls : right.rises)};
    }
    Change out;
    for (const promql::ExprPtr* child : promql::childrenOf(expr)) {
        const Change its = changeOf(**child, job);
        out = {.falls = out.falls || its.falls, .rises = out.rises || its.rises};
    }
    return out;
}

/// Returns true for "X unless up", which finds instances that another metric or an earlier sample knows but that are no
/// longer targets.
bool leavesOutTargets(const promql::Binary& binary, const ScrapeJob& job)
{
    return binary.op == Token::Unless && asksForUp(*binary.right, job) && !asksForUp(*binary.left, job);
}

/// Returns true if the comparison can start to match when targets disappear, for example count(up) < 2, 2 > count(up)
/// or count(nodes) - count(up) > 0.
bool asksForFewer(const promql::Binary& binary, const ScrapeJob& job)
{
    if (!promql::isComparison(binary.op))
        return false;
    const bool isForMore = binary.op == Token::Greater || binary.op == Token::GreaterEqual;
    const bool isForLess = binary.op == Token::Less || binary.op == Token::LessEqual;
    const Change left = changeOf(*binary.left, job), right = changeOf(*binary.right, job);
    return (!isForMore && (left.falls || right.rises)) || (!isForLess && (left.rises || right.falls));
}

} // namespace expressions

const promql::VectorSelector* asksWhoIsDown(const promql::Expr& expr)
{
    using promql::Token;
    const auto& inner = promql::unwrapParens(expr);
    const auto* binary = inner.as<promql::Binary>();
    if (binary == nullptr)
        return nullptr;
    if (binary->op == Token::And || binary->op == Token::Unless || binary->op == Token::Or) {
        const auto* left = asksWhoIsDown(*binary->left);
        return left != nullptr || binary->op != Token::Or ? left : asksWhoIsDown(*binary->right);
    }
    const auto* selector = promql::unwrapParens(*binary->left).as<promql::VectorSelector>();
    const auto* number = promql::unwrapParens(*binary->right).as<promql::NumberLiteral>();
    if (selector == nullptr || number == nullptr || selector->name != "up")
        return nullptr;
    const bool isDown = ((binary->op == Token::EqualEqual || binary->op == Token::LessEqual) && number->value == 0) ||
        ((binary->op == Token::NotEqual || binary->op == Token::Less) && number->value == 1);
    return isDown ? selector : nullptr;
}

std::vector<const promql::VectorSelector*> newestSamples(const promql::Expr& expr)
{
    std::vector<const promql::VectorSelector*> out;
    expressions::collect(expr, out);
    return out;
}

std::vector<const promql::VectorSelector*> allSelectors(const promql::Expr& expr)
{
    std::vector<const promql::VectorSelector*> out;
    expressions::collectAll(expr, out);
    return out;
}

std::vector<const promql::VectorSelector*> missedSeries(const promql::Expr& expr)
{
    std::vector<const promql::VectorSelector*> out;
    expressions::collectMissed(expr, out);
    return out;
}

bool noticesAbsence(const promql::Expr& expr, const ScrapeJob& job)
{
    if (expressions::isCallOf(expr, "absent") && expressions::isAbout(expr, job))
        return true;
    const auto* binary = expr.as<promql::Binary>();
    if (binary != nullptr && (expressions::asksForFewer(*binary, job) || expressions::leavesOutTargets(*binary, job)))
        return true;
    return std::ranges::any_of(
        promql::childrenOf(expr), [&](const promql::ExprPtr* child) { return noticesAbsence(**child, job); });
}

bool mayMean(const promql::VectorSelector& selector, const ScrapeJob& job)
{
    return std::ranges::all_of(selector.matchers, [&](const model::Matcher& matcher) {
        return matcher.name() != "job" || !job.name.known || matcher.matches(job.name.value);
    });
}

} // namespace halab::deploy::lint
