#include "drill/servers.h"

#include "base/durations.h"
#include "base/json.h"
#include "base/url.h"
#include "cluster/nodes/alertmanager_defaults.h"
#include "cluster/nodes/headless_cluster.h"
#include "cluster/nodes/names.h"
#include "drill/representative_targets.h"
#include "prometheus/config/external_labels.h"
#include "prometheus/config/load.h"
#include "prometheus/flags/options.h"
#include "prometheus/services.h"
#include "settings/exporters.h"

#include <algorithm>

namespace halab::drill {

namespace {

constexpr Duration targetPollInterval = std::chrono::seconds{20};
/// The maximum number of polls for the health of scrape targets. A target that has still not been scraped by then
/// counts as healthy.
constexpr int targetPollsMax = 4;

template <class Options> Result<Options> applyNodeArguments(Options options, const lab::NodeSpec& node)
{
    Flags flags("", "");
    bindFlags(flags, options);
    HALAB_TRY(flags.parse(node.arguments));
    return options;
}

Result<ServerInventory::Prometheus> readPrometheus(const lab::NodeSpec& node, Host& host)
{
    const auto options = applyNodeArguments(prometheus::Options(prometheus::defaultRelease()), node);
    HALAB_TRY(options);
    const prometheus::Traits& release = options->traits();
    auto config = prometheus::loadConfigFile(host.disk(), options->configFile, release, true);
    HALAB_TRY(config);
    auto groups = prometheus::loadRuleFiles(host.disk(), *config, release, prometheus::semanticsOf(*options));
    HALAB_TRY(groups);
    auto environment = node.environment;
    environment.emplace("HOSTNAME", node.name);
    model::Labels& external = config->global.externalLabels;
    if (release.expandsExternalLabels || options->hasFeature("expand-external-labels"))
        external = prometheus::expandExternalLabels(external, environment, host.trace());
    deploy::AlertEvaluator evaluator{.externalLabels = external, .release = &release};
    evaluator.setRelabellings(
        config->alertRelabelConfigs, config->alertmanagers, &prometheus::AlertmanagerConfig::alertRelabelConfigs);
    for (const prometheus::RuleGroupConfig& group : *groups)
        for (const prometheus::RuleConfig& rule : group.rules)
            if (!rule.record.empty())
                evaluator.recordedMetrics.insert(rule.record);
    return ServerInventory::Prometheus{.name = node.name,
        .configFile = options->configFile,
        .config = std::move(*config),
        .evaluator = std::move(evaluator),
        .groups = std::move(*groups)};
}

Result<ServerInventory::Alertmanager> readAlertmanager(const lab::NodeSpec& node, Host& host)
{
    const auto options = applyNodeArguments(lab::alertmanagerDefaults(), node);
    HALAB_TRY(options);
    const auto text = host.disk().read(options->configFile);
    HALAB_TRY(text);
    auto config = alertmanager::loadConfig(*text, options->configFile, options->traits());
    HALAB_TRY(config);
    std::shared_ptr<const alertmanager::Route> route = alertmanager::Route::build(config->route);
    return ServerInventory::Alertmanager{.name = node.name,
        .config = std::move(*config),
        .route = std::move(route),
        .peerTimeout = options->cluster.peerTimeout,
        .retention = options->retention,
        .maintenanceInterval = options->maintenanceInterval};
}

/// Refreshes `server.targets` from its API. Returns false if a target has not been scraped yet.
bool readTargets(
    lab::HeadlessCluster& stage, const std::vector<lab::NodeSpec>& nodes, ServerInventory::Prometheus& server)
{
    const auto body = stage.fetch(server.name, "/api/v1/targets?state=active");
    const json::Value response = json::parse(body.value_or("{}")).value_or(json::Value());
    const json::Value& activeTargets = response["data"]["activeTargets"];
    const lab::NodeNameResolver names(nodes);
    const lab::NodeSpec& scraper = *std::ranges::find(nodes, server.name, &lab::NodeSpec::name);
    bool areScraped = true;
    server.targets.clear();
    for (std::size_t i = 0; i < activeTargets.size(); ++i) {
        const json::Value& entry = activeTargets.at(i);
        ServerInventory::Target& target = server.targets.emplace_back();
        if (const auto* labels = entry["labels"].object())
            for (const auto& [name, value] : *labels)
                target.labels.set(name, value.text());
        target.job = entry["scrapePool"].text();
        target.scrapeInterval =
            parseDuration(entry["scrapeInterval"].text()).value_or(server.config.global.scrapeInterval);
        target.isDown = entry["health"].text() == "down";
        const Url url = parseUrl(entry["scrapeUrl"].text()).value_or(Url());
        std::string_view serverProgram;
        for (const std::string& name : names.resolve(scraper, Endpoint{url.host, url.portOrDefault()})) {
            const lab::NodeSpec& node = *std::ranges::find(nodes, name, &lab::NodeSpec::name);
            if (node.kind == lab::NodeKind::Prometheus || node.kind == lab::NodeKind::Alertmanager) {
                target.server = name;
                serverProgram = node.kind == lab::NodeKind::Prometheus ? "prometheus" : "alertmanager";
            }
            target.node = name;
            target.machine = node.machine;
        }
        target.programs.insert(
            deploy::identifyProgram({.job = target.job,
                                        .address = url.host + ":" + std::to_string(url.portOrDefault()),
                                        .path = url.path,
                                        .declaredExporter = entry["discoveredLabels"][deploy::exporterLabel].text(),
                                        .isProbe = entry["scrapeUrl"].text().contains("target=")},
                [&](std::string_view /*address*/) { return serverProgram; }));
        areScraped = areScraped && entry["health"].text() != "unknown";
    }
    return areScraped;
}

bool discoversNoAlertmanager(lab::HeadlessCluster& stage, const ServerInventory::Prometheus& server)
{
    const auto discovers = [](const prometheus::AlertmanagerConfig& entry) { return entry.staticConfigs.empty(); };
    if (std::ranges::none_of(server.config.alertmanagers, discovers))
        return false;
    const auto response = json::parse(stage.fetch(server.name, "/api/v1/alertmanagers").value_or(""));
    return response && (*response)["data"]["activeAlertmanagers"].size() == 0;
}

} // namespace

Result<ServerInventory> readServerConfigurations(const std::vector<lab::NodeSpec>& nodes, World& world)
{
    ServerInventory out;
    for (const lab::NodeSpec& node : nodes) {
        if (node.start && node.kind == lab::NodeKind::Prometheus) {
            auto server = readPrometheus(node, *world.host(node.name));
            HALAB_TRY(server);
            out.prometheus.push_back(std::move(*server));
        } else if (node.start && node.kind == lab::NodeKind::Alertmanager) {
            auto server = readAlertmanager(node, *world.host(node.name));
            HALAB_TRY(server);
            out.alertmanagers.push_back(std::move(*server));
        }
    }
    return out;
}

Result<ServerInventory> inspectServers(const DrillCluster& cluster, std::uint64_t seed)
{
    lab::HeadlessCluster stage(cluster.nodes, cluster.site, seed);
    HALAB_TRY(stage.start());
    auto configurations = readServerConfigurations(cluster.nodes, stage.world());
    HALAB_TRY(configurations);
    ServerInventory out = std::move(*configurations);
    bool areScraped = false;
    for (int poll = 0; poll < targetPollsMax && !areScraped; ++poll) {
        stage.advanceTime(targetPollInterval);
        areScraped = true;
        for (ServerInventory::Prometheus& server : out.prometheus)
            areScraped = readTargets(stage, cluster.nodes, server) && areScraped;
    }
    for (ServerInventory::Prometheus& server : out.prometheus) {
        server.discoversNoAlertmanager = discoversNoAlertmanager(stage, server);
        const auto names = json::parse(stage.fetch(server.name, "/api/v1/label/__name__/values").value_or(""));
        for (std::size_t i = 0; areScraped && names && i < (*names)["data"].size(); ++i)
            server.metricNames.insert((*names)["data"].at(i).text());
    }
    markRepresentativeTargets(out);
    for (ServerInventory::Prometheus& server : out.prometheus)
        for (const ServerInventory::Target& target : server.targets)
            if (target.isRepresentative)
                server.evaluator.targets.push_back(&target);
    return out;
}

} // namespace halab::drill
