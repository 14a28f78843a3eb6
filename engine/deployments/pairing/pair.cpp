#include "pairing/pair.h"

#include "base/text.h"
#include "convert/selection.h"
#include "deploy/secrets.h"
#include "export/target.h"
#include "host/address.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "pairing/input_checks.h"
#include "pairing/kubernetes/kubernetes_review.h"
#include "pairing/proof.h"
#include "pairing/review.h"
#include "pairing/rollout/rollout.h"
#include "pairing/rollout/saved_steps.h"
#include "pairing/steps.h"
#include "pairing/undo/undo.h"
#include "redact/messages.h"

#include <algorithm>

namespace halab::pairing {

namespace {

Status checkMachines(const PairDraft& draft, const PairOptions& asked)
{
    const auto& known = draft.options().machines;
    if (!asked.machines.empty() && asked.machines != known)
        return refuseInput({},
            I18n::tr("This pair runs on %1 and %2. To move it, take it back with --undo, and make it again."),
            {known.front(), known.back()});
    const bool hasReplicas = draft.members().size() > 2;
    if (!asked.machines.empty() && hasReplicas && draft.isOnOneMachine())
        return refuseInput({},
            I18n::tr("This pair runs on one machine. To move its second servers, take it back with --undo "
                     "--apply and run the printed commands. Then make it again with --machine."));
    if (draft.addsMachine() && std::ranges::none_of(draft.members(), &PairMember::isOnSecondMachine) &&
        (hasReplicas || (!draft.isOnOneMachine() && !draft.members().front()->machine.empty())))
        return refuse(
            I18n::tr("HA Lab adds a second machine only to one Prometheus and one Alertmanager on one machine."));
    return {};
}

Status addSiblings(PairPlatform& platform, const std::vector<ServerKind>& kinds)
{
    PairDraft& draft = platform.draft();
    for (const ServerKind kind : kinds) {
        const std::string file = draft.first(kind)->location.file;
        HALAB_TRY(platform.addSibling(kind));
        draft.reread();
        if (draft.members(kind).size() != 2)
            return refuseToChange(file);
    }
    return separateSiblings(platform);
}

/// Runs the steps. Each sees what those before it have changed.
Status runSteps(
    PairPlatform& platform, const std::vector<ServerKind>& singleKinds, const std::vector<lint::CheckFinding>& findings)
{
    PairDraft& draft = platform.draft();
    const bool addsServers = !singleKinds.empty();
    const bool sharesAddresses = addsServers || draft.hasSecondMachine(); // the owner may have added a target since
    const bool connects = addsServers || std::ranges::any_of(findings, isDisconnection);
    const auto dropLabels = [&] {
        const auto current = addsServers ? lint::checkDeployment(draft.input()) : findings;
        return std::ranges::contains(current, lint::replicaLabelInAlerts.id, &lint::CheckFinding::rule)
            ? dropDifferingLabels(draft)
            : Status();
    };
    const std::vector<std::pair<bool, std::function<Status()>>> steps{
        {addsServers, [&] { return addSiblings(platform, singleKinds); }},
        {addsServers, [&] { return separateExternalUrls(platform); }},
        {connects, [&] { return platform.nameServers(); }},
        {connects, [&] { return connectGossip(platform); }},
        {connects, [&] { return fitGroupIntervals(draft); }},
        {connects, [&] { return platform.connectMachines(); }},
        {connects, [&] { return connectAlerts(platform); }},
        {sharesAddresses, [&] { return shareAddresses(platform); }},
        {connects, dropLabels},
        {addsServers, [&] { return limitRemoteWrite(platform); }},
        {addsServers, [&] { return addSelfMonitoring(platform); }},
        {!draft.options().heartbeatUrl.empty(), [&] { return addHeartbeat(platform); }},
        {true, [&] { return platform.protectReplicas(); }},
    };
    if (std::ranges::any_of(findings, isDisconnection))
        repairConnections(draft);
    const std::size_t serverCount = draft.members().size() + singleKinds.size();
    for (const auto& [isNeeded, step] : steps) {
        if (isNeeded)
            HALAB_TRY(step());
        draft.reread();
        if (draft.members().size() != serverCount)
            return refuseToChange(joined(draft.result().files, ", ", &edit::FileTexts::value_type::first));
    }
    return {};
}

std::string describeChanges(PairDraft& draft, const std::vector<ServerKind>& added)
{
    if (added.empty() && draft.result().files.empty() && mayShareNode(draft))
        return I18n::tr("Nothing changes, but the replicas may fail together.");
    if (added.empty())
        return draft.result().files.empty() ? I18n::tr("This is a pair already. Nothing changes.")
                                            : I18n::tr("The patch completes your pair.");
    const std::string out = added.size() == 1
        ? formatText(I18n::tr("The patch adds a second %1."), {lint::kindName(added.front(), 1)})
        : I18n::tr("The patch adds a second Prometheus and a second Alertmanager.");
    if (draft.addsMachine())
        return out + " " + formatText(I18n::tr("The second machine is %1."), {draft.options().machines.back()});
    return std::ranges::contains(added, ServerKind::Prometheus)
        ? out + " " + I18n::tr("That doubles the need for disk and memory.")
        : out;
}

Status buildPair(PairDraft& draft, const PairOptions& asked)
{
    PairResult& result = draft.result();
    HALAB_TRY(checkServers(draft));
    HALAB_TRY(checkMachines(draft, asked));
    const auto findings = checkSelection(draft.input(), result.deployment);
    std::vector<ServerKind> singleKinds;
    for (const ServerKind kind : draft.options().kinds)
        if (draft.members(kind).size() == 1)
            singleKinds.push_back(kind);
    if (singleKinds.empty() && !draft.hasSecondMachine() && draft.options().heartbeatUrl.empty() &&
        std::ranges::none_of(findings, isDisconnection) && std::ranges::none_of(findings, isMissingSafeguard)) {
        reportWhatIsSingle(draft, findings);
        for (const lint::CheckFinding& finding : findings)
            if (finding.severity == lint::Severity::Error)
                reportFinding(draft, finding);
    } else {
        const auto platform = choosePlatform(draft);
        HALAB_TRY(platform);
        HALAB_TRY(runSteps(**platform, singleKinds, findings));
        HALAB_TRY(reviewChanges(**platform, findings));
        HALAB_TRY(proveNewServers(draft));
        HALAB_TRY(addRollout(**platform));
        HALAB_TRY(proveInstalledFiles(draft, result.rollout));
    }
    for (const Error& error : draft.original().errors)
        draft.warn("%1", {error.toString()});
    result.headline = describeChanges(draft, singleKinds);
    return {};
}

} // namespace

Status validateOptions(const PairOptions& options)
{
    const auto& machines = options.machines;
    const auto isUsable = [](const std::string& text) {
        const auto address = IpAddress::parse(text);
        return exports::validateMachineAddress(text) && address && !address->isLoopback() && !address->isUnspecified();
    };
    if (!machines.empty() &&
        (machines.size() != 2 || !std::ranges::all_of(machines, isUsable) ||
            IpAddress::parse(machines.front()) == IpAddress::parse(machines.back())))
        return fail(ErrorKind::InvalidInput,
            I18n::tr(
                "Two machines need two different IP addresses: first that of your machine, then that of the new one."));
    if (!options.heartbeatUrl.empty() && !exports::validateReceiverUrl(options.heartbeatUrl))
        return fail(
            ErrorKind::InvalidInput, I18n::tr("The heartbeat needs a URL that starts with http:// or https://."));
    return {};
}

bool hasSingleServer(const deploy::Deployment& deployment)
{
    return !deployment.isLab && !deployment.isRunning &&
        std::min(deployment.serversOfKind(ServerKind::Prometheus).size(),
            deployment.serversOfKind(ServerKind::Alertmanager).size()) == 1;
}

bool isRepairedByPair(const lint::CheckFinding& finding)
{
    return finding.rule == lint::singleReplica.id || isDisconnection(finding) || isMissingSafeguard(finding);
}

PairResult planPair(const deploy::DeploymentInput& input, const PairOptions& options,
    const std::function<PairResult(PairResult)>& trial)
{
    if (const auto valid = validateOptions(options); !valid)
        return {.problem = valid.error().message};
    const auto selected = convert::selectDeployment(input);
    if (!selected)
        return {.problem = explainMissingDeployment(input, selected.error())};
    PairDraft draft(input, selected->deployment, options);
    PairResult& result = draft.result();
    result.deployment = selected->deployment;
    if (!selected->otherNames.empty())
        draft.warn(I18n::tr("This is about %1. --deployment chooses another one."), {selected->name});
    const auto inputWarnings = result.warnings;
    if (const auto built = buildPair(draft, options); !built)
        return {.problem = redact::redactMessage(built.error().toString(), deploy::findSecrets(selected->deployment)),
            .manualLines = result.manualLines.empty()
                ? listManualLines(input, selected->deployment, options, built.error())
                : result.manualLines,
            .warnings = result.manualLines.empty() ? inputWarnings : result.warnings};
    if (trial)
        result = trial(std::move(result));
    if (!result.problem.empty())
        return std::move(result);
    if (const auto saved = saveSteps(draft); !saved)
        return {.problem = saved.error().message};
    addUndoRecord(draft, selected->name);
    return std::move(result);
}

} // namespace halab::pairing
