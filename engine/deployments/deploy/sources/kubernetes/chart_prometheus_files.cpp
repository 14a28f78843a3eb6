// Assembles prometheus.yml and the rule files from the values of the Helm chart `prometheus` (29.27,
// templates/cm.yaml).

#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/sources/kubernetes/charts.h"
#include "deploy/sources/rendering.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

using yaml::Node;

/// One job stands for all of the chart's jobs that discover their targets in Kubernetes.
constexpr std::string_view serverFileDefaults = R"(
server:
  global: {scrape_interval: 1m, scrape_timeout: 10s, evaluation_interval: 1m}
scrapeConfigs:
  prometheus: {static_configs: [{targets: ['localhost:9090']}]}
  kubernetes-pods: {kubernetes_sd_configs: [{role: pod}]}
serverFiles:
  alerting_rules.yml: {groups: []}
  recording_rules.yml: {groups: []}
  alerts: {groups: []}
  rules: {groups: []}
  prometheus.yml:
    rule_files: [/etc/config/recording_rules.yml, /etc/config/alerting_rules.yml, /etc/config/rules, /etc/config/alerts]
)";

void addChartJobs(const HelmRelease& release, Node& jobs, ManifestCluster& cluster)
{
    jobs.kind = Node::Kind::Sequence;
    if (const auto* extra = memberOf(&release.values, "extraScrapeConfigs"); isNonEmpty(extra)) {
        const SourceDocument document = embeddedDocument(release.document, *extra);
        if (!document.root || isTemplate(extra->scalar))
            cluster.gaps.push_back(notEmulatedGap("extraScrapeConfigs", document.location, ServerAspect::Jobs));
        else
            std::ranges::copy(document.root->items, std::back_inserter(jobs.items));
    }
    for (const yaml::Member& entry : mapOrEmpty(release.values, "scrapeConfigs").members) {
        Node job = entry.value;
        const std::string ownName = memberText(&job, "job_name"), name = ownName.empty() ? entry.key.scalar : ownName;
        // Older releases of the chart have their default jobs in serverFiles, from where users copy them.
        const auto hasSameName = [&](const Node& other) { return memberText(&other, "job_name") == name; };
        if (job.isNull() || memberText(&job, "enabled") == "false" || std::ranges::any_of(jobs.items, hasSameName))
            continue;
        std::erase_if(job.members, [](const yaml::Member& member) { return member.key.text() == "enabled"; });
        setScalar(ensureMember(job, "job_name"), name);
        jobs.items.push_back(std::move(job));
    }
}

void addChartAlerting(const Node& values, const std::vector<std::string>& alertmanagers, Node& config)
{
    const auto* ownEntries = memberAt(&values, "server.alertmanagers");
    if ((!isNonEmpty(ownEntries) && alertmanagers.empty()) || memberOf(&config, "alerting") != nullptr)
        return;
    Node& alerting = ensureMember(config, "alerting");
    alerting.members = mapOrEmpty(values, "alertRelabelConfigs").members;
    const std::string prefix = memberText(memberOf(&values, "alertmanager"), "prefixURL");
    ensureMember(alerting, "alertmanagers") = isNonEmpty(ownEntries)
        ? *ownEntries
        : parseSnippetAt("- path_prefix: " + yaml::quoteScalar(prefix) + "\n  static_configs:\n  - targets:\n    - " +
                  joined(alertmanagers, "\n    - ", yaml::quoteScalar),
              keyNodeOf(values, "alertmanager"));
}

/// Converts the short form of `serverFiles.alerts`, which maps group names to rules, into a rule file.
void expandAlertGroups(Node& alerts)
{
    if (isNonEmpty(memberOf(&alerts, "groups")))
        return;
    Node file = parseSnippetAt("{groups: []}", alerts);
    for (const auto& [name, rules] : alerts.members) {
        if (rules.items.empty())
            continue;
        Node& group = ensureMember(file, "groups").items.emplace_back(parseSnippetAt("{}", name));
        setScalar(ensureMember(group, "name"), name.scalar + ".rules");
        ensureMember(group, "rules") = rules;
    }
    alerts = std::move(file);
}

} // namespace

bool isMockChartJob(const yaml::Node& job)
{
    return memberText(&job, "job_name") == "kubernetes-pods" && memberOf(&job, "relabel_configs") == nullptr;
}

void addPrometheusChartFiles(const HelmRelease& unmerged, const std::string& name,
    const std::vector<std::string>& alertmanagers, ManifestCluster& cluster)
{
    HelmRelease release = mergeLayers(unmerged, "serverFiles");
    addDefaults(release.values, parseSnippetAt(serverFileDefaults, release.values));
    Node files = mapOrEmpty(release.values, "serverFiles");
    expandAlertGroups(ensureMember(files, "alerts"));
    std::ranges::copy(mapOrEmpty(release.values, "ruleFiles").members, std::back_inserter(files.members));
    Node& config = ensureMember(files, "prometheus.yml");
    if (memberOf(&config, "global") == nullptr)
        ensureMember(config, "global") = mapOrEmpty(mapOrEmpty(release.values, "server"), "global");
    addChartJobs(release, ensureMember(config, "scrape_configs"), cluster);
    addChartAlerting(release.values, alertmanagers, config);

    Manifest configMap = makeChartObject(release, {}, "ConfigMap", name, files, {});
    for (const auto& [key, content] : files.members)
        configMap.files.merge(makeFileObject(release, "ConfigMap", name, key.scalar, content).files);
    configMap.files["prometheus.yml"].originalText.clear(); // it comes from several values
    cluster.objects.push_back(std::move(configMap));
    cluster.gaps.push_back({.reason = Gap::Reason::Skipped,
        .aspect = ServerAspect::Jobs,
        .location = release.location,
        .text = I18n::tr("HA Lab takes the defaults of the chart prometheus 29.27, without most of its scrape jobs.")});
}

} // namespace halab::deploy::kubernetes
