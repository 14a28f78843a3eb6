#include "running/as_deployment.h"

#include "base/file_path.h"
#include "base/gotext.h"
#include "base/text.h"
#include "base/words.h"
#include "check/server_facts.h"
#include "deploy/sources/programs.h"
#include "deploy/sources/source.h"
#include "running/gaps.h"

#include <algorithm>

namespace halab::running {

namespace as_deployment_detail {

using deploy::Kind, deploy::Place, deploy::Server;

Place pageOf(const SeenServer& server, const std::string& page)
{
    return {.file = server.address.text() + page, .line = 1, .column = 1};
}

deploy::File fileAt(const std::string& path, const std::string& text, const Place& place)
{
    return {.path = path, .document = deploy::makeDocument(text, place), .mount = place};
}

/// Returns the path to assume for the configuration file. A relative path is moved into the working directory, because
/// Prometheus reports the paths in the file relative to that directory.
std::string configurationPath(const PrometheusFacts& facts)
{
    const auto given = facts.flags.find("config.file");
    const std::string path = given == facts.flags.end() ? "prometheus.yml" : given->second;
    return path.starts_with('/') ? path : joinPath(facts.folder, std::string(fileNameOf(path)));
}

/// Removes machine-specific paths from a job's settings, so that replicas can be compared. Prometheus prefixes paths
/// with the directory of its configuration, which may differ between machines. Target files are compared through the
/// targets themselves.
void forgetOwnPaths(const PrometheusFacts& facts, deploy::ScrapeJob& job)
{
    for (const std::string& file : job.targets.files)
        replaceAll(job.settings, goQuote(file), "FILE");
    const std::string key = "_file\":\"";
    const auto given = facts.flags.find("config.file");
    if (const auto folder = given == facts.flags.end() ? std::string() : folderOf(given->second); !folder.empty())
        replaceAll(job.settings, key + folder + "/", key);
}

void describe(const SeenServer& seen, const PrometheusFacts& facts, bool areFlagsRead, Server& server)
{
    const auto path = configurationPath(facts);
    for (const auto& [name, value] : facts.flags)
        if (name != "config.file")
            server.flags.push_back({.name = name, .value = {.value = value, .place = pageOf(seen, "/flags")}});
    const auto origin = facts.flags.contains("config.file") ? deploy::Origin::Read
        : areFlagsRead                                      ? deploy::Origin::Default
                                                            : deploy::Origin::Assumed;
    server.flags.push_back(
        {.name = "config.file", .value = {.value = path, .place = pageOf(seen, "/flags"), .from = origin}});
    server.areFlagsKnown = areFlagsRead;
    if (facts.configuration.empty())
        return;
    server.files.push_back(fileAt(path, facts.configuration, pageOf(seen, "/config")));
    server.prometheus = deploy::readPrometheusSetup(server.files.front().document);
    server.prometheus->areRulesKnown = facts.areRulesKnown;
    server.prometheus->areJobsKnown = facts.configuration.find("\nscrape_config_files:") == std::string::npos;
    for (deploy::ScrapeJob& job : server.prometheus->jobs)
        forgetOwnPaths(facts, job);
    for (const RuleFile& rules : facts.rules) {
        server.files.push_back(fileAt(joinPath(facts.folder, rules.path), rules.text, pageOf(seen, "/rules")));
        if (const auto& root = server.files.back().document.root)
            deploy::addRules(*root, server.files.back().document.place.file, *server.prometheus);
    }
}

void describe(const SeenServer& seen, const AlertmanagerFacts& facts, Server& server)
{
    server.areFlagsKnown = false;
    if (facts.configuration.empty())
        return;
    const auto place = pageOf(seen, "/#/status");
    server.files.push_back(fileAt("/etc/alertmanager/alertmanager.yml", facts.configuration, place));
    server.alertmanager = deploy::readAlertmanagerSetup(server.files.front().document, server.alertmanagerRelease());
}

/// Returns the host of the address if the server was reached directly on its own port. Returns an empty string for a
/// loopback address, a forwarded port or a proxy.
std::string machineOf(const SeenServer& seen, const Server& server)
{
    const bool isDirect = seen.address.url.port == deploy::lint::webPortOf(server) && seen.address.url.path.empty();
    return isDirect && !deploy::lint::isLoopback(seen.address.host()) ? seen.address.host() : std::string();
}

/// Marks an Alertmanager's listen address as unknown if it was reached on a non-default port. Alertmanager does not
/// report that address, and the port may be its own or a forwarded one.
void leavePortOpen(const SeenServer& seen, Server& server)
{
    if (server.kind == Kind::Alertmanager && seen.address.url.portOrDefault() != deploy::lint::webPortOf(server))
        server.flags.push_back({.name = "web.listen-address", .value = {.value = {}, .place = {}, .known = false}});
}

/// Groups all Alertmanagers into one resource, regardless of their configurations. The replica count comes from their
/// peer lists. `mayHaveOthers` is true if one has failed peers or is embedded in another program, or if a Prometheus
/// sends to several.
void joinAlertmanagers(const Observation& observation, bool mayHaveOthers, deploy::Deployment& deployment)
{
    std::size_t count = deployment.ofKind(Kind::Alertmanager).size();
    for (const SeenServer& seen : observation.servers)
        if (seen.answered() && seen.kind == Kind::Alertmanager)
            count = std::max(count, seen.value("/api/v2/status")["cluster"]["peers"].size());
    const bool isCounted = count > 1 || (!mayHaveOthers && silentAlertmanagers(observation).empty());
    const std::string name = "alertmanagers";
    const Server* first = nullptr;
    for (Server& server : deployment.servers)
        if (server.kind == Kind::Alertmanager) {
            server.resource = name;
            first = first == nullptr ? &server : first;
        }
    if (first != nullptr)
        deployment.resources.push_back({.name = name,
            .site = {},
            .kind = Kind::Alertmanager,
            .place = first->place,
            .replicas = isCounted ? std::optional(static_cast<int>(count)) : std::nullopt});
}

/// Marks the replica count as unknown if only one Prometheus was observed, because no API reports whether it has a
/// replica.
void leaveUncounted(deploy::Deployment& deployment)
{
    const auto isPrometheus = [](const Server& one) { return one.kind == Kind::Prometheus; };
    const auto only = std::ranges::find_if(deployment.servers, isPrometheus);
    if (std::ranges::count_if(deployment.servers, isPrometheus) != 1)
        return;
    only->resource = "prometheus";
    only->gaps.push_back({.why = deploy::Gap::Why::Unknown,
        .aspect = deploy::Aspect::Replicas,
        .text = Words::tr("No server reports whether this Prometheus has a replica. If it has one, name both.")});
    deployment.resources.push_back(
        {.name = only->resource, .site = {}, .kind = Kind::Prometheus, .place = only->place, .replicas = {}});
}

} // namespace as_deployment_detail

deploy::Server serverOf(const SeenServer& seen, const Facts& facts)
{
    using namespace as_deployment_detail;
    Server server;
    server.kind = seen.kind;
    server.name = seen.name;
    server.place = pageOf(seen, "");
    server.version = deploy::versionOfImage(":" + seen.release);
    server.isEnvironmentKnown = false;
    server.areFilesKnown = false;
    server.areNamesKnown = false;
    server.names = {seen.address.host()};
    if (facts.prometheus)
        describe(seen, *facts.prometheus, !facts.unread.contains("/api/v1/status/flags"), server);
    if (facts.alertmanager)
        describe(seen, *facts.alertmanager, server);
    server.machine = machineOf(seen, server);
    server.placement = {.machine = server.machine, .by = deploy::Placement::By::Address};
    server.gaps = gapsOfServer(seen, facts);
    return server;
}

deploy::Deployment asDeployment(const Observation& observation, const std::vector<Further>& unasked)
{
    using namespace as_deployment_detail;
    deploy::Deployment out;
    out.isRunning = true;
    bool mayHaveOthers = false;
    for (const SeenServer& seen : observation.servers) {
        if (!seen.answered())
            continue;
        const Facts facts = factsOf(seen);
        leavePortOpen(seen, out.servers.emplace_back(serverOf(seen, facts)));
        const auto gossip = facts.alertmanager ? facts.alertmanager->gossip : std::nullopt;
        mayHaveOthers = mayHaveOthers || !seen.program.empty() || (gossip && gossip->failedPeers > 0) ||
            (facts.prometheus && facts.prometheus->alertmanagers.size() > 1);
    }
    joinAlertmanagers(observation, mayHaveOthers, out);
    leaveUncounted(out);
    out.gaps = gapsOfCluster(observation, unasked);
    return out;
}

} // namespace halab::running
