#pragma once

// What the tests share that play every lab by its own solutions.

#include "exercise/snapshot.h"
#include "support.h"

#include <memory>

namespace halab::test::lab {

/// A row for each lab, in the timing that most people have. In each timing if asked, or with HALAB_LABS=all.
inline void labsAndTimings(bool eachTiming = false)
{
    QTest::addColumn<QString>("lab");
    QTest::addColumn<QString>("timing");
    const auto machine = makeMachineHost();
    const auto labs = halab::lab::listExercises(machine->host().disk(), sourceFolder() + "/labs");
    QVERIFY(labs.size() >= 4);
    for (const auto& lab : labs) {
        QVERIFY2(lab.error.empty(), lab.error.c_str());
        for (const auto& timing : lab.timings)
            if (eachTiming || timing == "classroom" || qEnvironmentVariable("HALAB_LABS") == u"all")
                QTest::addRow("%s, %s", lab.folder.substr(lab.folder.rfind('/') + 1).c_str(), timing.c_str())
                    << QString::fromStdString(lab.folder) << QString::fromStdString(timing);
    }
}

/// Solved steps keep their points in it. Null, with a warning, if it cannot be opened.
inline std::unique_ptr<halab::lab::Session> openSimulated(
    const QString& lab, const QString& timing, std::uint64_t seed = 0)
{
    auto session = halab::lab::Session::open({.labFolder = lab.toStdString(),
        .runtime = "simulated",
        .timing = timing.toStdString(),
        .seed = seed,
        .headless = true,
        .solveCounts = true});
    if (!session)
        qWarning("%s", session.error().toString().c_str());
    return session ? std::move(*session) : nullptr;
}

/// It ends within `limit` of lab time, with all checks passed, all points and no warning.
inline void expectSolvedItPasses(halab::lab::Session& session, Duration limit)
{
    QVERIFY2(playSolved(session, limit), describe(session).constData());
    QVERIFY2(session.runner().allPassed(), describe(session).constData());
    QCOMPARE(session.runner().verdict(), halab::lab::Verdict::Pass);
    const auto guide = session.snapshot().guide;
    QCOMPARE(guide.score, guide.scoreMax);
    QVERIFY2(guide.warnings.empty(), guide.warnings.empty() ? "" : guide.warnings.front().c_str());
}

} // namespace halab::test::lab
