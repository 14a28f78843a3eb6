#include "drill/idle_rules.h"

#include "promql/ast.h"
#include "promql/engine.h"
#include "promql/functions.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>
#include <vector>

namespace halab::drill {

namespace {

bool mayHaveResult(const promql::Expr& expr, const std::set<std::string>& metrics)
{
    // The servers create some of these series only during a failure.
    static constexpr auto ownPrefixes =
        std::to_array<std::string_view>({"ALERTS", "prometheus_", "alertmanager_", "net_conntrack_"});
    constexpr int heightMax = 100;
    if (expr.type == promql::ValueType::Scalar || expr.height > heightMax)
        return true;
    if (const auto* selector = expr.as<promql::VectorSelector>())
        return selector->name.empty() || metrics.contains(selector->name) ||
            std::ranges::any_of(
                ownPrefixes, [&](std::string_view prefix) { return selector->name.starts_with(prefix); });
    if (const auto* range = expr.as<promql::MatrixSelector>())
        return mayHaveResult(*range->selector, metrics);
    if (const auto* call = expr.as<promql::Call>(); call != nullptr && call->function->name.starts_with("absent"))
        return true;
    const auto* binary = expr.as<promql::Binary>();
    if (binary != nullptr && (binary->op == promql::Token::Or || binary->op == promql::Token::Unless))
        return mayHaveResult(*binary->left, metrics) ||
            (binary->op == promql::Token::Or && mayHaveResult(*binary->right, metrics));
    return std::ranges::all_of(
        promql::childrenOf(expr), [&](const promql::ExprPtr* child) { return mayHaveResult(**child, metrics); });
}

} // namespace

std::set<std::string> findIdleRules(const ServerInventory::Prometheus& server)
{
    std::set<std::string> idle, metrics = server.metricNames;
    if (metrics.empty())
        return idle;
    std::vector<std::pair<std::string, promql::ExprPtr>> rules;
    for (const auto& group : server.groups)
        for (const auto& rule : group.rules) {
            rules.emplace_back(rule.name(), promql::parseOfAnyRelease(rule.expr));
            idle.insert(rule.name());
        }
    for (std::size_t before = 0; std::exchange(before, idle.size()) != idle.size();)
        for (const auto& [name, expression] : rules)
            if (idle.contains(name) && (!expression || mayHaveResult(*expression, metrics)))
                metrics.insert(idle.extract(name));
    return idle;
}

std::set<std::string> findReadMetrics(const ServerInventory& servers)
{
    std::set<std::string> out{"up"};
    for (const ServerInventory::Prometheus& server : servers.prometheus) {
        if (std::ranges::any_of(
                server.targets, [](const auto& target) { return target.isDown && !target.server.empty(); }))
            return {};
        for (const prometheus::RuleConfig& rule :
            server.groups | std::views::transform(&prometheus::RuleGroupConfig::rules) | std::views::join)
            if (const promql::ExprPtr expression = promql::parseOfAnyRelease(rule.expr))
                for (const promql::VectorSelector* selector : promql::allSelectors(*expression)) {
                    const std::string& name = selector->name;
                    if (name.empty() || name.starts_with("scrape_"))
                        return {};
                    out.insert({name, name.substr(0, name.rfind('_'))}); // the family of a _bucket, _count or _sum
                }
        for (const prometheus::ScrapeConfig& job : server.config.scrapeConfigs)
            if (std::ranges::contains(
                    job.metricRelabelConfigs, model::metricNameLabel, &prometheus::RelabelConfig::targetLabel))
                return {};
    }
    return out;
}

} // namespace halab::drill
