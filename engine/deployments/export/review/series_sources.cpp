#include "export/review/series_sources.h"

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/text.h"
#include "export/review/connection_settings.h"
#include "export/targets/operator_translator.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

/// A scrape job of kube-prometheus-stack 88.5.3.
struct ChartJob {
    std::string_view job, component, metricPrefixes;
};
constexpr auto stackChartJobs = std::to_array<ChartJob>({{"kube-state-metrics", "kubeStateMetrics", "kube_"},
    {"node-exporter", "nodeExporter", "node_"}, {"kubelet", "kubelet", "kubelet_ container_ machine_"},
    {"apiserver", "kubeApiServer", "apiserver_"}, {"coredns", "coreDns", "coredns_"},
    {"kube-etcd", "kubeEtcd", "etcd_"}, {"kube-scheduler", "kubeScheduler", "scheduler_"},
    {"kube-controller-manager", "kubeControllerManager", "workqueue_"}, {"kube-proxy", "kubeProxy", "kubeproxy_"}});

SeriesSource makeServerSource(std::string job)
{
    return {.job = std::move(job), .metricPrefixes = {"prometheus_", "alertmanager_"}, .isServers = true};
}

/// Returns the values of the label `job` with which a monitor scrapes the deployment's servers.
std::set<std::string> serverJobsOf(const deploy::ScrapeJob& monitor)
{
    std::set<std::string> out;
    for (const deploy::MonitorEndpoint& endpoint :
        monitor.monitorEndpoints.value_or(std::vector<deploy::MonitorEndpoint>()))
        for (const deploy::MonitorTarget& target : endpoint.targets)
            out.emplace(target.labels.get("job"));
    return out;
}

std::vector<std::string> addressesOf(const deploy::ScrapeJob& job)
{
    std::vector<std::string> out(job.targets.fileSdTargets.begin(), job.targets.fileSdTargets.end());
    for (const deploy::SourceValue& target : job.targets.staticTargets)
        out.push_back(target.value);
    return out;
}

/// Compares the scrape jobs of the input with those of the export.
class SourceComparison {
public:
    SourceComparison(
        const deploy::Deployment& exported, const ExportPlan& plan, const std::vector<MissingValue>& missingValues)
        : m_plan(plan)
        , m_missingValues(missingValues)
        , m_droppedSettings(findDroppedConnectionSettings(plan.prometheus))
    {
        for (const deploy::DeployedServer& server : exported.servers)
            for (const deploy::ScrapeJob& job :
                server.prometheus ? server.prometheus->jobs : std::vector<deploy::ScrapeJob>()) {
                auto labels = serverJobsOf(job);
                if (std::ranges::any_of(
                        addressesOf(job), [&](const auto& address) { return isExportedServer(address); }))
                    labels.insert(job.name.value);
                m_serverJobs.merge(labels);
                m_exportedSettings[job.name.value] += job.canonicalSettings;
                auto& parts = m_exportedJobs[job.name.value];
                for (const auto* values : {&job.targets.staticTargets, &job.targets.discoveryKeys})
                    for (const deploy::SourceValue& value : *values)
                        parts.insert(value.value);
            }
        for (const std::string& job : m_serverJobs)
            sources.push_back(makeServerSource(job));
    }

    void addServer(const deploy::DeployedServer& server)
    {
        const auto resources = server.platform.selectedResources ? *server.platform.selectedResources
                                                                 : std::vector<deploy::SelectedResource>();
        for (const deploy::ScrapeJob& job : server.prometheus->jobs) {
            const auto resource = std::ranges::find_if(resources, [&](const deploy::SelectedResource& candidate) {
                const std::string jobName = memberText(yaml::memberOf(candidate.root.get(), "spec"), "jobName");
                return candidate.kind != "PrometheusRule" && candidate.generatedName.empty() &&
                    (jobName.empty() ? candidate.name : jobName) == job.name.value;
            });
            if (resource == resources.end())
                addJob(server, job);
            else
                addMonitor(*resource, job);
        }
        for (const deploy::SelectedResource& resource : resources)
            if (resource.kind == "Secret")
                addLost({.job = {}, .isJobCertain = false},
                    formatText(
                        I18n::tr("The scrape jobs in the Secret %1 are not among your files."), {resource.name}));
        addChartJobs(server);
    }

    std::vector<SeriesSource> sources;

private:
    bool isExportedServer(const std::string& address) const
    {
        const auto [host, port] = lint::parseHostAndPort(address);
        return std::ranges::any_of(std::array{&m_plan.prometheus, &m_plan.alertmanager},
            [&, &host = host, port = port](const ServerGroup* group) {
                return port == defaultWebPort(group->kind) &&
                    (lint::isLoopback(host) || isAddressOfGroup(*group, address));
            });
    }

    bool isServer(const std::string& address) const
    {
        return isExportedServer(address) || !exportedAddress(m_plan, address).empty();
    }

    void addLost(SeriesSource source, std::string reason, AlertFate fate = AlertFate::Lost)
    {
        source.fate = fate;
        source.reason = std::move(reason);
        sources.push_back(std::move(source));
    }

