#include "settings/alert_condition.h"

#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/functions.h"

#include <algorithm>

namespace halab::deploy {

namespace {

/// Returns the expressions from `root` down to the first vector selector, or an empty vector if there is none.
std::vector<const promql::Expr*> pathToSelector(const promql::Expr& root)
{
    std::vector<const promql::Expr*> path;
    std::vector<std::pair<const promql::Expr*, std::size_t>> pending{{&root, 0}};
    while (!pending.empty()) {
        const auto [expr, depth] = pending.back();
        pending.pop_back();
        path.resize(depth);
        path.push_back(expr);
        if (expr->as<promql::VectorSelector>() != nullptr)
            return path;
        const auto children = promql::childrenOf(*expr);
        for (std::size_t i = children.size(); i > 0; --i)
            pending.emplace_back(children[i - 1]->get(), depth + 1);
    }
    return {};
}

/// Returns true for aggregations that select series and leave their labels unchanged.
bool preservesLabels(promql::Token op)
{
    using promql::Token;
    return op == Token::Topk || op == Token::Bottomk || op == Token::Limitk || op == Token::LimitRatio;
}

/// Returns true if `parent` may change the labels that it gets from `child`, other than by grouping them.
bool rewritesLabels(const promql::Expr* parent, const promql::Expr* child)
{
    using promql::Token;
    if (const auto* call = parent->as<promql::Call>()) {
        const std::string_view name = call->function->name;
        return name.starts_with("label_") || name == "scalar" || name == "info";
    }
    if (const auto* aggregate = parent->as<promql::Aggregate>())
        return aggregate->op == Token::CountValues;
    const auto* binary = parent->as<promql::Binary>();
    if (binary == nullptr || !binary->matching)
        return false;
    const bool joinsOnSomeLabels = binary->matching->on || !binary->matching->labels.empty();
    return binary->op == Token::Or || child != binary->left.get() ||
        (joinsOnSomeLabels && !promql::isSetOperator(binary->op));
}

bool dropsAllLabels(const promql::Expr* expr)
{
    const auto* aggregate = expr->as<promql::Aggregate>();
    return aggregate != nullptr && !preservesLabels(aggregate->op) && !aggregate->without &&
        aggregate->grouping.empty();
}

bool isTargetMatcher(const model::Matcher& matcher) { return matcher.name() == "job" || matcher.name() == "instance"; }

} // namespace

AlertCondition::AlertCondition(const std::string& expression)
    : AlertCondition(promql::parseOfAnyRelease(expression).get())
{
}

std::vector<AlertCondition> AlertCondition::alternativesOf(const promql::Expr* expression)
{
    std::vector<AlertCondition> out;
    for (std::vector pending{expression}; !pending.empty();) {
        const promql::Expr* next = pending.back();
        pending.pop_back();
        const auto* binary = next != nullptr ? promql::unwrapParens(*next).as<promql::Binary>() : nullptr;
        if (binary != nullptr && binary->op == promql::Token::Or)
            pending.insert(pending.end(), {binary->right.get(), binary->left.get()});
        else
            out.push_back(AlertCondition(next));
    }
    return out;
}

AlertCondition::AlertCondition(const promql::VectorSelector& selector)
    : m_selectsSeries(true)
    , m_isExact(true)
{
    for (const model::Matcher& matcher : selector.matchers) {
        if (matcher.name() != model::metricNameLabel)
            m_matchers.push_back(matcher);
        else if (matcher.type() == model::Matcher::Type::Equal)
            m_metric = matcher.value();
    }
}

AlertCondition::AlertCondition(const promql::Expr* parsed)
{
    const auto path = parsed ? pathToSelector(*parsed) : std::vector<const promql::Expr*>();
    if (path.empty())
        return;
    *this = AlertCondition(*path.back()->as<promql::VectorSelector>());
    const auto rewriter = std::ranges::adjacent_find(path, rewritesLabels);
    m_isExact = rewriter == path.end() || std::any_of(path.begin(), rewriter, dropsAllLabels);
    std::vector<std::string> equalityLabels;
    for (const model::Matcher& matcher : m_matchers)
        if (matcher.type() == model::Matcher::Type::Equal)
            equalityLabels.push_back(matcher.name());
    for (const promql::Expr* expr : path) {
        const auto* aggregate = expr->as<promql::Aggregate>();
        const auto* call = expr->as<promql::Call>();
        const bool isAbsent = call != nullptr && call->function->name.starts_with("absent");
        m_testsAbsence = m_testsAbsence || isAbsent;
        if (aggregate != nullptr && !preservesLabels(aggregate->op))
            m_groupings.push_back({.labels = aggregate->grouping, .without = aggregate->without});
        else if (isAbsent)
            m_groupings.push_back({.labels = equalityLabels});
    }
}

bool AlertCondition::selectsTargets() const
{
    return m_metric == "up" || std::ranges::any_of(m_matchers, isTargetMatcher);
}

bool AlertCondition::readsServerMetric() const
{
    return m_metric.starts_with("prometheus_") || m_metric.starts_with("alertmanager_");
}

bool AlertCondition::mayMatchTarget(const model::Labels& target) const
{
    return std::ranges::all_of(m_matchers, [&](const model::Matcher& matcher) {
        return matcher.matches(target) || (m_metric != "up" && !target.has(matcher.name()));
    });
}

model::Labels AlertCondition::seriesOf(const model::Labels& target, const model::Labels& extraLabels) const
{
    model::Labels out = target;
    for (const model::Matcher& matcher : m_matchers)
        if (matcher.type() == model::Matcher::Type::Equal && !out.has(matcher.name()))
            out.set(matcher.name(), matcher.value());
    for (const auto& [name, value] : extraLabels)
        if (!out.has(name))
            out.set(name, value);
    return out;
}

model::Labels AlertCondition::retainedLabels(const model::Labels& series) const
{
    model::Labels out = series;
    for (const Grouping& grouping : m_groupings)
        for (const auto& [name, value] : series)
            if (std::ranges::contains(grouping.labels, std::string(name)) == grouping.without)
                out.remove(name);
    return out;
}

} // namespace halab::deploy
