#include "observe/as_deployment.h"

#include "base/file_path.h"
#include "base/gotext.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"
#include "lint/server_facts.h"
#include "observe/gaps.h"

#include <algorithm>

namespace halab::observe {

namespace {

using deploy::ServerKind, deploy::DeployedServer;

SourceLocation webPageLocation(const ObservedServer& server, const std::string& page)
{
    return {.file = server.address.text() + page, .line = 1, .column = 1};
}

deploy::ServerFile makeMountedFile(const std::string& path, const std::string& text, const SourceLocation& location)
{
    return {.path = path, .document = deploy::makeDocument(text, location), .mountLocation = location};
}

/// Returns the assumed path of a Prometheus' configuration file. An absolute --config.file is returned unchanged. For a
/// relative path, the file is placed directly in the server's working directory. The reason is that Prometheus reports
/// the paths inside the configuration relative to that directory.
std::string configurationPath(const PrometheusFacts& facts)
{
    const auto configFlag = facts.flags.find("config.file");
    const std::string path = configFlag == facts.flags.end() ? "prometheus.yml" : configFlag->second;
    return path.starts_with('/') ? path : joinPath(facts.workingDirectory, std::string(fileNameOf(path)));
}

/// Removes machine-specific paths from a job's settings, so that replicas can be compared. Prometheus prefixes paths
/// with the directory of its configuration, which may differ between machines. Target files are compared through the
/// targets themselves.
void stripLocalPaths(const PrometheusFacts& facts, deploy::ScrapeJob& job)
{
    for (const std::string& file : job.targets.fileSdPatterns)
        replaceAll(job.canonicalSettings, goQuote(file), "FILE");
    const std::string key = "_file\":\"";
    const auto configFlag = facts.flags.find("config.file");
    if (const auto folder = configFlag == facts.flags.end() ? std::string() : folderOf(configFlag->second);
        !folder.empty())
        replaceAll(job.canonicalSettings, key + folder + "/", key);
}

void applyPrometheusFacts(
    const ObservedServer& observed, const PrometheusFacts& facts, bool areFlagsRead, DeployedServer& server)
{
    const auto path = configurationPath(facts);
    for (const auto& [name, value] : facts.flags)
        if (name != "config.file")
            server.flags.push_back(
                {.name = name, .value = {.value = value, .location = webPageLocation(observed, "/flags")}});
    const auto origin = facts.flags.contains("config.file") ? deploy::ValueOrigin::Read
        : areFlagsRead                                      ? deploy::ValueOrigin::Default
                                                            : deploy::ValueOrigin::Assumed;
    server.flags.push_back({.name = "config.file",
        .value = {.value = path, .location = webPageLocation(observed, "/flags"), .originIfKnown = origin}});
    server.areFlagsKnown = areFlagsRead;
    if (facts.configuration.empty())
        return;
    server.files.push_back(makeMountedFile(path, facts.configuration, webPageLocation(observed, "/config")));
    server.prometheus = deploy::readPrometheusSetup(server.files.front().document);
    server.prometheus->areRulesKnown = facts.areRulesKnown;
    server.prometheus->areJobsKnown = !facts.configuration.contains("\nscrape_config_files:");
    for (deploy::ScrapeJob& job : server.prometheus->jobs)
        stripLocalPaths(facts, job);
    for (const ReconstructedRuleFile& rules : facts.rules) {
        server.files.push_back(makeMountedFile(
            joinPath(facts.workingDirectory, rules.path), rules.text, webPageLocation(observed, "/rules")));
        if (const auto& root = server.files.back().document.root)
            deploy::addRules(*root, server.files.back().document.location.file, *server.prometheus);
    }
}

void applyAlertmanagerFacts(const ObservedServer& observed, const AlertmanagerFacts& facts, DeployedServer& server)
{
    server.areFlagsKnown = false;
    if (facts.configuration.empty())
        return;
    const auto location = webPageLocation(observed, "/#/status");
    server.files.push_back(makeMountedFile("/etc/alertmanager/alertmanager.yml", facts.configuration, location));
    server.alertmanager = deploy::readAlertmanagerSetup(server.files.front().document, server.alertmanagerRelease());
}

/// Infers the server's machine from the address at which the server was reached. Returns the host of that address.
/// Returns an empty string for a loopback address, or if the port or path suggests port forwarding or a proxy.
std::string inferMachine(const ObservedServer& observed, const DeployedServer& server)
{
    const bool isDirect = observed.address.url.port == lint::webPortOf(server) && observed.address.url.path.empty();
    return isDirect && !lint::isLoopback(observed.address.host()) ? observed.address.host() : std::string();
}

/// Marks an Alertmanager's listen address as unknown if it was reached on a non-default port. Alertmanager does not
/// report that address, and the port may be its own or a forwarded one.
void markPortUnknownIfNonDefault(const ObservedServer& observed, DeployedServer& server)
{
    if (server.kind == ServerKind::Alertmanager && observed.address.url.portOrDefault() != lint::webPortOf(server))
        server.flags.push_back({.name = "web.listen-address", .value = {.value = {}, .location = {}, .known = false}});
}

/// Groups all Alertmanagers into one resource, regardless of their configurations. The replica count is the number of
/// Alertmanagers or the length of the longest peer list, whichever is larger. A count of 1 is treated as unknown if an
/// Alertmanager is unavailable or `mayHaveOthers` is true. Set `mayHaveOthers` if there are signs of more
/// Alertmanagers: failed peers, a server embedded in another program, or a Prometheus that sends to several
/// Alertmanagers.
void addAlertmanagerResource(const ClusterObservation& observation, bool mayHaveOthers, deploy::Deployment& deployment)
{
    std::size_t count = deployment.serversOfKind(ServerKind::Alertmanager).size();
    for (const ObservedServer& observed : observation.servers)
        if (observed.isAvailable() && observed.kind == ServerKind::Alertmanager)
            count = std::max(count, observed.responseJson("/api/v2/status")["cluster"]["peers"].size());
    const bool isCountKnown = count > 1 || (!mayHaveOthers && unavailableAlertmanagers(observation).empty());
    const std::string name = "alertmanagers";
    const DeployedServer* first = nullptr;
    for (DeployedServer& server : deployment.servers)
        if (server.kind == ServerKind::Alertmanager) {
            server.resource = name;
            first = first == nullptr ? &server : first;
        }
    if (first != nullptr)
        deployment.resources.push_back({.name = name,
            .site = {},
            .kind = ServerKind::Alertmanager,
            .location = first->location,
            .replicas = isCountKnown ? std::optional(static_cast<int>(count)) : std::nullopt});
}

/// Marks the replica count as unknown if only one Prometheus was observed, because no API reports whether it has a
/// replica.
void markPrometheusReplicasUnknown(deploy::Deployment& deployment)
{
    const auto isPrometheus = [](const DeployedServer& server) { return server.kind == ServerKind::Prometheus; };
    const auto only = std::ranges::find_if(deployment.servers, isPrometheus);
    if (std::ranges::count_if(deployment.servers, isPrometheus) != 1)
        return;
    only->resource = "prometheus";
    only->gaps.push_back({.reason = deploy::Gap::Reason::Unknown,
        .aspect = deploy::ServerAspect::Replicas,
        .text = I18n::tr("No server reports whether this Prometheus has a replica. If it has one, name both.")});
    deployment.resources.push_back({.name = only->resource,
        .site = {},
        .kind = ServerKind::Prometheus,
        .location = only->location,
        .replicas = {}});
}

} // namespace

deploy::DeployedServer toDeploymentServer(const ObservedServer& observed, const ServerFacts& facts)
{
    DeployedServer server;
    server.kind = observed.kind;
    server.name = observed.name;
    server.location = webPageLocation(observed, "");
    server.version = deploy::versionOfImage(":" + observed.release);
    server.isEnvironmentKnown = false;
    server.areFilesKnown = false;
    server.areNamesKnown = false;
    server.names = {observed.address.host()};
    if (facts.prometheus)
        applyPrometheusFacts(observed, *facts.prometheus, !facts.unreadPaths.contains("/api/v1/status/flags"), server);
    if (facts.alertmanager)
        applyAlertmanagerFacts(observed, *facts.alertmanager, server);
    server.machine = inferMachine(observed, server);
    server.placement = {.machine = server.machine, .source = deploy::ServerPlacement::Source::Address};
    server.gaps = gapsOfServer(observed, facts);
    return server;
}

deploy::Deployment asDeployment(const ClusterObservation& observation, const std::vector<DiscoveredServer>& unqueried)
{
    deploy::Deployment out;
    out.isRunning = true;
    bool mayHaveOthers = false;
    for (const ObservedServer& observed : observation.servers) {
        if (!observed.isAvailable())
            continue;
        const ServerFacts facts = extractFacts(observed);
        markPortUnknownIfNonDefault(observed, out.servers.emplace_back(toDeploymentServer(observed, facts)));
        const bool hasFailedPeers =
            facts.alertmanager && facts.alertmanager->gossip && facts.alertmanager->gossip->failedPeers > 0;
        mayHaveOthers = mayHaveOthers || !observed.compatibleProgram.empty() || hasFailedPeers ||
            (facts.prometheus && facts.prometheus->alertmanagers.size() > 1);
    }
    addAlertmanagerResource(observation, mayHaveOthers, out);
    markPrometheusReplicasUnknown(out);
    out.gaps = gapsOfCluster(observation, unqueried);
    return out;
}

} // namespace halab::observe
