#pragma once

// Creates share links as the desktop app does, for tests of the engine, the GUI and the web page.

#include "deploy/sources/source.h"
#include "drill/drill.h"
#include "lab/journal/journaled_session.h"
#include "lab/runner/runner.h"
#include "share/link_lab.h"
#include "share/link_maker.h"
#include "support/drilled_pair.h"
#include "verdict/drill_input.h"

#include <QString>

namespace halab::test {

inline std::string sampleLinkLabsDir() { return qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs"; }

/// Encodes `draft` as a share link. Aborts the test program on failure.
inline share::CreatedLink makeLinkOrAbort(share::ShareLink draft)
{
    auto made = runToCompletion(share::LinkMaker(std::move(draft), sampleLinkLabsDir()));
    if (!made)
        qFatal("no link: %s", made.error().toString().c_str());
    return std::move(*made);
}

inline lab::RecordedLab recordedCourseLab(const std::string& name)
{
    return share::loadLabFromFolder(sampleLinkLabsDir() + "/" + name, "classroom").value();
}

/// Plays the solution of every step. Returns false if the exercise does not finish within an hour of lab time.
inline bool solveEveryStep(halab::lab::journal::JournaledSession& run)
{
    const auto& runner = run.runner();
    int lastStartedStep = -1;
    while (!runner.isFinished() && run.solveError().empty() &&
        run.world().now() - run.startedAt() < std::chrono::hours{1}) {
        if (runner.isReady() && runner.currentStep() > lastStartedStep && !run.isSolving()) {
            lastStartedStep = runner.currentStep();
            if (!run.solveStep())
                return false;
        }
        run.run(1, halab::lab::RunUntil::Nothing);
        run.world().runUntil([&] { return runner.isFinished(); }, std::chrono::seconds{1});
    }
    run.run(0, halab::lab::RunUntil::Nothing);
    return runner.isFinished();
}

/// Solves the exercise `name` and returns a draft share link to its final state. The draft includes the trace digest of
/// that state.
inline share::ShareLink solvedExerciseLinkDraft(const std::string& name)
{
    const auto opened = lab::journal::open({.labFolder = sampleLinkLabsDir() + "/" + name,
        .runtime = "simulated",
        .timing = "classroom",
        .headless = true});
    if (!opened || !solveEveryStep(**opened))
        qFatal("%s cannot be solved", name.c_str());
    auto& run = **opened;
    auto draft = share::makeMomentDraft(recordedCourseLab(name), run.journal(), run.position());
    draft.traceDigest = run.world().trace().digest();
    return draft;
}

inline verdict::DrillInput flawedPairDrillInput()
{
    deploy::InputFiles files;
    for (const auto& [path, text] : flawedPairFiles())
        files.texts[path] = text;
    return verdict::makeDrillInput(deploy::readDeployment(files)).value();
}

/// Returns a link draft for the first drill finding in flawedPairFiles().
inline share::ShareLink flawedPairFindingDraft()
{
    drill::Drill drill(flawedPairDrillInput().cluster,
        {.kinds = {drill::DrillFailure::Kind::Kill}, .targetNames = {"alertmanager-1"}, .isBrief = true});
    while (!drill.advance()) { }
    return share::makeFindingDraft(*drill.scenario(), drill.report().findings.at(0));
}

} // namespace halab::test
