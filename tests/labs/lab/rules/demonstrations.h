#pragma once

// A step about notifications passes only if the receiver got what the solution shows. Each such step is solved again
// after its demonstration was spoilt: by a silence, by ending one, or by cutting off the receiver.

#include "host/vocabulary.h"
#include "lab/student_script.h"
#include "support/forked.h"

#include <algorithm>
#include <set>

namespace halab::test::lab {

using namespace std::chrono_literals;
using halab::lab::Session, halab::lab::Step;

using Spoiler = void (*)(Session& run, const std::string& alertmanager);

struct StepOutcome {
    bool hasPassed = false;
    std::set<std::string> statuses; ///< Of the notifications that arrived until the step ended.
};

inline StepOutcome solveCurrentStep(Session& run, halab::Duration limit, Spoiler spoil = nullptr)
{
    StepOutcome out;
    const int step = run.runner().currentStep();
    const int subscription = run.world().trace().subscribe(
        [&](const halab::Event& event) { out.statuses.insert(event.fieldText("status")); },
        halab::kind::notificationReceived);
    for (const auto& node : run.exercise().nodes)
        if (spoil != nullptr && node.kind == halab::lab::NodeKind::Alertmanager)
            spoil(run, node.name);
    if (run.runner().currentStep() == step)
        (void)run.solveStep();
    run.world().runUntil([&] { return run.runner().currentStep() != step || run.runner().hasFailed(); }, limit);
    run.world().trace().unsubscribe(subscription);
    out.hasPassed = run.runner().currentStep() != step;
    return out;
}

inline bool isDemonstration(const halab::lab::Step& step)
{
    const auto acts = [](const halab::lab::Action& action) {
        return action.kind != halab::lab::Action::Kind::Answer && action.kind != halab::lab::Action::Kind::UiOpen;
    };
    const auto needsDrill = [](const halab::lab::Check& check) { return check.predicate->requiredDrill() != nullptr; };
    const auto words = QString::fromStdString(step.text + step.takeaway);
    return (words.contains(u"webhook") || words.contains(u"notif")) && std::ranges::any_of(step.solve, acts) &&
        step.rounds.empty() && std::ranges::none_of(step.checks, needsDrill);
}

inline void silenceEverything(Session& run, const std::string& node)
{
    run.request(node, makeSilenceRequest(".+"), 5s, [](const auto& /*response*/) {});
}

inline void expireEverything(Session& run, const std::string& node)
{
    (void)performAsStudent(run, "{silence.expire: {at: " + node + ", match: {}}}");
}

inline void cutOffWebhook(Session& run, const std::string& node)
{
    (void)run.perform({.fault = "partition", .node = node, .otherNode = "webhook"}, halab::lab::Actor::Student);
}

inline void verifySpoiltStep(Session& run, Spoiler spoil, const StepOutcome& solved, halab::Duration duration)
{
    const auto id = run.runner().step()->id;
    const auto spoilt = solveCurrentStep(run, duration + 15s, spoil);
    QVERIFY2(!spoilt.hasPassed || spoilt.statuses == solved.statuses, (id + " passes with another outcome").c_str());
}

/// `solved` is a second run of the lab, which shows the outcome of the step. It advances to the end of the step.
inline void verifyDemonstration(StudentRun& run, Session& solved)
{
    const Step& step = run.stepSpec();
    if (!isDemonstration(step) || (step.challenge && !run->exercise().isChallenge())) // a goal has near misses instead
        return;
    QVERIFY(advanceToStep(solved, step.id));
    const auto start = solved.world().now();
    const auto outcome = solveCurrentStep(solved, 10min);
    QVERIFY2(outcome.hasPassed, step.id.c_str());
    const auto duration = solved.world().now() - start;
    verifyInFork([&] { verifySpoiltStep(*run, silenceEverything, outcome, duration); });
    if (step.text.contains("webhook")) // other steps show what an Alertmanager holds back
        verifyInFork([&] { verifySpoiltStep(*run, cutOffWebhook, outcome, duration); });
    if (!run->runner().evidence().events().of(kind::silenceCreated).empty())
        verifyInFork([&] { verifySpoiltStep(*run, expireEverything, outcome, duration); });
}

} // namespace halab::test::lab
