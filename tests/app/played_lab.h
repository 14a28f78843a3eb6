#pragma once

// Test helper that solves an exercise in the simulated world, without a window.

#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "host/world.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "lab/words/timeline_block.h"

#include <QTest>

#include <functional>
#include <vector>

namespace halab::test {

/// Solves the built-in lab `name`. Calls `onSnapshot` after each simulated second and at each new step, with the events
/// since the previous call. Calls `onFinished` while the solved lab is still running. Stops early if the test fails.
/// If `onKeyEvent` is set, it is called right after each new step, event of the story and gossiped log entry.
/// If `beforeSecond` is set, it is called once per second, and the solution waits while it returns true.
inline void playLab(const QString& name,
    const std::function<void(const lab::Snapshot&, const std::vector<Event>&)>& onSnapshot,
    const std::function<void(lab::Session&)>& onFinished = {},
    const std::function<void(lab::Session&)>& onKeyEvent = {},
    const std::function<bool(lab::Session&)>& beforeSecond = {}, lab::LabPart part = lab::LabPart::Long)
{
    const auto labs = qEnvironmentVariable("HALAB_SOURCE_DIR", QStringLiteral(".")) + QStringLiteral("/labs/");
    std::vector<Event> events;
    bool hasKeyEvent = false;
    const auto opened = lab::Session::open({.labFolder = (labs + name).toStdString(),
        .runtime = "simulated",
        .timing = "classroom",
        .headless = true,
        .solveCounts = true,
        .listener =
            [&](const Event& event) {
                events.push_back(event);
                hasKeyEvent = hasKeyEvent ||
                    (onKeyEvent &&
                        (lab::timelineKindOf(event) || event.kind == kind::nflogMerged ||
                            event.kind == kind::stepPassed));
            },
        .part = part});
    QVERIFY2(opened.has_value(), opened ? "" : opened.error().toString().c_str());
    auto& session = **opened;
    const auto& runner = session.runner();
    constexpr std::chrono::hours playTimeMax{1};
    int solved = -1;
    bool isHeld = false;
    Time nextSecond = zeroTime;
    const auto isNewStep = [&] {
        return runner.isReady() && runner.currentStep() > solved && !session.isSolving() && !isHeld &&
            !runner.isPreparing();
    };
    while (session.world().now() - session.startedAt() < playTimeMax && !runner.isFinished()) {
        if (beforeSecond && runner.isReady() && !runner.isPreparing() &&
            (session.world().now() >= nextSecond || isNewStep())) {
            nextSecond = session.world().now() + std::chrono::seconds{1};
            isHeld = beforeSecond(session);
        }
        if (isNewStep()) {
            solved = runner.currentStep();
            (void)session.solveStep();
        }
        session.world().runUntil([&] { return hasKeyEvent || isNewStep(); }, std::chrono::seconds{1});
        if (std::exchange(hasKeyEvent, false))
            onKeyEvent(session);
        const auto snapshot = session.snapshot();
        onSnapshot(snapshot, events);
        events.clear();
        if (QTest::currentTestFailed())
            return;
    }
    QVERIFY2(runner.isFinished(), session.solveError().c_str());
    if (onFinished)
        onFinished(session);
}

} // namespace halab::test
