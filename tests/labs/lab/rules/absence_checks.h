#pragma once

// A check for the absence of notifications must not pass while none could be delivered.

#include "lab/student.h"
#include "support/forked.h"

#include <algorithm>
#include <array>

namespace halab::test::lab {

using namespace std::chrono_literals;
using halab::lab::ExerciseVerdict, halab::lab::Session, halab::lab::Step;

/// Returns whether the check passes when nothing happens during its time window.
inline bool expectsAbsence(const halab::lab::Check& check)
{
    using Kind = halab::lab::Temporal::Kind;
    return check.temporal.kind == Kind::Never || (check.temporal.kind == Kind::Count && check.temporal.max == 0);
}

/// Returns true if a guard check of the current step has failed, so that the step cannot pass. A guard checks a
/// condition that already holds before the student acts.
inline bool hasFailedGuard(const Session& session)
{
    const auto& step = session.exercise().steps.at(std::size_t(session.runner().currentStep()));
    return std::ranges::any_of(step.checks, [&](const halab::lab::Check& check) {
        return check.guard && session.runner().judge(check.id)->verdict() == ExerciseVerdict::Fail;
    });
}

/// A way to block all notifications in any lab: apply `fault` to the nodes of `kind`.
struct NotificationBlocker {
    const char* fault;
    halab::lab::NodeKind kind;
};
constexpr std::array<NotificationBlocker, 3> notificationBlockers{{{"stop", halab::lab::NodeKind::Alertmanager},
    {"pause", halab::lab::NodeKind::Alertmanager}, {"stop", halab::lab::NodeKind::Receiver}}};

/// Applies `blocker.fault` to every node of `blocker.kind`. Receivers other than "webhook" are skipped, because they
/// stand in for apps.
inline void blockNotifications(Session& session, const NotificationBlocker& blocker)
{
    for (const auto& node : session.exercise().nodes) {
        if (node.kind == blocker.kind && (node.kind != halab::lab::NodeKind::Receiver || node.name == "webhook"))
            (void)session.perform(
                {.fault = blocker.fault, .node = node.name, .otherNode = {}}, halab::lab::Actor::Student);
    }
}

/// Runs the step's solution, but blocks all notifications once `check` starts. Verifies that the step cannot pass:
/// either `check` does not pass, or a guard check fails. A guard check tests a condition that holds before the
/// student acts.
inline void verifyCheckStaysOpen(
    Session& run, const std::string& step, const std::string& check, const NotificationBlocker& blocker)
{
    const auto* judge = run.runner().judge(check);
    if (judge->isSettled()) // already decided during the previous step
        return;
    if (!judge->isRunning())
        (void)run.solveStep();
    QVERIFY(run.world().runUntil([&] { return judge->isRunning(); }, 10min));
    blockNotifications(run, blocker);
    run.world().runUntil([&] { return judge->isSettled(); }, 10min);
    const auto command =
        std::string(blocker.fault) + (blocker.kind == halab::lab::NodeKind::Receiver ? " webhook" : " all");
    QVERIFY2(judge->verdict() != ExerciseVerdict::Pass || hasFailedGuard(run),
        (step + ", " + command + ": “" + check + "” has ticked").c_str());
}

inline void verifyAbsenceNeedsRunningNodes(StudentRun& run)
{
    const auto& id = run->exercise().id;
    const Step& step = run.stepSpec();
    for (const auto& check : step.checks) {
        if (!expectsAbsence(check) || !std::ranges::contains(check.predicate->referencedNodes(), "webhook"))
            continue;
        for (const auto& blocker : notificationBlockers) {
            // These teach that nothing arrives without an Alertmanager.
            const bool isLesson =
                (id == "watchdog" || id == "why-two") && blocker.kind == halab::lab::NodeKind::Alertmanager;
            if (!isLesson)
                verifyInFork([&] { verifyCheckStaysOpen(*run, step.id, check.id, blocker); });
        }
    }
}

} // namespace halab::test::lab