    void addServerJob(const std::string& job)
    {
        if (!m_serverJobs.contains(job))
            addLost(makeServerSource(job),
                formatText(I18n::tr("The servers are no longer scraped as the job %1, but as %2."),
                    {job, joined(m_serverJobs)}));
    }

    void addMonitor(const deploy::SelectedResource& resource, const deploy::ScrapeJob& job)
    {
        auto serverJobs = serverJobsOf(job);
        if (resource.watchesServers && serverJobs.empty())
            serverJobs.insert(resource.name);
        for (const std::string& label : serverJobs)
            addServerJob(label);
        if (resource.watchesServers)
            return;
        SeriesSource source{.job = job.name.value, .isJobCertain = false};
        const bool readsMountedFile = job.canonicalSettings.contains("\"/etc/prometheus/secrets/") ||
            job.canonicalSettings.contains("\"/etc/prometheus/configmaps/");
        if (!m_plan.selection.keepsSelectorOf(resource.kind))
            addLost(std::move(source),
                formatText(
                    I18n::tr("The export does not scrape the targets of the %1 %2."), {resource.kind, resource.name}));
        else if (readsMountedFile)
            addLost(std::move(source),
                formatText(I18n::tr("The %1 %2 reads a file that the exported servers do not have."),
                    {resource.kind, resource.name}));
        else
            sources.push_back(std::move(source));
    }

    /// Returns whether the discovery `key` of `job` finds its targets from the exported servers, too.
    bool keepsDiscovery(
        const deploy::DeployedServer& server, const deploy::ScrapeJob& job, const std::string& key) const
    {
        const auto mentions = [&](std::string_view text) { return job.canonicalSettings.contains(text); };
        if (key == "kubernetes_sd_configs" && !m_plan.platform.isKubernetes && !mentions("api_server") &&
            !mentions("kubeconfig_file"))
            return false;
        if (key.starts_with("docker") && mentions("unix://") &&
            (!m_plan.platform.isForDebian || lint::isContainer(server)))
            return false; // the export mounts no socket
        // Names of the servers become static targets.
        return m_exportedJobs.at(job.name.value).contains(key) ||
            (key == "dns_sd_configs" && m_serverJobs.contains(job.name.value));
    }

    void addJob(const deploy::DeployedServer& server, const deploy::ScrapeJob& job)
    {
        const std::string& name = job.name.value;
        auto addresses = addressesOf(job);
        const bool hasServers = std::erase_if(addresses, [&](const auto& address) { return isServer(address); }) > 0;
        if (addresses.empty() && job.targets.discoveryKeys.empty())
            return hasServers ? addServerJob(name) : void();
        const std::string lost = formatText(I18n::tr("The export does not scrape the targets of the job %1."), {name});
        const bool isExported = std::ranges::contains(m_plan.prometheus.members, &server, &PlannedServer::server);
        if (!isExported || !m_exportedJobs.contains(name))
            return addLost({.job = name}, lost);
        for (const deploy::SourceValue& key : job.targets.discoveryKeys)
            if (!keepsDiscovery(server, job, key.value))
                return addLost({.job = name},
                    formatText(I18n::tr("The job %1 cannot use its %2 after this export."), {name, key.value}),
                    addresses.empty() ? AlertFate::Lost : AlertFate::MaybeLost);
        // Replicas with different files get those of the first one.
        if (m_plan.prometheus.areFilesShared() && &server != m_plan.prometheus.members.front().server)
            for (const deploy::SourceValue& target : job.targets.staticTargets)
                if (!isServer(target.value) && !std::ranges::contains(target.value, '@') && // a password may be removed
                    !m_exportedJobs.at(name).contains(target.value))
                    return addLost({.job = name}, lost);
        if (m_droppedSettings.contains(name))
            return addLost({.job = name}, m_droppedSettings.at(name), AlertFate::MaybeLost);
        addresses.append_range(job.targets.fileSdPatterns);
        const auto missing = std::ranges::find_if(m_missingValues, [&](const MissingValue& value) {
            const bool isExporter =
                value.kind == MissingValue::Kind::DeadAddress && job.canonicalSettings.contains('"' + value.name + '"');
            const bool isSecret = value.kind == MissingValue::Kind::SecretFile &&
                m_exportedSettings.at(name).contains('"' + value.text + '"');
            return isExporter || isSecret || std::ranges::contains(addresses, value.name);
        });
        if (missing == m_missingValues.end())
            sources.push_back({.job = name});
        else
            addLost({.job = name},
                formatText(I18n::tr("The job %1 needs %2, which is still to be filled in."), {name, missing->name}),
                AlertFate::Waiting);
    }

