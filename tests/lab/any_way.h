#pragma once

// Shared test code: after random wrong commands, every step of an exercise can be retried or solved by the lab.
// HALAB_SEEDS sets the number of seeds, and HALAB_SEED the first one.

#include "lab/runner/runner.h"
#include "student.h"

namespace halab::test::lab::any_way {

/// Adds a data row for each selected lab and each seed.
inline void labs(const std::function<bool(const std::string& id)>& isPlayed)
{
    QTest::addColumn<QString>("lab");
    QTest::addColumn<int>("seed");
    const int first = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
    const int seeds = std::max(1, qEnvironmentVariableIntValue("HALAB_SEEDS"));
    const auto machine = halab::makeMachineHost();
    for (const auto& lab : halab::lab::listExercises(machine->host().disk(), sourceFolder() + "/labs")) {
        const auto name = lab.folder.substr(lab.folder.rfind('/') + 1);
        for (int seed = first; seed < first + seeds && isPlayed(name); ++seed)
            QTest::newRow(qPrintable(QString("%1, seed %2").arg(QString::fromStdString(name)).arg(seed)))
                << QString::fromStdString(lab.folder) << seed;
    }
}

/// Verifies that “Try this step again”, followed by the right commands, earns all points of the step.
inline void tryAgain(Run& run, const std::string& story)
{
    const int step = run.step();
    const auto why = run.tryAgain();
    QVERIFY2(why.empty() && run.step() == step, (why + story).c_str());
    QVERIFY2(run.doItRight(), (story + "\n" + describe(*run).toStdString()).c_str());
    const auto view = run.view(step);
    QVERIFY2(view.earned == view.points, (story + "\n" + describe(*run).toStdString()).c_str());
}

/// Plays an exercise to its end with a random mistake in each step. If the step passes without a retry, the mistake
/// carries over into later steps.
inline void play(Run& run, int seed)
{
    Mischief mischief{std::uint64_t(seed)};
    std::string story;
    while (run.step() >= 0 && !QTest::currentTestFailed()) {
        const int step = run.step();
        story += "\n" + run.spec().id + ": ";
        story += mischief.act(run); // this may complete the step
        const auto way = mischief.below(3);
        if (run.step() != step || (way == 0 && run.doItRight()))
            continue;
        story += way == 2 ? "; solve" : "; again";
        if (way != 2) {
            tryAgain(run, story);
            continue;
        }
        const auto why = run.solve();
        QVERIFY2(why.empty() && run.step() != step, (why + story + "\n" + describe(*run).toStdString()).c_str());
    }
    QVERIFY2(run.pass([&] { return run->runner().isFinished(); }, std::chrono::minutes{30}),
        (story + describe(*run).toStdString()).c_str());
}

/// Plays the lab and seed of the current data row from addLabRows().
inline void playRow(const std::string& runtime)
{
    QFETCH(QString, lab);
    QFETCH(int, seed);
    Run run({.labFolder = lab.toStdString(),
        .runtime = runtime,
        .timing = "classroom",
        .speed = 10,
        .headless = true,
        .solveCounts = true});
    play(run, seed);
}

} // namespace halab::test::lab::any_way
