#include "share/link_lab.h"

#include "base/words.h"
#include "cluster/design/lab_text.h"
#include "drill/cues.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "lab/recording/go_on.h"
#include "lab/recording/recorder.h"

#include <utility>

namespace halab::links {

namespace link_lab_detail {

/// Marks a lab that came from a link. As part of the lab's path, it survives every copy of the session options.
constexpr char linkFolder[] = "/halab-link";

lab::journal::Journal journalFor(const std::string& id, const std::string& timing, std::uint64_t seed)
{
    return {.lab = id, .runtime = "simulated", .timing = timing, .seed = seed};
}

lab::journal::Input inputOf(const lab::drill::Cue& cue)
{
    constexpr std::chrono::seconds timeout{5};
    if (cue.silence.empty())
        return lab::journal::Perform{.command = cue.command, .by = lab::Actor::Lab};
    http::Request request;
    request.method = "POST";
    request.path = lab::drill::silencesPath;
    request.headers.add("Content-Type", "application/json");
    request.body = cue.silence;
    return lab::journal::Ask{.node = cue.command.node, .request = std::move(request), .timeout = timeout};
}

} // namespace link_lab_detail

Result<lab::RecordedLab> labIn(const std::string& folder, const std::string& timing)
{
    const auto machine = makeMachineHost();
    auto exercise = lab::loadExercise(machine->host().disk(), folder, timing);
    HALAB_TRY(exercise);
    lab::translate(machine->host().disk(), Words::language(), *exercise);
    return lab::recordedLabOf(*exercise);
}

Result<lab::RecordedLab> labOf(const Link& link, const std::string& labsFolder)
{
    const auto& id = link.journal.lab;
    if (!link.files.empty())
        return lab::RecordedLab{
            .id = id, .title = {}, .runtime = {}, .timing = link.journal.timing, .files = link.files};
    if (labsFolder.empty() || !makeMachineHost()->host().disk().exists(labsFolder + "/" + id + "/lab.yaml"))
        return fail(ErrorKind::NotFound,
            filled(Words::tr("The link leads to the exercise %1, which this version of HA Lab does not have."), {id}));
    return labIn(labsFolder + "/" + id, link.journal.timing);
}

Result<std::string> layOut(const lab::RecordedLab& lab, const std::string& folder)
{
    const auto machine = makeMachineHost();
    return lab::layOutLab(machine->host().disk(), folder + link_lab_detail::linkFolder, lab);
}

bool isFromLink(const lab::SessionOptions& options)
{
    return options.labFolder.find(link_lab_detail::linkFolder + std::string("/labs/")) != std::string::npos;
}

Link stepDraft(const lab::RecordedLab& lab, std::uint64_t seed, const std::string& step)
{
    return {.kind = Kind::Step,
        .files = lab.files,
        .journal = link_lab_detail::journalFor(lab.id, lab.timing, seed),
        .step = step};
}

Link clusterDraft(const std::string& id, const Files& files, std::uint64_t seed)
{
    constexpr std::chrono::seconds started{1}; // By then the nodes have loaded their files, so the digest covers that.
    return {.kind = Kind::Cluster,
        .files = files,
        .journal = link_lab_detail::journalFor(id, {}, seed),
        .until = lab::journal::Place::endOf(started)};
}

Link momentDraft(const lab::RecordedLab& lab, lab::journal::Journal journal, const lab::journal::Place& until)
{
    journal.lab = lab.id;
    std::erase_if(journal.entries,
        [&](const lab::journal::Entry& entry) { return entry.place.at > until.at || entry.place.step > until.step; });
    return {.kind = Kind::Moment, .files = lab.files, .journal = std::move(journal), .until = until};
}

Link findingDraft(const lab::drill::Scenario& scenario, const lab::drill::Finding& finding)
{
    const auto& run = finding.run;
    Link out{.kind = Kind::Finding,
        .files = lab::labFiles(
            {.title = finding.headline, .timings = {}, .site = scenario.cluster.site}, scenario.cluster.nodes),
        .journal = link_lab_detail::journalFor("finding", {}, scenario.seed),
        .until = lab::journal::Place::endOf(run.end),
        .finding = {.story = finding.story, .storyBegins = finding.storyBegins}};
    out.journal.headless = true;
    out.finding.headline = run.failures.empty()
        ? filled(Words::tr("Without any failure: %1"), {finding.headline})
        : filled(Words::tr("When %1: %2", "prometheus-1 is killed"), {textOf(run.failures), finding.headline});
    for (const auto& cue : cuesOf(scenario, run))
        if (cue.at < run.end)
            out.journal.entries.push_back(
                {.place = lab::journal::Place::endOf(cue.at), .input = link_lab_detail::inputOf(cue)});
    return out;
}

} // namespace halab::links
