#pragma once

// Creates share links as the desktop app does, for tests of the engine, the GUI and the web page.

#include "deploy/sources/source.h"
#include "drill/drill.h"
#include "lab/pilot/lesson_controller.h"
#include "rootcause/drill_input.h"
#include "share/link_lab.h"
#include "share/link_maker.h"
#include "support/drilled_pair.h"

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

/// Solves the exercise `name` and returns a draft share link to its final state. The draft includes the trace digest of
/// that state.
inline share::ShareLink solvedExerciseLinkDraft(const std::string& name)
{
    lab::LessonController::Listener nullListener;
    lab::LessonController controller(nullListener);
    controller.openSolved({.labFolder = sampleLinkLabsDir() + "/" + name,
        .runtime = "simulated",
        .timing = "classroom",
        .headless = true});
    if (!controller.run())
        qFatal("%s cannot be solved", name.c_str());
    auto draft =
        share::makeMomentDraft(recordedCourseLab(name), controller.run()->journal(), controller.run()->position());
    draft.traceDigest = controller.run()->world().trace().digest();
    return draft;
}

inline rootcause::DrillInput flawedPairDrillInput()
{
    deploy::InputFiles files;
    for (const auto& [path, text] : flawedPairFiles())
        files.texts[path] = text;
    return rootcause::makeDrillInput(deploy::readDeployment(files)).value();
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