    void addChartJobs(const deploy::DeployedServer& server)
    {
        const std::string reason = I18n::tr("The export does not have the chart's own scrape jobs.");
        if (server.syntax == deploy::ServerSyntax::PrometheusChart)
            addLost({.job = {}, .isJobCertain = false}, reason);
        const yaml::Node* values = server.platform.chartValues.get();
        if (values == nullptr)
            return;
        const auto isOn = [&](std::string_view component) {
            return memberText(yaml::memberOf(values, component), "enabled") != "false";
        };
        for (const auto& [job, component, prefixes] : stackChartJobs) {
            const bool isExporter = component == "kubeStateMetrics" || component == "nodeExporter";
            if (isOn(component) && (isExporter || isOn("kubernetesServiceMonitors")))
                addLost({.job = std::string(job), .metricPrefixes = splitAt(prefixes, ' ')}, reason,
                    m_plan.platform.isForChart() ? AlertFate::Kept : AlertFate::Lost);
        }
        for (const std::string kind : {"ServiceMonitor", "PodMonitor"})
            for (const yaml::Node& monitor : yaml::itemsOf(memberAt(values, "prometheus.additional" + kind + "s"))) {
                deploy::ScrapeJob job;
                job.name.value = memberText(&monitor, "name");
                job.canonicalSettings = yaml::canonicalYaml(monitor);
                addMonitor({.kind = kind, .name = job.name.value}, job);
            }
    }

    const ExportPlan& m_plan;
    const std::vector<MissingValue>& m_missingValues;
    std::map<std::string, std::string> m_droppedSettings, m_exportedSettings; ///< By job.
    std::set<std::string> m_serverJobs; ///< The values of `job` with which the export scrapes its servers.
    std::map<std::string, std::set<std::string>> m_exportedJobs; ///< The static targets and discovery keys of each job.
};

using SourceList = std::vector<const SeriesSource*>;

template <class Predicate> SourceList filterSources(const SourceList& sources, const Predicate& accepts)
{
    SourceList out;
    std::ranges::copy_if(
        sources, std::back_inserter(out), [&](const SeriesSource* source) { return accepts(*source); });
    return out;
}

/// Returns the sources that may have the metric `name`.
SourceList sourcesOfMetric(const SourceList& sources, const std::string& name)
{
    if (name.empty() || name == "up" || name.starts_with("scrape_") || name.starts_with("process_") ||
        name.starts_with("go_"))
        return sources;
    const SourceList owners = filterSources(sources, [&](const SeriesSource& source) {
        return std::ranges::any_of(source.metricPrefixes, [&](const auto& prefix) { return name.starts_with(prefix); });
    });
    const bool isRecorded = std::ranges::contains(name, ':'); // by a rule that is not among the files
    return !owners.empty() ? owners : filterSources(sources, [&](const SeriesSource& source) {
        return source.metricPrefixes.empty() || (isRecorded && !source.isServers);
    });
}

} // namespace

std::vector<SeriesSource> findSeriesSources(const deploy::Deployment& input, const deploy::Deployment& exported,
    const ExportPlan& plan, const std::vector<MissingValue>& missingValues, const SampleTargets& omittedSamples)
{
    SourceComparison comparison(exported, plan, missingValues);
    for (const deploy::DeployedServer& server : input.servers)
        if (server.prometheus)
            comparison.addServer(server);
    for (const std::string& job : omittedSamples.wholeJobs)
        comparison.sources.push_back({.job = job,
            .fate = AlertFate::Lost,
            .reason = formatText(I18n::tr("The export leaves out the sample job %1."), {job}),
            .isSample = true});
    return std::move(comparison.sources);
}

AlertVerdict judgeSelector(const promql::VectorSelector& selector, const std::vector<SeriesSource>& sources,
    const std::set<std::string>& readJobs)
{
    const auto acceptsJob = [&](const std::string& job) {
        return std::ranges::all_of(selector.matchers,
            [&](const model::Matcher& matcher) { return matcher.name() != "job" || matcher.matches(job); });
    };
    SourceList all;
    for (const SeriesSource& source : sources)
        if (source.fate != AlertFate::Waiting || readJobs.empty() || readJobs.contains(source.job))
            all.push_back(&source);
    const bool namesJob = !acceptsJob("");
    SourceList candidates = filterSources(all, [&](const SeriesSource& source) { return acceptsJob(source.job); });
    if (!namesJob || !std::ranges::all_of(candidates, &SeriesSource::isSample))
        std::erase_if(candidates, [](const SeriesSource* source) { return source->isSample; });
    const bool isGuess = namesJob && candidates.empty();
    if (isGuess)
        candidates = filterSources(all, [](const SeriesSource& source) { return !source.isJobCertain; });
    else if (!namesJob)
        candidates = sourcesOfMetric(candidates, selector.name);
    const auto isKeptServers = [](const SeriesSource* source) {
        return source->isServers && source->fate == AlertFate::Kept;
    };
    if (std::ranges::any_of(candidates, isKeptServers)) // the servers' series have only got another label
        std::erase_if(
            candidates, [&](const SeriesSource* source) { return source->isServers && !isKeptServers(source); });
    if (candidates.empty())
        return {};
    const auto [best, worst] = std::ranges::minmax(candidates, {}, &SeriesSource::fate);
    const bool isCertain = best->fate == AlertFate::Lost && !isGuess;
    return {.alert = {},
        .fate = isCertain ? AlertFate::Lost : std::min(worst->fate, AlertFate::MaybeLost),
        .reason = worst->fate == AlertFate::Kept ? "" : worst->reason};
}

} // namespace halab::exports
