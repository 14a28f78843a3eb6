#include "pairing/rollout/rollout.h"

#include "base/append_unique.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "pairing/history_rules.h"
#include "pairing/rollout/pair_script.h"
#include "pairing/rollout/receiver_tests.h"
#include "pairing/rollout/rollout_checks.h"
#include "pairing/rollout/saved_steps.h"

#include <algorithm>

namespace halab::pairing {

namespace {

/// Makes the names of input files relative to the folder of the patch, in which the owner runs the steps.
void startPathsAt(const std::string& folder, std::vector<RolloutStep>& steps)
{
    const auto adjust = [&](std::string& path) { path = pathFrom(folder, path); };
    for (RolloutStep& step : steps)
        for (RolloutAction& action : step.actions) {
            if (auto* install = std::get_if<action::InstallFile>(&action))
                adjust(install->source);
            if (auto* upgrade = std::get_if<action::UpgradeRelease>(&action))
                std::ranges::for_each(upgrade->valuesFiles, adjust);
            if (auto* commit = std::get_if<action::CommitFiles>(&action)) {
                std::ranges::for_each(commit->files, adjust);
                for (const char* name : {deploy::pairRecordFileName, deploy::pairStepsFileName}) // written later
                    appendUnique(commit->files, name);
            }
            if (auto* apply = std::get_if<action::ApplyManifests>(&action)) {
                std::ranges::for_each(apply->files, adjust);
                if (!apply->kustomization.empty())
                    adjust(apply->kustomization);
            }
        }
}

/// Names the alerts that the empty Prometheus would fire falsely, and silences them before it starts.
void addSilenceStep(const PairPlatform& platform, std::vector<RolloutStep>& steps)
{
    constexpr std::size_t namesMax = 3;
    PairDraft& draft = platform.draft();
    const auto servers = draft.members(ServerKind::Prometheus);
    const auto rules =
        servers.back().isNew ? findRulesThatNeedHistory(*servers.front().server) : std::map<std::string, Duration>();
    if (rules.empty())
        return;
    RolloutStep step{.text = I18n::tr("Silence the alerts that need more history than the new Prometheus has. That "
                                      "also mutes them when they are true, so watch those things yourself meanwhile.")};
    std::vector<std::string> names;
    for (const auto& [alert, range] : rules) {
        if (names.size() < namesMax)
            names.push_back(alert);
        // The rollout itself takes time, too.
        const auto duration = std::chrono::ceil<std::chrono::hours>(range + std::chrono::minutes{30});
        step.actions.emplace_back(makeAmtoolAction(platform,
            {"silence", "add", "--author=pair", "--comment=The second Prometheus has no history yet",
                "--duration=" + std::to_string(duration.count()) + "h", "alertname=\"" + alert + "\""}));
    }
    draft.warn(I18n::tr("The new Prometheus starts empty, and would page falsely: %1. A step silences that."),
        {joined(names) + (rules.size() > namesMax ? ", …" : "")});
    auto place = std::ranges::find_if(steps, &RolloutStep::startsServers);
    if (place == steps.end()) // one step changes all servers, and a replaced Alertmanager may lose its silences
        place = losesDataInRestart(draft.first(ServerKind::Alertmanager)) ? steps.end() : steps.begin();
    steps.insert(place, std::move(step));
}

Status addScript(PairPlatform& platform, const std::vector<PathUse>& uses)
{
    PairDraft& draft = platform.draft();
    auto sync = platform.describeSync();
    HALAB_TRY(sync);
    sync->machines = draft.options().machines;
    // These belong to the system of each machine.
    sync->excludedPaths.insert({"/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"});
    addReceiverTests(draft, *sync);
    HALAB_TRY(checkCopies(*sync, uses));
    for (const PairMember& member : draft.members(ServerKind::Prometheus))
        if (const auto& setup = member->prometheus; setup && member.isNew)
            for (const deploy::ScrapeJob& job : setup->jobs)
                if (std::ranges::contains(job.targets.discoveryKeys, "file_sd_configs", &deploy::SourceValue::value))
                    draft.note(I18n::tr("The job %1 reads its targets from files. If a program writes those, let it "
                                        "write them on both machines."),
                        {job.name.value});
    const std::string file = deploy::resolvePath(sync->folder, deploy::pairScriptFileName);
    HALAB_TRY(checkIsOwnFile(draft.original(), file, deploy::pairScriptHeader));
    draft.write(file, formatPairScript(*sync), describeSavedFile());
    return {};
}

std::vector<RolloutStep> listFinalSteps(const PairPlatform& platform, bool addsServers)
{
    const PairDraft& draft = platform.draft();
    if (!draft.hasSecondMachine())
        return {{.text = I18n::tr("Check that this lists both Alertmanagers as peers. From now on, reload both "
                                  "replicas after each change."),
            .actions = {makeAmtoolAction(platform, {"cluster", "show", "-o", "extended"})}}};
    std::vector<RolloutStep> out{
        {.text = I18n::tr("Copy the files, reload both replicas, and compare them. Do that again after each change."),
            .actions = {action::RunPairScript{deploy::pairScriptFileName, "sync"}}}};
    if (addsServers)
        out.push_back(
            {.text = I18n::tr("Warn the people on call. Then let the second Alertmanager deliver a test alert "
                              "to each receiver."),
                .actions = {action::RunPairScript{deploy::pairScriptFileName, "test"}}});
    return out;
}

} // namespace

action::RunAmtool makeAmtoolAction(const PairPlatform& platform, action::Words arguments)
{
    const PairMember first = platform.draft().first(ServerKind::Alertmanager);
    return {platform.enterServer(first), "http://" + findOwnWebAddress(first), std::move(arguments)};
}

Status addRollout(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    const auto uses = platform.listPathUses();
    if (draft.hasSecondMachine())
        HALAB_TRY(addScript(platform, uses));
    if (draft.result().files.empty())
        return {};
    std::vector<RolloutStep> steps;
    const PairMember first = draft.members().front();
    const bool namesMachines = !first->machine.empty() && first->syntax != deploy::ServerSyntax::Workload;
    if (namesMachines && !draft.hasSecondMachine() && !draft.isOnOneMachine()) {
        // The files do not say how they get to their machines.
        steps = {{.text = I18n::tr("On one machine at a time, install its changed files. Restart its Alertmanager, "
                                   "and then its Prometheus.")}};
    } else {
        steps = platform.describeRollout();
        HALAB_TRY(checkDataFolders(steps, uses));
    }
    addSilenceStep(platform, steps);
    std::ranges::move(
        listFinalSteps(platform, std::ranges::any_of(draft.members(), &PairMember::isNew)), std::back_inserter(steps));
    startPathsAt(draft.options().folder, steps);
    std::ranges::move(steps, std::back_inserter(draft.result().rollout)); // after the steps of the heartbeat
    return {};
}

std::vector<RolloutStep> describeUndoSteps(PairPlatform& platform)
{
    auto steps = platform.describeUndo();
    startPathsAt(platform.draft().options().folder, steps);
    return steps;
}

} // namespace halab::pairing
