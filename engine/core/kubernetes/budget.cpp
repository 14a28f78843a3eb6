#include "kubernetes/budget.h"

#include <algorithm>
#include <charconv>

namespace halab::k8s {

namespace {

std::optional<PodDisruptionBudget::Amount> readAmount(const ManifestField& field)
{
    if (!field.isSet())
        return std::nullopt;
    if (field.isNumber())
        return PodDisruptionBudget::Amount{.number = field.number(0, 0, maxCount)};
    const auto text = field.text();
    int percent = -1;
    const auto parsed = std::from_chars(text.data(), text.data() + text.size(), percent);
    if (std::string_view(parsed.ptr) != "%" || percent < 0 || percent > 100)
        field.reportInvalid("must be a number of pods, or a percentage from 0% to 100%");
    return PodDisruptionBudget::Amount{.number = percent, .isPercent = true};
}

/// Returns how many of the `expected` pods must stay healthy. Percentages are rounded up. Returns std::nullopt if the
/// budget sets neither minAvailable nor maxUnavailable; such a budget allows no disruption.
std::optional<int> desiredHealthy(const PodDisruptionBudget& budget, int expected)
{
    const auto toPods = [&](const PodDisruptionBudget::Amount& amount) {
        return amount.isPercent ? (amount.number * expected + 99) / 100 : amount.number;
    };
    if (budget.maxUnavailable)
        return std::max(0, expected - toPods(*budget.maxUnavailable));
    return budget.minAvailable ? std::optional(toPods(*budget.minAvailable)) : std::nullopt;
}

} // namespace

PodDisruptionBudget readBudget(const ManifestField& spec, const std::string& name, const std::string& nameSpace)
{
    spec.checkKeys({"selector", "minAvailable", "maxUnavailable"}, {"unhealthyPodEvictionPolicy"});
    if (spec["minAvailable"].isSet() && spec["maxUnavailable"].isSet())
        spec.reportInvalid("minAvailable and maxUnavailable cannot be both set");
    return {.name = name,
        .nameSpace = nameSpace,
        .selector = readSelector(spec["selector"]),
        .minAvailable = readAmount(spec["minAvailable"]),
        .maxUnavailable = readAmount(spec["maxUnavailable"]),
        .alwaysEvictsUnhealthy =
            spec["unhealthyPodEvictionPolicy"].choice({"IfHealthyBudget", "AlwaysAllow"}) == "AlwaysAllow"};
}

EvictionDecision decideEviction(
    const Pod& pod, const std::vector<Pod>& pods, const std::vector<PodDisruptionBudget>& budgets)
{
    EvictionDecision decision;
    for (const PodDisruptionBudget& budget : budgets)
        if (budget.covers(pod))
            decision.budgets.push_back(&budget);
    if (decision.budgets.size() != 1) {
        decision.isAllowed = decision.budgets.empty();
        return decision;
    }
    const PodDisruptionBudget& budget = *decision.budgets.front();
    const auto expected = std::ranges::count_if(pods, [&](const Pod& other) { return budget.covers(other); });
    const int healthy = static_cast<int>(
        std::ranges::count_if(pods, [&](const Pod& other) { return other.isReady && budget.covers(other); }));
    const auto desired = desiredHealthy(budget, static_cast<int>(expected));
    // An unready pod does not count as healthy, so it may be evicted while the budget is exactly met.
    const bool mayEvictUnready = budget.alwaysEvictsUnhealthy || (healthy == desired && healthy > 0);
    decision.isAllowed = (desired && healthy > *desired) || (!pod.isReady && mayEvictUnready);
    decision.desiredHealthy = desired;
    decision.currentHealthy = healthy;
    return decision;
}

} // namespace halab::k8s
