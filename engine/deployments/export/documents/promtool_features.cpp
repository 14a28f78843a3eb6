#include "export/documents/promtool_features.h"

#include "base/append_unique.h"
#include "base/release_flag.h"
#include "base/text.h"
#include "export/documents/markdown.h"
#include "promql/engine.h"

#include <array>
#include <functional>

namespace halab::exports {

namespace {

struct PromtoolFeature {
    std::string_view name;
    int since = 0; ///< The first release whose cmd/promtool/main.go has it.
    bool promql::Semantics::*setting = nullptr; ///< nullptr if our parser lacks the feature.
};

constexpr auto promtoolFeatures = std::to_array<PromtoolFeature>({
    {"promql-experimental-functions", 304, &promql::Semantics::hasExperimentalFunctions},
    {"promql-duration-expr", 310, &promql::Semantics::allowsDurationExpressions},
    {"promql-extended-range-selectors", 310},
});

bool isEnabledOnServers(const PromtoolFeature& feature, const ExportPlan& plan)
{
    return joined(plan.prometheus.arguments).contains(feature.name);
}

bool needsFeature(const DeployedRule& rule, const PromtoolFeature& feature)
{
    promql::Semantics without = rule.senders.front()->semantics;
    std::invoke(feature.setting, without) = false;
    return !promql::parseExpr(rule.text.expression, without) &&
        promql::parseExpr(rule.text.expression, rule.senders.front()->semantics);
}

} // namespace

std::string promtoolFeatureFlag(const ExportPlan& plan)
{
    std::string out;
    for (const PromtoolFeature& feature : promtoolFeatures)
        if (isEnabledOnServers(feature, plan) && plan.prometheus.release.number() >= feature.since)
            out += " --enable-feature=" + std::string(feature.name);
    return out;
}

std::vector<std::string> findRulesRefusedByPromtool(const ExportPlan& plan, const AlertingSetup& exported)
{
    std::vector<std::string> out;
    for (const PromtoolFeature& feature : promtoolFeatures) {
        if (feature.setting == nullptr || !isEnabledOnServers(feature, plan) ||
            plan.prometheus.release.number() >= feature.since)
            continue;
        for (const auto& [name, rules] : exported.rules())
            for (const DeployedRule& rule : rules)
                if (needsFeature(rule, feature))
                    appendUnique(out,
                        "The rule " + markdownCode(name) + " needs " + markdownCode(feature.name) +
                            ", which promtool has only since " + releaseText(feature.since) +
                            ". So the scripts of this export refuse it. Rewrite the rule, or choose a later release.");
    }
    return out;
}

} // namespace halab::exports
