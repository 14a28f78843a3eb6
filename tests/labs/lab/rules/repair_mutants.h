#pragma once

// Mutation test for repair steps: a student performs the step's solution with one flaw that defeats its goal, and the
// step must not pass. Every step loses its reloads, and the table adds wrong operators, extreme durations and wider
// policies. HALAB_SEED selects the node that is not reloaded and the variant of each flaw.

#include "cluster/nodes/faults.h"
#include "lab/student_script.h"
#include "support/forked.h"

#include <QRegularExpression>

namespace halab::test::lab {

using halab::lab::Action;

/// Replaces `pattern` in the files and flag values that a solution writes.
struct SolutionFlaw {
    const char* step; ///< "LAB/STEP"
    const char* pattern;
    QStringList variants;
};

inline const std::vector<SolutionFlaw> solutionFlaws{
    {"three-ways-to-leave/goal", "^1s$", {"0s", "24h"}},
    {"tell-every-one/goal", "alertmanager-2:9093", {"alertmanager-2:9094", "alertmanager-1:9093"}},
    {"one-label-too-many/goal", "regex: replica", {"regex: replica|instance", "regex: replicas"}},
    {"build-a-pair/goal", "for: 5m", {"for: 30d", "for: 2h"}},
    {"tell-every-one/repair", "alertmanager-2:9093", {"alertmanager-2:9094", "alertmanager-1:9093"}},
    {"tell-every-one/repair", "alerting:", {"alerting:\n  alert_relabel_configs: [{action: drop}]"}},
    {"one-label-too-many/repair", "labeldrop", {"labelkeep", "keep", "drop"}},
    {"one-label-too-many/repair", "regex: replica", {"regex: replica|instance", "regex: replica|job"}},
    {"one-label-too-many/repair", "replica: a", {"replica: b"}},
    {"ill-pager/repair", "^5s$", {"24h", "10m"}},
    {"ill-pager/repair", "^5s$", {"1ms", "2s"}},
    {"ghost/repair", "^13s$", {"1s", "24h"}},
    {"one-store-for-two/label", "replica: b", {"replica: a", "replca: b"}},
    {"watch-the-watchers/write", "== 0", {"< 0", "== 2", "== 0\n    for: 30d"}},
    {"watch-the-watchers/write", "members < 2", {"members > 2", "members < 1"}},
    {"watch-the-watchers/write", "discovered < 2", {"discovered == 1"}},
    {"watch-the-watchers/write", "discovered < 2", {"discovered < 1"}},
    // These rules cover only one member.
    {"watch-the-watchers/write", "members < 2", {R"(members{instance="alertmanager-1:9093"} < 2)"}},
    {"watch-the-watchers/write", "members < 2", {R"(members{instance="alertmanager-2:9093"} < 2)"}},
    {"watch-the-watchers/write", "} == 0", {R"(, instance!="alertmanager-2:9093"} == 0)"}},
    {"watch-the-watchers/write", "discovered < 2", {R"(discovered{instance="prometheus-2:9090"} < 2)"}},
    {"watch-the-watchers/both", "members < 2", {R"(members{instance="alertmanager-1:9093"} < 2)"}},

    {"watch-the-watchers/both", "discovered < 2", {"discovered < 1"}},
    {"watch-the-watchers/both", "== 0", {"< 0", "== 0\n    for: 30d"}},
    {"rolling-upgrade/upgrade-1", "^12s$", {"24h", "12m"}},
    {"rolling-upgrade/upgrade-2", "^12s$", {"24h", "12m"}},
    {"name-each-other/repair", "9094", {"9093", "9095"}},
    {"half-a-reload/repair", "group_wait: \\w+", {"group_wait: 24h"}},
    {"moving-house/servers", "alertmanager-3:9093", {"alertmanager-3:9094"}},
    {"moving-house/names", "9094", {"9093"}},
    {"moving-house/address", "alerting:", {"alerting:\n  alert_relabel_configs: [{action: drop}]"}},
    {"quiet-upgrade/goal", "^16s$", {"24h", "12m"}},
    {"four-mistakes/files", "alertmanager-2:9093", {"alertmanager-2:9094"}},
    {"four-mistakes/flags", "9094", {"9093"}},
    {"build-a-pair/build", "up.job=.ha.. == 0", {"absent(up{job=\"ha\"})", "up{job=\"ha\"} < 0"}},
    {"build-a-pair/build", "for: 5m", {"for: 30d", "for: 2h"}},
    {"fewest-lines/goal", "9094", {"9095"}},
    {"killed-by-a-probe/repair", "/-/ready", {"/-/healthy"}},
    {"killed-by-a-probe/repair", "failureThreshold: 3", {"failureThreshold: 30", "failureThreshold: 9999"}},
    {"drained-together/apart", "kubernetes.io/hostname", {"example.org/rack"}},
    {"drained-together/budget", "minAvailable: 1|maxUnavailable: 1", {"minAvailable: 2", "maxUnavailable: 2"}},
    {"tcp-is-not-enough/repair",
        "ingress:", {"ingress:\n  - ports: [{port: 8080}]", "ingress:\n  - ports: [{port: 9095, endPort: 9999}]"}},
    {"safe-drain/goal", "/-/ready", {"/metrics"}},
    {"merged-replicas/victoria", "replica: a", {"replica: c"}},
};

/// Returns false if `pattern` does not occur in the solution.
inline bool plantFlaw(
    std::vector<Action>& solution, const char* pattern, const QString& variant, const halab::lab::Session& run)
{
    bool isPlanted = false;
    const auto mutate = [&](std::string& text) {
        const auto resolved = text.starts_with("{{") ? resolveReference(run, text) : text;
        text = QString::fromStdString(resolved).replace(QRegularExpression(pattern), variant).toStdString();
        isPlanted = isPlanted || text != resolved;
    };
    for (auto& action : solution) {
        mutate(action.command.text);
        for (auto& [flag, values] : action.command.flags)
            std::ranges::for_each(values, mutate);
    }
    return isPlanted;
}

inline void verifyMutantFails(halab::lab::Session& run, std::vector<Action> solution, const std::string& name)
{
    using namespace std::chrono_literals;
    std::erase_if(solution, [](const Action& action) { return action.kind == Action::Kind::RunUntil; });
    const int step = run.runner().currentStep();
    (void)performAsStudent(run, solution); // a node may reject the flaw
    QVERIFY2(!run.world().runUntil([&] { return run.runner().currentStep() != step; }, 90s), name.c_str());
}

inline void verifyRepairMutants(StudentRun& run, Random& random)
{
    const auto& step = run.stepSpec();
    if (!step.kind.judgesEdits && !step.challenge)
        return;
    const auto id = run->exercise().id + "/" + step.id;
    const auto verify = [&](const std::vector<Action>& solution, const std::string& flaw) {
        verifyInFork([&] { verifyMutantFails(*run, solution, id + ": " + flaw); });
    };
    for (const auto& flaw : solutionFlaws) {
        if (id != flaw.step)
            continue;
        auto solution = step.solve;
        const auto& variant = flaw.variants.at(qsizetype(random.below(flaw.variants.size())));
        QVERIFY2(plantFlaw(solution, flaw.pattern, variant, *run), flaw.pattern);
        verify(solution, variant.toStdString());
    }
    std::vector<std::string> edited;
    for (const auto& action : step.solve) {
        const auto applies = [&](const auto& condition) {
            return resolveReference(*run, condition.first) == condition.second;
        };
        if (halab::lab::changesConfiguration(action.command) && std::ranges::all_of(action.when, applies))
            edited.push_back(action.command.node);
    }
    if (edited.empty())
        return;
    const auto runsTrials = [](const auto& check) { return check.predicate->requiredDrill() != nullptr; };
    QVERIFY2(step.challenge || std::ranges::any_of(step.checks, runsTrials), (id + " has no trials").c_str());
    const auto& node = edited[random.below(edited.size())];
    auto solution = step.solve;
    std::erase_if(solution, [&](const Action& action) {
        return action.command.node == node && !halab::lab::changesConfiguration(action.command);
    });
    verify(solution, node + " does not load its changes");
}

} // namespace halab::test::lab
