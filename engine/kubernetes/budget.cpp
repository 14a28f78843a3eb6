#include "kubernetes/budget.h"

#include <algorithm>
#include <charconv>

namespace halab::k8s {

namespace {

std::optional<Budget::Amount> readAmount(const Field& field)
{
    if (!field.isGiven())
        return std::nullopt;
    if (field.isNumber())
        return Budget::Amount{.number = field.number(0, 0, maxCount)};
    const auto text = field.text();
    int percent = -1;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), percent);
    if (std::string_view(read.ptr) != "%" || percent < 0 || percent > 100)
        field.invalid("must be a number of pods, or a percentage from 0% to 100%");
    return Budget::Amount{.number = percent, .isPercent = true};
}

/// Returns how many of the `expected` pods must stay healthy. Percentages are rounded up. Returns std::nullopt for a
/// budget without an amount, which allows no disruption.
std::optional<int> desiredHealthy(const Budget& budget, int expected)
{
    const auto toPods = [&](const Budget::Amount& amount) {
        return amount.isPercent ? (amount.number * expected + 99) / 100 : amount.number;
    };
    if (budget.maxUnavailable)
        return std::max(0, expected - toPods(*budget.maxUnavailable));
    return budget.minAvailable ? std::optional(toPods(*budget.minAvailable)) : std::nullopt;
}

} // namespace

Budget readBudget(const Field& spec, const std::string& name, const std::string& nameSpace)
{
    spec.knows({"selector", "minAvailable", "maxUnavailable"}, {"unhealthyPodEvictionPolicy"});
    if (spec["minAvailable"].isGiven() && spec["maxUnavailable"].isGiven())
        spec.invalid("minAvailable and maxUnavailable cannot be both set");
    return {.name = name,
        .nameSpace = nameSpace,
        .selector = readSelector(spec["selector"]),
        .minAvailable = readAmount(spec["minAvailable"]),
        .maxUnavailable = readAmount(spec["maxUnavailable"]),
        .alwaysEvictsUnhealthy =
            spec["unhealthyPodEvictionPolicy"].choice({"IfHealthyBudget", "AlwaysAllow"}) == "AlwaysAllow"};
}

EvictionDecision decideEviction(const Pod& pod, const std::vector<Pod>& pods, const std::vector<Budget>& budgets)
{
    EvictionDecision decision;
    for (const Budget& budget : budgets)
        if (budget.covers(pod))
            decision.budgets.push_back(&budget);
    if (decision.budgets.size() != 1) {
        decision.isAllowed = decision.budgets.empty();
        return decision;
    }
    const Budget& budget = *decision.budgets.front();
    const auto expected = std::ranges::count_if(pods, [&](const Pod& one) { return budget.covers(one); });
    const int healthy = static_cast<int>(
        std::ranges::count_if(pods, [&](const Pod& one) { return one.isReady && budget.covers(one); }));
    const auto desired = desiredHealthy(budget, static_cast<int>(expected));
    // An unready pod does not count as healthy, so it may be evicted while the budget is exactly met.
    const bool mayEvictUnready = budget.alwaysEvictsUnhealthy || (healthy == desired && healthy > 0);
    decision.isAllowed = (desired && healthy > *desired) || (!pod.isReady && mayEvictUnready);
    decision.desiredHealthy = desired;
    decision.currentHealthy = healthy;
    return decision;
}

} // namespace halab::k8s
