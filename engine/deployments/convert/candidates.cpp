#include "convert/candidates.h"

#include "base/regex.h"
#include "base/text.h"
#include "deploy/sources/folders.h"
#include "lint/disjoint_sets.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace halab::convert {

namespace {

/// The servers of one site, such as a Compose project, or the server of one standalone configuration.
struct DeploymentPart {
    DeploymentCandidate servers;
    std::string file, variantFamily;
    std::string machinePattern; ///< `file` without the number of its machine. Empty if it has no such number.
    bool isSample = false;
    bool hasRemotePartner = false; ///< True if it names an Alertmanager that must be on another machine.

    const deploy::DeployedServer& first() const { return *servers.front(); }
    bool isKubernetes() const { return variantFamily == "kubernetes"; }
};

bool namesRemoteAlertmanager(const lint::DeploymentView& view, const DeploymentCandidate& servers)
{
    const auto ownCount = std::ranges::count(servers, deploy::ServerKind::Alertmanager, &deploy::DeployedServer::kind);
    return std::ranges::any_of(servers, [&](const deploy::DeployedServer* server) {
        const auto isRemote = [&](const deploy::SourceValue* address) {
            const auto resolved = view.resolveAddress(*server, *address, deploy::ServerKind::Alertmanager);
            const std::string host = lint::parseHostAndPort(address->value).host;
            return resolved.isOutsideSiteOf(*server) && host.contains('.') && !lint::isLoopback(host);
        };
        std::vector<const deploy::SourceValue*> targets;
        if (server->prometheus)
            for (const deploy::AlertmanagerTargets& entry : server->prometheus->alertmanagers)
                for (const deploy::SourceValue& target : entry.targets.staticTargets)
                    targets.push_back(&target);
        // As many targets as own Alertmanagers may be those, at the address of their machine.
        return std::ranges::any_of(server->flagsNamed("cluster.peer"), isRemote) ||
            (std::ssize(targets) > ownCount && std::ranges::any_of(targets, isRemote));
    });
}

std::vector<DeploymentPart> findDeploymentParts(const deploy::DeploymentInput& input, const lint::DeploymentView& view)
{
    static const Regex machineNumber = *Regex::compile(
        R"((?i)\b(machine|host|node|vm|server|mon|monitor|site|dc|zone|replica|compose|prom|prometheus|alertmanager))"
        R"((?:[-_.]?\d+|[-_.][a-c])\b)");
    std::map<std::string, DeploymentCandidate> bySite;
    for (const deploy::DeployedServer& server : input.deployment.servers)
        if (server.kind != deploy::ServerKind::Other)
            bySite[server.site == deploy::standaloneSite ? server.location.file : server.site].push_back(&server);
    const std::string root = deploy::rootFolderOf(input.files);
    std::vector<DeploymentPart> out;
    for (auto& [site, servers] : bySite) {
        DeploymentPart& part = out.emplace_back();
        part.servers = std::move(servers);
        part.file = deploy::entryFileOf(input, part.first());
        part.isSample = deploy::isSamplePath(input.files, part.file);
        if (const auto variant = input.variants.find(site); variant != input.variants.end())
            part.variantFamily = variant->second.family;
        if (part.isKubernetes())
            continue;
        if (const auto path = part.file.substr(deploy::commonFolder(root, part.file).size());
            machineNumber.matches(path))
            part.machinePattern = machineNumber.replaceAll(path, "$1");
        part.hasRemotePartner =
            part.first().site != deploy::standaloneSite && namesRemoteAlertmanager(view, part.servers);
    }
    return out;
}

/// Returns true if both parts deploy a server of the same name or definition, so that only one of them can run.
bool areAlternatives(const DeploymentPart& a, const DeploymentPart& b)
{
    if (a.variantFamily.empty() || a.variantFamily != b.variantFamily || (a.hasRemotePartner && b.hasRemotePartner))
        return false;
    const auto hostOf = [](const deploy::DeployedServer* server) {
        return server->names.empty() ? server->name : server->names.front().substr(0, server->names.front().find('.'));
    };
    return std::ranges::find_first_of(
               a.servers, b.servers, [&](const deploy::DeployedServer* x, const deploy::DeployedServer* y) {
                   return x->kind == y->kind && (x->location == y->location || hostOf(x) == hostOf(y));
               }) != a.servers.end();
}

/// Joins the parts that the user named together, that refer to each other, or that are numbered like machines.
std::vector<DeploymentCandidate> joinConnectedParts(
    const deploy::DeploymentInput& input, const lint::DeploymentView& view)
{
    const lint::AddressResolver& addresses = view.addresses();
    const auto areConnected = [&](const DeploymentPart& a, const DeploymentPart& b) {
        if (input.individualFiles.contains(a.file) && input.individualFiles.contains(b.file))
            return true;
        // An annotated or unfinished copy of a configuration resembles a replica, but does not load.
        const bool isSameGroup = a.first().site == deploy::standaloneSite
            ? &view.groupOf(a.first()) == &view.groupOf(b.first()) &&
                hasRejectedFile(view, a.servers) == hasRejectedFile(view, b.servers)
            : addresses.siteGroupOf(a.first()) == addresses.siteGroupOf(b.first());
        return a.isSample == b.isSample &&
            (isSameGroup || (a.hasRemotePartner && b.hasRemotePartner) ||
                (!a.machinePattern.empty() && a.machinePattern == b.machinePattern));
    };
    const auto parts = findDeploymentParts(input, view);
    lint::DisjointSets sets(parts.size());
    for (std::size_t a = 0; a < parts.size(); ++a)
        for (std::size_t b = 0; b < a; ++b)
            if (areConnected(parts[a], parts[b]) && !areAlternatives(parts[a], parts[b]))
                sets.join(a, b);
    std::vector<DeploymentCandidate> out(parts.size());
    for (std::size_t i = 0; i < parts.size(); ++i) {
        auto& servers = out[sets.rootOf(i)];
        servers.append_range(parts[i].servers);
    }
    std::erase(out, DeploymentCandidate());
    return out;
}

/// Returns the group of Alertmanagers without a Prometheus that best fits `prometheus`, or nullptr.
const DeploymentCandidate* findPartnerAlertmanagers(const deploy::DeploymentInput& input,
    const lint::DeploymentView& view, const std::vector<DeploymentCandidate>& groups,
    const deploy::DeployedServer& prometheus)
{
    const std::string& file = deploy::entryFileOf(input, prometheus);
    const auto fitOf = [&](const DeploymentCandidate& group) {
        const std::string& other = deploy::entryFileOf(input, *group.front());
        return std::tuple(deploy::isSamplePath(input.files, file) == deploy::isSamplePath(input.files, other),
            deploy::commonFolder(file, other).size(), group.front()->site != deploy::standaloneSite,
            !hasRejectedFile(view, group), -std::ssize(other));
    };
    // Such a file is often meant for another program, such as vmagent.
    const bool onlyScrapes = prometheus.site == deploy::standaloneSite && prometheus.prometheus &&
        prometheus.prometheus->alertmanagers.empty() && prometheus.prometheus->ruleFiles.empty();
    const DeploymentCandidate* best = nullptr;
    for (const DeploymentCandidate& group : groups)
        if (!hasServerOfKind(group, deploy::ServerKind::Prometheus) &&
            (!onlyScrapes || group.front()->site == deploy::standaloneSite) &&
            (best == nullptr || fitOf(group) > fitOf(*best)))
            best = &group;
    return best;
}

/// Removes and returns the operator's Alertmanager clusters that get no alerts, if another cluster gets all of them.
DeploymentCandidate takeUnusedAlertmanagers(const lint::DeploymentView& view, DeploymentCandidate& servers)
{
    std::set<const lint::ReplicaGroup*> used;
    for (const deploy::DeployedServer* server : servers) {
        if (!server->prometheus)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server->prometheus->alertmanagers) {
            if (!entry.targets.discoveryKeys.empty())
                return {};
            for (const deploy::SourceValue& target : entry.targets.staticTargets)
                for (const deploy::DeployedServer* member :
                    view.resolveAddress(*server, target, deploy::ServerKind::Alertmanager).servers)
                    if (member->kind == deploy::ServerKind::Alertmanager)
                        used.insert(&view.groupOf(*member));
        }
    }
    const auto unused = std::ranges::stable_partition(servers, [&](const deploy::DeployedServer* server) {
        return used.empty() || server->kind != deploy::ServerKind::Alertmanager || !server->isOperatorManaged ||
            used.contains(&view.groupOf(*server));
    }).begin();
    DeploymentCandidate out(unused, servers.end());
    servers.erase(unused, servers.end());
    return out;
}

} // namespace

