#include "drill/idle_targets.h"

#include "promql/engine.h"
#include "promql/functions.h"
#include "settings/alert_condition.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace halab::drill {

namespace {

/// Fewer idle targets than this cost little time, so they stay, and recordings show the files as they are.
constexpr std::size_t idleTargetsMin = 10;

/// Returns true if the result of `expr` for one target may depend on the series of another.
bool combinesTargets(const promql::Expr& expr)
{
    const auto* call = expr.as<promql::Call>();
    const auto* binary = expr.as<promql::Binary>();
    return expr.as<promql::Aggregate>() != nullptr ||
        (call != nullptr && (call->function->name.starts_with("absent") || call->function->name == "scalar")) ||
        (binary != nullptr && binary->matching && (binary->matching->on || !binary->matching->labels.empty()));
}

/// Adds the selectors whose series `rule` combines across targets. With `addsAll`, adds the others too.
void addCombinedSelectors(const prometheus::RuleConfig& rule, bool addsAll, std::vector<deploy::AlertCondition>& out)
{
    const promql::ExprPtr parsed = promql::parseOfAnyRelease(rule.expr);
    std::vector<std::pair<const promql::Expr*, bool>> pending;
    if (parsed)
        pending.emplace_back(parsed.get(), addsAll);
    while (!pending.empty()) {
        const auto [expr, isCombined] = pending.back();
        pending.pop_back();
        if (const auto* selector = expr->as<promql::VectorSelector>(); selector != nullptr && isCombined)
            out.emplace_back(*selector);
        for (const promql::ExprPtr* child : promql::childrenOf(*expr))
            pending.emplace_back(child->get(), isCombined || combinesTargets(*expr));
    }
}

} // namespace

bool dropIdleTargets(Scenario& scenario, const ServerInventory::Prometheus& server,
    const std::set<std::string>& idleRules, const std::vector<TestRule>& testRules)
{
    std::vector<deploy::AlertCondition> combined;
    for (const prometheus::RuleGroupConfig& group : server.groups)
        for (const prometheus::RuleConfig& rule : group.rules)
            if (!idleRules.contains(rule.name())) // Recording rules and heartbeats need each of their series.
                addCombinedSelectors(
                    rule, rule.alert.empty() || std::ranges::contains(scenario.heartbeats, rule.alert), combined);
    // Only the servers have their own metrics.
    std::erase_if(combined, [](const deploy::AlertCondition& selector) { return selector.readsServerMetric(); });
    std::set<std::string> needed;
    for (const TestRule& rule : testRules)
        if (rule.source->target != nullptr)
            needed.emplace(rule.source->target->labels.get("instance"));
    for (const ServerInventory::Target& target : server.targets) {
        const auto selectsIt = [&](const auto& selector) { return selector.mayMatchTarget(target.labels); };
        if (target.isDown || !target.server.empty() || !target.machine.empty() ||
            std::ranges::any_of(combined, selectsIt))
            needed.emplace(target.labels.get("instance"));
    }
    InstancesByJob idle;
    std::size_t count = 0;
    for (const ServerInventory::Target& target : server.targets)
        if (std::string instance(target.labels.get("instance")); !needed.contains(instance)) {
            idle[target.job].insert(std::move(instance));
            ++count;
        }
    if (count >= idleTargetsMin)
        dropTargets(scenario.cluster, server, idle);
    return count >= idleTargetsMin;
}

} // namespace halab::drill
