#include "share/link_lab.h"

#include "base/i18n.h"
#include "cluster/design/lab_text.h"
#include "drill/scheduled_actions.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/recording/recorder.h"
#include "lab/recording/resume_recording.h"
#include "lab/silence_request.h"

#include <utility>

namespace halab::share {

namespace {

/// The path component that marks a lab as opened from a share link. The marker is part of the lab's path so that it
/// survives every copy of the session options.
constexpr char linkFolderMarker[] = "/halab-link";

lab::journal::Journal makeEmptyJournal(const std::string& id, const std::string& timing, std::uint64_t seed)
{
    return {.lab = id, .runtime = "simulated", .timing = timing, .seed = seed};
}

lab::journal::JournalInput toJournalInput(const drill::ScheduledAction& action)
{
    constexpr std::chrono::seconds timeout{5};
    if (action.silenceJson.empty())
        return lab::journal::CommandInput{.command = action.command, .by = lab::Actor::Lab};
    return lab::journal::HttpRequestInput{.node = action.command.node,
        .request = lab::makeJsonPost(drill::silencesPath, action.silenceJson),
        .timeout = timeout};
}

} // namespace

Result<lab::RecordedLab> loadLabFromFolder(const std::string& folder, const std::string& timing)
{
    const auto machine = makeMachineHost();
    auto exercise = lab::loadExercise(machine->host().disk(), folder, timing);
    HALAB_TRY(exercise);
    lab::translate(machine->host().disk(), I18n::language(), *exercise);
    return lab::recordedLabOf(*exercise);
}

Result<lab::RecordedLab> loadLinkLab(const ShareLink& link, const std::string& labsFolder)
{
    const auto& id = link.journal.lab;
    if (!link.files.empty())
        return lab::RecordedLab{
            .id = id, .title = {}, .runtime = {}, .timing = link.journal.timing, .files = link.files};
    if (labsFolder.empty() || !makeMachineHost()->host().disk().exists(labsFolder + "/" + id + "/lab.yaml"))
        return fail(ErrorKind::NotFound,
            formatText(
                I18n::tr("The link leads to the exercise %1, which this version of HA Lab does not have."), {id}));
    return loadLabFromFolder(labsFolder + "/" + id, link.journal.timing);
}

Result<std::string> writeLinkLab(const lab::RecordedLab& lab, const std::string& folder)
{
    const auto machine = makeMachineHost();
    return lab::extractRecordedLab(machine->host().disk(), folder + linkFolderMarker, lab);
}

bool isFromLink(const lab::SessionOptions& options)
{
    return options.labFolder.contains(linkFolderMarker + std::string("/labs/"));
}

ShareLink makeStepDraft(const lab::RecordedLab& lab, std::uint64_t seed, const std::string& stepId)
{
    auto journal = makeEmptyJournal(lab.id, lab.timing, seed);
    journal.part = lab.part == lab::LabPart::Long ? "" : labPartName(lab.part);
    return {.kind = ShareLinkKind::Step, .files = lab.files, .journal = std::move(journal), .stepId = stepId};
}

ShareLink makeClusterDraft(const std::string& labId, const LinkFiles& files, std::uint64_t seed)
{
    // The replay runs this long, so that the trace digest covers the nodes loading their files.
    constexpr std::chrono::seconds startupTime{1};
    auto journal = makeEmptyJournal(labId, {}, seed);
    journal.editsDesign = true;
    return {.kind = ShareLinkKind::Cluster,
        .files = files,
        .journal = std::move(journal),
        .until = lab::journal::JournalPosition::endOf(startupTime)};
}

ShareLink makeMomentDraft(
    const lab::RecordedLab& lab, lab::journal::Journal journal, const lab::journal::JournalPosition& until)
{
    journal.lab = lab.id;
    std::erase_if(journal.entries, [&](const lab::journal::JournalEntry& entry) {
        return entry.position.at > until.at || entry.position.step > until.step;
    });
    return {.kind = ShareLinkKind::Moment, .files = lab.files, .journal = std::move(journal), .until = until};
}

ShareLink makeFindingDraft(const drill::Scenario& scenario, const drill::DrillFinding& finding)
{
    const auto& run = finding.run;
    ShareLink out{.kind = ShareLinkKind::Finding,
        .files = lab::generateLabFiles(
            {.title = finding.headline, .timingsYaml = {}, .site = scenario.cluster.site}, scenario.cluster.nodes),
        .journal = makeEmptyJournal("finding", {}, scenario.seed),
        .until = lab::journal::JournalPosition::endOf(run.end),
        .finding = {.story = finding.story, .storyStart = finding.storyStart}};
    out.journal.headless = true;
    out.finding.headline = run.failures.empty() ? formatText(I18n::tr("Without any failure: %1"), {finding.headline})
                                                : formatText(I18n::tr("When %1: %2", "prometheus-1 is killed"),
                                                      {describeFailures(run.failures), finding.headline});
    for (const auto& action : scheduleActions(scenario, run))
        if (action.at < run.end)
            out.journal.entries.push_back(
                {.position = lab::journal::JournalPosition::endOf(action.at), .input = toJournalInput(action)});
    return out;
}

} // namespace halab::share
