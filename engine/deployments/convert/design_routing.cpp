#include "convert/design_routing.h"

#include "base/gotext.h"
#include "cluster/nodes/names.h"
#include "convert/design_deployment.h"
#include "export/configuration/pair_needs.h"
#include "export/plan.h"
#include "export/review/alerting_setup.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace halab::convert {

namespace {

/// Returns the design with the files of only one of several equal replicas, so that each text is parsed once.
lab::ClusterDesign withoutRepeatedFiles(lab::ClusterDesign design)
{
    for (auto node = design.nodes.rbegin(); node != design.nodes.rend(); ++node)
        if (std::ranges::count(design.nodes, node->files, &lab::NodeSpec::files) > 1) {
            node->files.clear();
            node->originalFiles.clear();
        }
    return design;
}

std::size_t countDesignNodes(const lab::ClusterDesign& design, lab::NodeKind kind)
{
    return std::size_t(std::ranges::count(design.nodes, kind, &lab::NodeSpec::kind));
}

/// Returns the rules with which the exported servers watch each other, as a rule file. Empty if there are none.
std::string formatAddedRules(
    const lab::ClusterDesign& design, const deploy::Deployment& deployment, const exports::AlertSender& sender)
{
    const auto routers = deployment.serversOfKind(deploy::ServerKind::Alertmanager);
    if (routers.empty() || !routers.front()->alertmanager)
        return {};
    const deploy::PrometheusSetup& setup = *sender.server->prometheus;
    const lab::NodeNameResolver names(design.nodes);
    const lab::NodeSpec& scraper = *std::ranges::find(design.nodes, sender.server->name, &lab::NodeSpec::name);
    std::vector<deploy::StaticTarget> serverTargets;
    std::map<std::string, lab::NodeKind> kindByAddress;
    for (const deploy::StaticTarget& target : sender.targets)
        for (const std::string& name : names.resolve(scraper, target.address))
            if (const auto kind = std::ranges::find(design.nodes, name, &lab::NodeSpec::name)->kind;
                kind == lab::NodeKind::Prometheus || kind == lab::NodeKind::Alertmanager) {
                kindByAddress[target.address] = kind;
                serverTargets.push_back(target);
            }
    const exports::WatchedServers servers{.prometheusCount = countDesignNodes(design, lab::NodeKind::Prometheus),
        .alertmanagerCount = countDesignNodes(design, lab::NodeKind::Alertmanager),
        .severity = exports::findPagingSeverity(deployment),
        .takenNames = exports::listOwnAlertNames(setup)};
    // The export adds a server that nobody scrapes to the job of the others.
    const auto selectorOf = [&](lab::NodeKind kind) {
        std::string_view job =
            serverTargets.empty() ? exports::selfMonitoringName : serverTargets.front().labels.get("job");
        for (const deploy::StaticTarget& target : std::views::reverse(serverTargets))
            job = kindByAddress.at(target.address) == kind ? target.labels.get("job") : job;
        return "job=" + goQuote(job);
    };
    const bool hasDownAlert = !serverTargets.empty() &&
        !exports::findDownAlert(
            serverTargets, serverTargets.front().address, setup.alerts, &*routers.front()->alertmanager)
             .empty();
    return "groups:\n- rules:\n" +
        exports::formatSelfMonitoringRules(servers,
            {.alertmanagerCount = servers.alertmanagerCount,
                .prometheus = {.matchers = selectorOf(lab::NodeKind::Prometheus)},
                .alertmanager = {.matchers = selectorOf(lab::NodeKind::Alertmanager)},
                .needsDownAlert = servers.prometheusCount > 1 && !hasDownAlert,
                .hasRemoteWrite = !setup.remoteWriteLocations.empty()});
}

} // namespace

exports::AlertRouting evaluateRouting(const lab::ClusterDesign& design)
{
    deploy::Deployment deployment = makeDesignDeployment(withoutRepeatedFiles(design), "/design");
    for (deploy::DeployedServer& server : deployment.servers)
        if (server.prometheus && server.prometheus->externalLabels.empty() &&
            countDesignNodes(design, lab::NodeKind::Prometheus) > 1)
            server.prometheus->externalLabels["cluster"].value = deployment.clusterName;
    exports::AlertingSetup setup(deployment, {});
    setup.removeInvalidRouters();
    if (design.origin != lab::DesignOrigin::Deployment) // imported files are shown as they are
        for (const exports::AlertSender& sender : setup.senders())
            if (const auto root = yaml::load(formatAddedRules(design, deployment, sender), {}, yaml::Dialect::GoV3))
                setup.addRuleFile(sender, &*root, true);
    return exports::evaluateRouting(setup);
}

} // namespace halab::convert
