#pragma once

// Helpers for the tests that run every lab with its own solutions.

#include "exercise/snapshot.h"
#include "support.h"

#include <memory>

namespace halab::test::lab {

/// Opens a simulated session in which automatically solved steps earn points. Logs a warning and returns nullptr on
/// failure.
inline std::unique_ptr<halab::lab::Session> openSimulated(const QString& lab, const QString& timing)
{
    auto session = halab::lab::Session::open({.labFolder = lab.toStdString(),
        .runtime = "simulated",
        .timing = timing.toStdString(),
        .headless = true,
        .solveCounts = true});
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
