#include "pairing/input_checks.h"

#include "deploy/setups.h"
#include "deploy/sources/other_tools.h"
#include "export/configuration/pair_needs.h"
#include "lint/deployment_view.h"
#include "lint/releases.h"
#include "lint/server_facts.h"
#include "pairing/platform.h"

#include <algorithm>

namespace halab::pairing {

namespace {

bool isStarted(const PairMember& member) { return member->site != deploy::standaloneSite; }

std::unexpected<Error> refuseUnreadFile(Error error)
{
    error.kind = ErrorKind::InvalidInput;
    error.message += (error.message.ends_with('.') ? " " : ". ") + I18n::tr("Correct the file, and try again.");
    return std::unexpected(std::move(error));
}

/// Fails if the servers may come from a tool that HA Lab does not read.
Status checkTools(const deploy::DeploymentInput& input)
{
    const auto tools = deploy::findUnsupportedTools(input);
    if (tools.empty())
        return {};
    return refuseInput({.file = tools.front().file},
        I18n::tr("HA Lab does not read %1. Run halab pair on a copy of the files that it writes, such as the machine's "
                 "/etc, and carry the patch over."),
        {tools.front().tool});
}

/// Returns true if the file is one of the server's, or may change it.
bool concernsFile(const PairMember& member, const std::string& file)
{
    const auto isFile = [&](const deploy::ServerFile& own) { return own.document.location.file == file; };
    const auto isAboutFile = [&](const deploy::Gap& gap) { return gap.location.file == file; };
    return member->location.file == file || std::ranges::any_of(member->files, isFile) ||
        std::ranges::any_of(member->gaps, isAboutFile);
}

Status checkBothAreStarted(const PairDraft& draft)
{
    const deploy::DeploymentInput& input = draft.input();
    const auto& members = draft.members();
    const bool isComplete = !draft.members(ServerKind::Prometheus).empty() &&
        !draft.members(ServerKind::Alertmanager).empty() && std::ranges::all_of(members, isStarted);
    for (const Error& error : input.errors)
        if (!isComplete ||
            std::ranges::any_of(members, [&](const PairMember& member) { return concernsFile(member, error.file); }))
            return refuseUnreadFile(error);
    if (isComplete)
        return {};
    HALAB_TRY(checkTools(input));
    const auto unstarted = std::ranges::find_if_not(members, isStarted);
    ServerKind kind = draft.members(ServerKind::Prometheus).empty() ? ServerKind::Prometheus : ServerKind::Alertmanager;
    if (unstarted != members.end())
        kind = (*unstarted)->kind;
    const std::string program = lint::kindName(kind, 1);
    for (const deploy::Gap& gap : input.deployment.gaps)
        if (gap.reason == deploy::Gap::Reason::Skipped && gap.location.line > 0 && gap.key.empty())
            return refuseInput(
                gap.location, I18n::tr("HA Lab finds no %2 that it can double. %1"), {gap.text, program});
    if (unstarted != members.end())
        return refuseInput({.file = (*unstarted)->location.file},
            I18n::tr("No file here starts this %1. Add its Compose file, unit or manifest to the folder."), {program});
    return refuseInput({.file = members.empty() ? std::string() : members.front()->location.file},
        I18n::tr("These files start no %1. Add one and connect it, or name a folder that has both programs."),
        {program});
}

Status checkRelease(const PairMember& member)
{
    const bool isPrometheus = member->kind == ServerKind::Prometheus;
    if (const deploy::SourceValue* flag = member->flag("alertmanager.url"); flag != nullptr && isPrometheus)
        return refuseInput(flag->location,
            I18n::tr("Only Prometheus 1 has -alertmanager.url. Upgrade to release 2 or later, and list Alertmanager "
                     "below alerting in prometheus.yml."));
    const bool isTooOld = isPrometheus
        ? lint::isLegacyRelease(*member.server)
        : exports::hasFeature(*member.server, exports::PairFeature::ClusterFlags) == deploy::Tristate::No;
    if (isTooOld)
        return refuseInput(member->location, I18n::tr("%1 lacks the flags of a pair. Upgrade to %2 or later first."),
            {lint::releaseName(*member.server), isPrometheus ? "2.0" : "0.15"});
    return {};
}

/// Fails if the reader has only assumed that there are several replicas, as for a service on each node of a Swarm.
Status checkReplicaCount(const PairDraft& draft, const PairMember& member)
{
    const auto isOwn = [&](const deploy::WorkloadResource& resource) {
        return resource.name == member->resource && resource.site == member->site && !resource.replicas;
    };
    if (draft.members(member->kind).size() < 2 || std::ranges::none_of(draft.input().deployment.resources, isOwn))
        return {};
    const auto gaps = deploy::gapsOf(draft.input().deployment, *member.server);
    const auto gap = std::ranges::find(gaps, deploy::ServerAspect::Replicas, &deploy::Gap::aspect);
    return refuseInput(gap == gaps.end() ? member->location : gap->location,
        I18n::tr("%1 So the files do not show a pair. Check the running servers: %2"),
        {gap == gaps.end() ? std::string() : gap->text, deploy::liveCheckCommand});
}

Status checkSendsAlerts(const PairMember& member)
{
    if (isManaged(member) || !member->operatorGeneratedFiles.empty())
        return {};
    HALAB_TRY(checkConfigurationWasRead(member));
    if (const auto& setup = member->prometheus;
        setup && std::ranges::none_of(setup->alertmanagers, lint::hasAlertmanagerTargets))
        return refuseInput(setup->location,
            I18n::tr("%1 sends its alerts to no Alertmanager. List yours below alerting, and try again."),
            {member->baseName()});
    return {};
}

} // namespace

Status checkConfigurationWasRead(const PairMember& member)
{
    const deploy::ServerFile* file = deploy::configurationFile(*member.server);
    if (file != nullptr && file->document.root)
        return {};
    if (const auto error =
            file != nullptr && file->document.known ? deploy::findYamlError(file->document) : std::nullopt)
        return refuseInput({error->file, error->line, error->column},
            I18n::tr("%1. If this is a template, run halab pair on what is made of it."), {error->message});
    return refuseInput(member->location,
        I18n::tr("The configuration of %1 is not among these files. Name a folder that has it, too. If it is made from "
                 "a template, make it first, and repeat the patch in the template."),
        {member->baseName()});
}

Status checkServers(const PairDraft& draft)
{
    HALAB_TRY(checkBothAreStarted(draft));
    for (const PairMember& member : draft.members()) {
        HALAB_TRY(checkRelease(member));
        HALAB_TRY(checkReplicaCount(draft, member));
    }
    const lint::DeploymentView view(draft.input());
    const auto prometheus = draft.members(ServerKind::Prometheus);
    for (const PairMember& member : prometheus) {
        HALAB_TRY(checkSendsAlerts(member));
        if (prometheus.size() > 1 && draft.options().kinds.contains(ServerKind::Prometheus) &&
            view.groupOf(*member.server).servers.size() == 1)
            return refuseInput(member->location,
                I18n::tr("%1 has other targets than the other Prometheus servers, so they are no pair. To double "
                         "only Alertmanager, add --only=alertmanager."),
                {member->name});
    }
    return {};
}

std::string explainMissingDeployment(const deploy::DeploymentInput& input, const Error& error)
{
    if (!input.errors.empty() && error == input.errors.front())
        return refuseUnreadFile(error).error().toString();
    const Status tools = input.options.deploymentName.empty() ? checkTools(input) : Status();
    return (tools ? error : tools.error()).toString();
}

} // namespace halab::pairing
