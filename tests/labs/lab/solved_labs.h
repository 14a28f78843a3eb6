#pragma once

// Helpers for the tests that run every lab with its own solutions.

#include "exercise/snapshot.h"
#include "support.h"
#include "support/sweep.h"

#include <memory>

namespace halab::test::lab {

enum class Timings { Classroom, Others, All };

/// Adds a test data row for each lab and each of the selected timing presets. HALAB_LABS=all selects every preset.
inline void addLabAndTimingRows(
    Timings timings = Timings::Classroom, bool (*isSelected)(const QString& folder) = nullptr)
{
    QTest::addColumn<QString>("lab");
    QTest::addColumn<QString>("timing");
    const auto machine = makeMachineHost();
    const auto labs = halab::lab::listExercises(machine->host().disk(), sourceFolder() + "/labs");
    QVERIFY(labs.size() >= 4);
    for (const auto& lab : labs) {
        QVERIFY2(lab.error.empty(), lab.error.c_str());
        if (isSelected != nullptr && !isSelected(QString::fromStdString(lab.folder)))
            continue;
        for (const auto& timing : lab.timings)
            if (timings == Timings::All || (timing == "classroom") == (timings == Timings::Classroom) ||
                qEnvironmentVariable("HALAB_LABS") == u"all")
                QTest::addRow("%s, %s", lab.folder.substr(lab.folder.rfind('/') + 1).c_str(), timing.c_str())
                    << QString::fromStdString(lab.folder) << QString::fromStdString(timing);
    }
}

/// Adds the same rows for a sweep.
inline void addSweptLabAndTimingRows(Timings timings = Timings::Classroom) { addLabAndTimingRows(timings, isSwept); }

/// Opens a simulated session in which automatically solved steps earn points. Logs a warning and returns nullptr on
/// failure.
inline std::unique_ptr<halab::lab::Session> openSimulated(
    const QString& lab, const QString& timing, std::uint64_t seed = 0, bool records = false)
{
    auto session = halab::lab::Session::open({.labFolder = lab.toStdString(),
        .runtime = "simulated",
        .timing = timing.toStdString(),
        .seed = seed,
        .headless = true,
        .solveCounts = true,
        .records = records});
    if (!session)
        qWarning("%s", session.error().toString().c_str());
    return session ? std::move(*session) : nullptr;
}

/// Solves the lab, and verifies that it finishes within `limit` of lab time with all checks passed, full points and no
/// warning.
inline void verifySolutionPasses(halab::lab::Session& session, Duration limit)
{
    QVERIFY2(playSolved(session, limit), describe(session).constData());
    QVERIFY2(session.runner().allPassed(), describe(session).constData());
    QCOMPARE(session.runner().verdict(), halab::lab::ExerciseVerdict::Pass);
    const auto guide = session.snapshot().guide;
    QCOMPARE(guide.score, guide.scoreMax);
    QVERIFY2(guide.warnings.empty(), guide.warnings.empty() ? "" : guide.warnings.front().c_str());
}

/// Verifies that the predictions of “Solve it” have come true.
inline void verifyPredictionsAreRight(const halab::lab::GuideView& guide)
{
    for (const auto& step : guide.steps)
        for (const auto& check : step.checks)
            for (const auto& question : check.questions)
                if (!question.isTime && !question.actualAnswer.empty())
                    QCOMPARE(question.answer, question.actualAnswer);
}

} // namespace halab::test::lab
