#include "convert/selection.h"

#include "base/i18n.h"
#include "base/shell_quote.h"
#include "convert/candidates.h"
#include "convert/translation/assumed_files.h"
#include "deploy/paths.h"
#include "deploy/sources/folders.h"
#include "deploy/sources/other_tools.h"
#include "export/project.h"
#include "lint/linter.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <set>
#include <utility>

namespace halab::convert {

namespace {

struct RankedDeployment {
    DeploymentCandidate servers;
    std::string name;
    std::array<bool, 8> completeness; ///< The most important criterion comes first.
    std::array<std::ptrdiff_t, 4> preference; ///< Decides between equally complete deployments.
};

RankedDeployment rankDeployment(
    const deploy::DeploymentInput& input, const lint::DeploymentView& view, const DeploymentCandidate& servers)
{
    const std::string& file = deploy::entryFileOf(input, *servers.front());
    const auto mayAlert = [](const deploy::DeployedServer* server) {
        return server->prometheus &&
            std::ranges::any_of(server->prometheus->alertmanagers, lint::hasAlertmanagerTargets);
    };
    const auto isStarted = [](const deploy::DeployedServer* server) { return server->site != deploy::standaloneSite; };
    const auto isConfigured = [](const deploy::DeployedServer* server) {
        return server->prometheus || server->alertmanager;
    };
    const auto hasRulesOrReceivers = [](const deploy::DeployedServer* server) {
        return (server->prometheus && !server->prometheus->alerts.empty()) ||
            (server->alertmanager && deploy::hasIntegrations(*server->alertmanager));
    };
    const auto isOnKubernetes = [&](const deploy::DeployedServer* server) {
        const auto variant = input.variants.find(server->site);
        return variant != input.variants.end() && variant->second.family == "kubernetes";
    };
    const bool isOnOnePlatform =
        std::ranges::all_of(servers, isOnKubernetes) || std::ranges::none_of(servers, isOnKubernetes);
    DeploymentCandidate unstarted = servers; // A broken file that nothing starts is a draft or an annotated copy.
    std::erase_if(unstarted, isStarted);
    return {.servers = servers,
        .name = file,
        .completeness = {hasServerOfKind(servers, deploy::ServerKind::Prometheus) &&
                hasServerOfKind(servers, deploy::ServerKind::Alertmanager),
            !deploy::isSamplePath(input.files, file), !hasRejectedFile(view, unstarted),
            std::ranges::any_of(servers, mayAlert), std::ranges::all_of(servers, isStarted),
            !hasRejectedFile(view, servers), isOnOnePlatform, std::ranges::all_of(servers, isConfigured)},
        .preference = {std::ssize(servers), std::ranges::count_if(servers, hasRulesOrReceivers),
            file.find("prod", deploy::rootFolderOf(input.files).size()) != std::string::npos ? 1 : 0,
            -std::ssize(file)}};
}

/// Returns the deployments with unique names, best first.
std::vector<RankedDeployment> rankDeployments(const deploy::DeploymentInput& input)
{
    const lint::DeploymentView view(input);
    std::vector<RankedDeployment> out;
    std::map<std::string, int> countByFile;
    for (const DeploymentCandidate& servers : findDeploymentCandidates(input, view)) {
        std::string& name = out.emplace_back(rankDeployment(input, view, servers)).name;
        if (const int count = ++countByFile[name]; count > 1)
            name += ":" + std::to_string(count);
    }
    std::ranges::stable_sort(out, std::ranges::greater(),
        [](const RankedDeployment& ranked) { return std::pair(ranked.completeness, ranked.preference); });
    return out;
}

/// Returns the deployment of `input` without the other Prometheus servers and Alertmanagers, and without their sites.
deploy::Deployment withOnlyServers(const deploy::DeploymentInput& input, const DeploymentCandidate& kept)
{
    std::set<std::string> droppedSites, droppedFiles;
    deploy::Deployment out = input.deployment;
    out.servers.clear();
    for (const deploy::DeployedServer& server : input.deployment.servers) {
        if (server.kind == deploy::ServerKind::Other || std::ranges::contains(kept, &server)) {
            out.servers.push_back(server);
        } else {
            droppedSites.insert(server.site);
            droppedFiles.insert(deploy::entryFileOf(input, server));
        }
    }
    for (const deploy::DeployedServer* server : kept) {
        droppedSites.erase(server->site);
        droppedFiles.erase(deploy::entryFileOf(input, *server));
    }
    const auto isDropped = [&](const auto& item) { return droppedSites.contains(item.site); };
    std::erase_if(out.servers, isDropped);
    std::erase_if(out.resources, isDropped);
    std::erase_if(out.frontends, isDropped);
    std::erase_if(out.knownDomains, isDropped);
    for (deploy::ServiceFrontend& frontend : out.frontends)
        std::erase_if(frontend.servers, [&](const std::string& name) { return out.server(name) == nullptr; });
    std::erase_if(out.gaps, [&](const deploy::Gap& gap) { return droppedFiles.contains(gap.location.file); });
    std::erase_if(out.ignoredSettings,
        [&](const deploy::IgnoredSetting& setting) { return droppedFiles.contains(setting.key.location.file); });
    return out;
}

/// Removes qualifiers such as " on compose.yaml" that only told a server from those of other deployments.
void restoreServerNames(deploy::Deployment& deployment)
{
    for (deploy::DeployedServer& server : deployment.servers) {
        const std::string name = server.baseName();
        if (name == server.name || std::ranges::count(deployment.servers, name, &deploy::DeployedServer::baseName) > 1)
            continue;
        for (deploy::ServiceFrontend& frontend : deployment.frontends)
            std::ranges::replace(frontend.servers, server.name, name);
        for (deploy::IgnoredSetting& setting : deployment.ignoredSettings)
            if (setting.subject == server.name)
                setting.subject = name;
        server.name = name;
    }
}

} // namespace

Result<SelectedDeployment> selectDeployment(const deploy::DeploymentInput& input)
{
    const auto ranked = rankDeployments(input);
    if (ranked.empty() && !input.errors.empty())
        return std::unexpected(input.errors.front());
    if (ranked.empty())
        return fail(ErrorKind::NotFound, deploy::explainNoServers(input));
    const std::string& wanted = input.options.deploymentName;
    const auto chosen = wanted.empty()
        ? ranked.begin()
        : std::ranges::find(ranked, deploy::normalizePath(wanted), &RankedDeployment::name);
    if (chosen == ranked.end())
        return fail(ErrorKind::NotFound,
            formatText(I18n::tr("There is no deployment %1. These were found: %2."),
                {wanted, joined(ranked, ", ", &RankedDeployment::name)}));
    SelectedDeployment out{
        .deployment = withOnlyServers(input, chosen->servers), .name = chosen->name, .otherNames = {}};
    if (ranked.size() > 1)
        restoreServerNames(out.deployment);
    assumeMissingFiles(input, out.deployment);
    if (const auto file = input.files.find(exports::projectSettingsName); file != input.files.end())
        if (const auto settings = exports::parseProjectSettings(file->second))
            exports::applyProjectSettings(*settings, out.deployment);
    for (const RankedDeployment& other : ranked) {
        if (other.name == out.name)
            continue;
        out.otherNames.push_back(other.name);
        out.deployment.gaps.push_back({.reason = deploy::Gap::Reason::Skipped,
            .location = {.file = deploy::entryFileOf(input, *other.servers.front())},
            .text = formatText(I18n::tr("This is another deployment than %1, so it is left out. To choose it: %2"),
                {out.name, commandForDeployment(input.options, other.name)}),
            .key = deploy::otherDeploymentKey});
    }
    return out;
}

void keepFindingsOfSelection(const deploy::DeploymentInput& input, std::vector<lint::CheckFinding>& findings)
{
    auto selected = selectDeployment(input);
    if (!selected || selected->otherNames.empty())
        return;
    deploy::DeploymentInput alone = input;
    alone.deployment = std::move(selected->deployment);
    std::set<std::pair<std::string, SourceLocation>> own;
    for (const lint::CheckFinding& finding : lint::checkDeployment(alone))
        own.emplace(finding.rule, finding.location);
    std::erase_if(findings, [&](const lint::CheckFinding& finding) {
        return !own.contains({finding.rule, finding.location});
    });
}

std::string commandForDeployment(const deploy::ReadOptions& options, const std::string& name)
{
    return options.command + " " + options.arguments + " --deployment=" + quotedForShell(name);
}

} // namespace halab::convert