std::vector<DeploymentCandidate> findDeploymentCandidates(
    const deploy::DeploymentInput& input, const lint::DeploymentView& view)
{
    const auto groups = joinConnectedParts(input, view);
    std::vector<DeploymentCandidate> out;
    std::set<const DeploymentCandidate*> partners;
    for (DeploymentCandidate servers : groups) {
        if (!hasServerOfKind(servers, deploy::ServerKind::Prometheus))
            continue;
        if (!hasServerOfKind(servers, deploy::ServerKind::Alertmanager))
            if (const auto* partner = findPartnerAlertmanagers(input, view, groups, *servers.front())) {
                partners.insert(partner);
                servers.append_range(*partner);
            }
        auto unused = takeUnusedAlertmanagers(view, servers);
        out.push_back(std::move(servers));
        if (!unused.empty())
            out.push_back(std::move(unused));
    }
    for (const DeploymentCandidate& group : groups)
        if (!hasServerOfKind(group, deploy::ServerKind::Prometheus) && !partners.contains(&group))
            out.push_back(group);
    return out;
}

bool hasRejectedFile(const lint::DeploymentView& view, const DeploymentCandidate& servers)
{
    return std::ranges::any_of(view.fileRejections(), [&](const lint::FileRejection& rejection) {
        return rejection.uncertainty == lint::FileRejection::Uncertainty::None && !rejection.isInRuleResource &&
            std::ranges::contains(servers, rejection.server);
    });
}

bool hasServerOfKind(const DeploymentCandidate& servers, deploy::ServerKind kind)
{
    return std::ranges::contains(servers, kind, &deploy::DeployedServer::kind);
}

} // namespace halab::convert
