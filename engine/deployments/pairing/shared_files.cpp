// Judges the other deployments that use a changed file, such as a second overlay of one base, or a second Compose file
// that mounts the same prometheus.yml.

#include "base/text.h"
#include "convert/selection.h"
#include "lint/finding.h"
#include "pairing/heartbeat_url.h"
#include "pairing/review.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::pairing {

namespace {

/// Each deployment is checked twice, so the findings of further ones are not compared. Their addresses still are.
constexpr std::size_t checkedDeploymentsMax = 16;

using ServerList = std::vector<const deploy::DeployedServer*>;

/// Returns the servers that something starts, by the file that the user starts or applies.
std::map<std::string, ServerList> groupByEntryFile(
    const deploy::DeploymentInput& input, const std::set<std::string>& ownSites)
{
    std::map<std::string, ServerList> out;
    for (const deploy::DeployedServer& server : input.deployment.servers)
        if (server.kind != ServerKind::Other && server.site != deploy::standaloneSite &&
            !ownSites.contains(server.site))
            out[deploy::entryFileOf(input, server)].push_back(&server);
    return out;
}

/// Returns a changed file that one of `servers` is defined in or reads, or an empty string.
std::string findSharedFile(const ServerList& servers, const edit::FileTexts& changed)
{
    for (const deploy::DeployedServer* server : servers) {
        for (const deploy::ServerFile& file : server->files)
            if (changed.contains(file.document.location.file))
                return file.document.location.file;
        if (changed.contains(server->location.file))
            return server->location.file;
    }
    return {};
}

/// Returns the peers, Alertmanagers and targets of `servers`, each with a server that connects to it.
std::map<std::string, std::pair<const deploy::DeployedServer*, SourceLocation>> listOutgoingAddresses(
    const ServerList& servers)
{
    std::map<std::string, std::pair<const deploy::DeployedServer*, SourceLocation>> out;
    for (const deploy::DeployedServer* server : servers) {
        const auto add = [&](const deploy::SourceValue& address) {
            out.try_emplace(address.value, server, address.location);
        };
        for (const deploy::SourceValue* peer : server->flagsNamed("cluster.peer"))
            add(*peer);
        if (!server->prometheus || server->isOperatorManaged)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server->prometheus->alertmanagers)
            std::ranges::for_each(entry.targets.staticTargets, add);
        for (const deploy::ScrapeJob& job : server->prometheus->jobs)
            std::ranges::for_each(job.targets.staticTargets, add);
    }
    return out;
}

std::size_t countAlertRules(const ServerList& servers)
{
    std::size_t out = 0;
    for (const deploy::DeployedServer* server : servers)
        out = std::max(out, server->prometheus ? server->prometheus->alerts.size() : 0);
    return out;
}

std::vector<lint::CheckFinding> listErrorsOf(deploy::DeploymentInput input, const std::string& entryFile)
{
    input.options.deploymentName = entryFile;
    auto selected = convert::selectDeployment(input);
    if (!selected)
        return {};
    auto out = checkSelection(std::move(input), std::move(selected->deployment));
    std::erase_if(out, [](const lint::CheckFinding& finding) { return finding.severity != lint::Severity::Error; });
    return out;
}

/// Refuses with `harm`, which says in a sentence what would happen to the deployment `other`.
std::unexpected<Error> refuseSharedFile(
    PairDraft& draft, const std::string& other, const std::string& file, const std::string& harm)
{
    draft.result().manualLines = {
        formatText(I18n::tr("Give %1 its own copy of %2, and make the pair again."), {other, file})};
    return refuse(I18n::tr("%1 uses %2 too. %3"), {other, file, harm});
}

Status checkAddresses(PairDraft& draft, const std::string& other, const ServerList& before, const ServerList& after)
{
    const auto known = listOutgoingAddresses(before);
    for (const auto& [address, use] : listOutgoingAddresses(after)) {
        if (known.contains(address))
            continue;
        const deploy::DeployedServer* from = use.first;
        const auto reached = draft.resolve({.server = from}, address).servers;
        const auto isOwn = [&](const deploy::DeployedServer* server) { return server->site == from->site; };
        if (reached.empty() || !std::ranges::all_of(reached, isOwn))
            return refuseSharedFile(draft, other, use.second.file,
                formatText(I18n::tr("It would connect to %1, which is none of its servers."), {address}));
    }
    return {};
}

} // namespace

Status checkSharedFiles(PairDraft& draft)
{
    std::set<std::string> ownSites;
    for (const PairMember& member : draft.members())
        ownSites.insert(member->site);
    auto originals = groupByEntryFile(draft.original(), ownSites);
    std::vector<std::string> changed;
    for (const auto& [other, after] : groupByEntryFile(draft.input(), ownSites)) {
        const std::string file = findSharedFile(after, draft.result().files);
        const ServerList& before = originals[other];
        if (file.empty() || before.empty())
            continue;
        HALAB_TRY(checkAddresses(draft, other, before, after));
        const bool getsRules = countAlertRules(after) > countAlertRules(before);
        if (const std::string url =
                draft.result().secretFiles.empty() ? draft.options().heartbeatUrl : heartbeatUrlFileName;
            !url.empty() && std::ranges::any_of(after, [&](const deploy::DeployedServer* server) {
                return std::ranges::any_of(
                    server->files, [&](const deploy::ServerFile& read) { return read.document.text.contains(url); });
            }))
            return refuseSharedFile(draft, other, file,
                I18n::tr("Its heartbeat would go to the same URL, and hide an outage of this pair."));
        if (getsRules && after.size() < draft.members().size())
            return refuseSharedFile(draft, other, file, I18n::tr("It would get the rules of a pair, but stay single."));
        changed.push_back(other);
        if (changed.size() > checkedDeploymentsMax)
            continue;
        const auto oldErrors = listErrorsOf(draft.original(), other);
        for (const lint::CheckFinding& error : listErrorsOf(draft.input(), other))
            if (!std::ranges::contains(oldErrors, error.rule, &lint::CheckFinding::rule))
                return refuseSharedFile(draft, other, file, error.message);
    }
    if (!changed.empty())
        draft.warn(I18n::tr("The patch also changes %1, which shares these files."), {joined(changed)});
    return {};
}

} // namespace halab::pairing
