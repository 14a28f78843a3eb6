// Replaces the ServiceMonitors of the input's own servers, which would not find the exported ones, with scrape jobs.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "deploy/sources/kubernetes/operator/operator.h"
#include "export/configuration/prometheus_edits.h"
#include "export/configuration/reasons.h"
#include "export/targets/writers.h"
#include "lint/expressions.h"
#include "promql/engine.h"

#include <algorithm>
#include <map>

namespace halab::exports {

namespace {

/// Returns the labels of a target of each monitor that scrapes servers, by the label `job` and the kind of server.
std::map<std::pair<std::string, deploy::ServerKind>, model::Labels> findMonitoredServers(
    const PrometheusConfigEditor& editor)
{
    std::map<std::pair<std::string, deploy::ServerKind>, model::Labels> out;
    for (const deploy::ScrapeJob& job : editor.server.prometheus->jobs)
        for (const deploy::MonitorEndpoint& endpoint :
            job.monitorEndpoints.value_or(std::vector<deploy::MonitorEndpoint>()))
            for (const deploy::MonitorTarget& target : endpoint.targets)
                if (const deploy::DeployedServer* server = editor.deployment.server(target.server);
                    server != nullptr && server->kind != deploy::ServerKind::Other && !target.isSidecar)
                    out.try_emplace({std::string(target.labels.get("job")), server->kind}, target.labels);
    return out;
}

std::string renderServerJob(const ServerGroup& group, const std::string& name, const model::Labels& labels)
{
    const std::string prefix = routePrefixOf(group);
    std::string out = "\n- job_name: " + quotedForYaml(name) + "\n" +
        (prefix.empty() ? "" : "  metrics_path: " + quotedForYaml(prefix + "/metrics") + "\n") +
        yaml::indentedText(group.web.clientYaml, 2) +
        "  static_configs:\n  # Your rules select the servers by these labels, which their ServiceMonitor gave them.\n"
        "  - targets:\n";
    for (const PlannedServer& member : group.members)
        out += "    " + addressItem(group.addressOf(member));
    std::string sharedLabels;
    for (const char* label : {"container", "endpoint", "namespace", "service"})
        if (!labels.get(label).empty())
            sharedLabels += "      " + std::string(label) + ": " + quotedForYaml(labels.get(label)) + "\n";
    return out + (sharedLabels.empty() ? "" : "    labels:\n" + sharedLabels);
}

} // namespace

bool isJobNamedByRules(const deploy::PrometheusSetup& setup, const std::string& job)
{
    for (const deploy::AlertRule& rule : setup.alerts)
        if (const auto expression = promql::parseOfAnyRelease(rule.expression.value))
            for (const promql::VectorSelector* selector : promql::allSelectors(*expression))
                for (const model::Matcher& matcher : selector->matchers)
                    if (matcher.name() == "job" && matcher.value().contains(job))
                        return true;
    // Recording rules are available only as text.
    const std::string recorded = joined(setup.recordingRules);
    return std::ranges::any_of(
        std::string_view("\"'|*("), [&](char before) { return recorded.contains(before + job); });
}

Status keepLabelsOfServerMonitors(PrometheusConfigEditor& editor)
{
    if (!editor.server.prometheus)
        return {};
    const deploy::PrometheusSetup& setup = *editor.server.prometheus;
    const ExportPlan& plan = editor.plan;
    deploy::YamlEditor& file = editor.file;
    const deploy::YamlPath jobs{"scrape_configs"};
    const auto indexOfJob = [&](std::string_view name) {
        const auto& items = yaml::itemsOf(file.at(jobs));
        const auto found =
            std::ranges::find_if(items, [&](const yaml::Node& job) { return memberText(&job, "job_name") == name; });
        return found == items.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - items.begin()));
    };
    bool hasAdded = false;
    for (const auto& [key, labels] : findMonitoredServers(editor)) {
        const auto& [job, kind] = key;
        const bool isChartJob = plan.platform.isForChart() && job == plan.platform.instanceOf(kind);
        if (job.empty() || isChartJob || indexOfJob(job) || !isJobNamedByRules(setup, job))
            continue;
        const std::string text =
            renderServerJob(kind == deploy::ServerKind::Prometheus ? plan.prometheus : plan.alertmanager, job, labels);
        HALAB_TRY(file.at(jobs) != nullptr ? file.addItem(jobs, text, reasons::selfMonitoring)
                                           : file.addMembers({}, "\nscrape_configs:" + text, reasons::selfMonitoring));
        hasAdded = true;
    }
    // Servers that lose their job here get another one from addSelfMonitoringTargets().
    const auto replaced = indexOfJob(deploy::kubernetes::selfMonitoringJobName);
    const bool isUsersJob = std::ranges::any_of(setup.jobs,
        [](const deploy::ScrapeJob& job) { return job.name.value == deploy::kubernetes::selfMonitoringJobName; });
    return hasAdded && replaced && !isUsersJob ? file.removeItem(jobs / *replaced, reasons::selfMonitoring) : Status();
}

} // namespace halab::exports
