#pragma once

// Creates share links as the desktop app does, for tests of the engine, the GUI and the web page.

#include "analysis/causes/subject.h"
#include "deploy/sources/source.h"
#include "drill/drill.h"
#include "lab/pilot/pilot.h"
#include "share/link_lab.h"
#include "share/link_maker.h"
#include "support/drilled_pair.h"

#include <QString>

namespace halab::test {

inline std::string labsOfLinks() { return qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs"; }

/// Encodes `draft` as a share link. Aborts the test program on failure.
inline links::MadeLink madeLink(links::Link draft)
{
    auto made = finished(links::LinkMaker(std::move(draft), labsOfLinks()));
    if (!made)
        qFatal("no link: %s", made.error().toString().c_str());
    return std::move(*made);
}

inline lab::RecordedLab courseLab(const std::string& name)
{
    return links::labIn(labsOfLinks() + "/" + name, "classroom").value();
}

/// Solves the exercise `name` and returns a link draft for its final state, with the trace digest at that point.
inline links::Link solvedDraft(const std::string& name)
{
    lab::Pilot::Listener nobody;
    lab::Pilot pilot(nobody);
    pilot.openSolved(
        {.labFolder = labsOfLinks() + "/" + name, .runtime = "simulated", .timing = "classroom", .headless = true});
    if (!pilot.run())
        qFatal("%s cannot be solved", name.c_str());
    auto draft = links::momentDraft(courseLab(name), pilot.run()->journal(), pilot.run()->place());
    draft.digest = pilot.run()->world().trace().digest();
    return draft;
}

inline deploy::Subject pairSubject()
{
    deploy::Files files;
    for (const auto& [path, text] : drilledPair())
        files.texts[path] = text;
    return deploy::subjectOf(deploy::readDeployment(files)).value();
}

/// Returns a link draft for the first drill finding in flawedPairFiles().
inline links::Link pairFindingDraft()
{
    lab::drill::Drill drill(pairSubject().cluster,
        {.kinds = {lab::drill::Failure::Kind::Kill}, .names = {"alertmanager-1"}, .isBrief = true});
    while (!drill.advance()) { }
    return links::findingDraft(*drill.scenario(), drill.report().findings.at(0));
}

} // namespace halab::test
