// The repair for a cluster whose servers nobody scrapes: the jobs and rules with which an export makes them watch each
// other.

#include "base/edit/annotated_line.h"
#include "base/gotext.h"
#include "cluster/nodes/wiring.h"
#include "drill/failure_effects.h"
#include "export/configuration/pair_needs.h"
#include "export/plan.h"
#include "settings/yaml_values.h"
#include "verdict/repairs.h"

#include <algorithm>

namespace halab::verdict {

namespace {

bool isAnyServerScraped(const drill::DrillCluster& cluster)
{
    lab::Exercise exercise;
    exercise.nodes = cluster.nodes;
    return std::ranges::any_of(lab::wiringOf(exercise), [&](const lab::LinkView& link) {
        const lab::NodeKind kind = nodeNamed(cluster, link.to)->kind;
        return link.layer == lab::LinkLayer::Scrape &&
            (kind == lab::NodeKind::Prometheus || kind == lab::NodeKind::Alertmanager);
    });
}

std::string serverJobName(deploy::ServerKind kind)
{
    return std::string(exports::selfMonitoringName) + "-" + exports::programName(kind);
}

/// Returns the lines of the job that scrapes all servers of one kind.
std::vector<std::string> formatServerJob(const FindingContext& context, deploy::ServerKind kind)
{
    std::vector<std::string> out{"job_name: " + serverJobName(kind), "static_configs:", "- targets:"};
    for (const std::string& node : context.nodes(kind))
        out.push_back("  - " + node + ":" + std::to_string(nodeNamed(context.input.cluster, node)->webPort));
    return out;
}

/// Returns the lines of the group with the export's rules.
std::vector<std::string> formatServerRules(const FindingContext& context, const deploy::PrometheusSetup& setup)
{
    using enum deploy::ServerKind;
    const exports::WatchedServers servers{.prometheusCount = context.nodes(Prometheus).size(),
        .alertmanagerCount = context.nodes(Alertmanager).size(),
        .severity = exports::findPagingSeverity(context.view.deployment()),
        .takenNames = exports::listOwnAlertNames(setup)};
    const std::string rules = exports::formatSelfMonitoringRules(servers,
        {.alertmanagerCount = servers.alertmanagerCount,
            .prometheus = {.matchers = "job=" + goQuote(serverJobName(Prometheus))},
            .alertmanager = {.matchers = "job=" + goQuote(serverJobName(Alertmanager))},
            .needsDownAlert = true});
    std::vector<std::string> out{"name: " + std::string(exports::selfMonitoringName), "rules:"};
    std::ranges::move(deploy::splitLines(rules), std::back_inserter(out));
    return out;
}

/// Returns where the first group of the file with the server's first alerting rule begins.
SourceLocation locateFirstRuleGroup(const deploy::DeployedServer& server)
{
    const std::string& name = server.prometheus->alerts.front().location.file;
    for (const deploy::ServerFile& file : server.files)
        if (const auto& groups = yaml::itemsOf(yaml::memberOf(file.document.root.get(), "groups"));
            file.document.location.file == name && !groups.empty())
            return deploy::locationOf(groups.front(), name);
    return {};
}

} // namespace

bool addSelfMonitoring(const FindingContext& context, RootCause& cause)
{
    if (!context.input.lab || isAnyServerScraped(context.input.cluster))
        return false;
    const edit::SourceFiles& files = context.view.files();
    for (const std::string& node : context.nodes(deploy::ServerKind::Prometheus)) {
        const deploy::DeployedServer& server = context.server(node);
        if (!server.prometheus || server.prometheus->jobs.empty() || server.prometheus->alerts.empty())
            continue;
        for (const deploy::ServerKind kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager})
            addEdit(cause, files.insertItem(server.prometheus->jobs.front().location, formatServerJob(context, kind)));
        addEdit(cause, files.insertItem(locateFirstRuleGroup(server), formatServerRules(context, *server.prometheus)));
    }
    return true;
}

} // namespace halab::verdict
