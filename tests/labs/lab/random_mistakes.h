#pragma once

// Shared test code: after random wrong commands, every step of an exercise can be retried or solved by the lab.
// HALAB_SEEDS sets the number of seeds, and HALAB_SEED the first one.

#include "lab/runner/runner.h"
#include "student_script.h"

namespace halab::test::lab::any_way {

/// Adds a data row for each version and each seed.
inline void addLabRows(const QList<LabVersion>& versions = sweptVersions())
{
    QTest::addColumn<LabVersion>("version");
    QTest::addColumn<int>("seed");
    const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
    const int seeds = std::max(1, qEnvironmentVariableIntValue("HALAB_SEEDS"));
    for (const auto& version : versions)
        for (int seed = first; seed < first + seeds; ++seed)
            QTest::addRow("%s, seed %d", version.rowName().constData(), seed) << version << seed;
}

/// Verifies that “Try this step again”, followed by the right commands, earns all points of the step.
inline void verifyRetryEarnsFullPoints(StudentRun& run, const std::string& commandLog)
{
    const int step = run.stepIndex();
    const auto error = run.tryAgain();
    QVERIFY2(error.empty() && run.stepIndex() == step, (error + commandLog).c_str());
    QVERIFY2(run.applySolution(), (commandLog + "\n" + describe(*run).toStdString()).c_str());
    const auto view = run.stepView(step);
    QVERIFY2(view.earned == view.points, (commandLog + "\n" + describe(*run).toStdString()).c_str());
}

/// Plays an exercise to its end with a random mistake in each step. If the step passes without a retry, the mistake
/// carries over into later steps.
inline void playWithMistakes(StudentRun& run, int seed)
{
    MistakeGenerator mistakes{std::uint64_t(seed)};
    std::string commandLog;
    while (run.stepIndex() >= 0 && !QTest::currentTestFailed()) {
        QVERIFY(run.runUntil([&] { return !run->runner().isPreparing(); }, std::chrono::minutes{10}));
        const int step = run.stepIndex();
        commandLog += "\n" + run.stepSpec().id + ": ";
        commandLog += mistakes.makeMistakes(run); // this may complete the step
        const auto recovery = mistakes.randomBelow(3);
        if (run.stepIndex() != step || (recovery == 0 && run.applySolution()))
            continue;
        commandLog += recovery == 2 ? "; solve" : "; again";
        if (recovery != 2) {
            verifyRetryEarnsFullPoints(run, commandLog);
            continue;
        }
        const auto error = run.solve();
        QVERIFY2(error.empty() && run.stepIndex() != step,
            (error + commandLog + "\n" + describe(*run).toStdString()).c_str());
    }
    QVERIFY2(run.runUntil([&] { return run->runner().isFinished(); }, std::chrono::minutes{30}),
        (commandLog + describe(*run).toStdString()).c_str());
}

/// Plays the lab and seed of the current data row from addLabRows().
inline void playCurrentRow(const std::string& runtime)
{
    QFETCH(const LabVersion, version);
    QFETCH(const int, seed);
    auto options = courseLabOptions(version);
    options.runtime = runtime;
    StudentRun run(options);
    playWithMistakes(run, seed);
}

} // namespace halab::test::lab::any_way
