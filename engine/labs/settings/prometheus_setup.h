#pragma once

// The parts of a Prometheus configuration that matter for high availability. Unlike the parser of our own server, this
// one accepts the settings of any release, because it reads users' files.

#include "base/edit/yaml_path.h"
#include "base/time.h"
#include "prometheus/relabel/relabel.h"
#include "settings/source_value.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::deploy {

/// The static targets and service discovery settings of a scrape job or an `alertmanagers` entry.
struct TargetSources {
    std::vector<SourceValue> staticTargets; ///< The target addresses from static_configs, such as "prometheus-1:9090".
    std::vector<SourceValue> discoveryKeys; ///< The service discovery keys in use, such as "dns_sd_configs".
    /// A and AAAA names from dns_sd_configs, with port: "tasks.alertmanager:9093".
    std::vector<SourceValue> dnsTargets;
    std::vector<std::string> fileSdPatterns; ///< File patterns from file_sd_configs: "targets/*.yml".
    std::set<std::string> fileSdTargets; ///< Targets listed in the available file_sd files.
    bool isFileSdComplete = false; ///< True if all file_sd files were read and no other service discovery is used.
};

/// A port of a Prometheus or Alertmanager pod that a ServiceMonitor or PodMonitor selects.
struct MonitorTarget {
    std::string server; ///< See DeployedServer::name.
    model::Labels labels; ///< The target's labels after the operator's and the monitor's relabelling.
    bool isSidecar = false; ///< The port belongs to another container, so it lacks the server's metrics.
};

/// One entry of the `endpoints` of a ServiceMonitor or PodMonitor.
struct MonitorEndpoint {
    std::vector<MonitorTarget> targets = {};
    std::string path = {}; ///< Empty if a chart derives it from the server's route prefix.
    std::optional<Duration> interval = {};
    prometheus::RelabelConfigs metricRelabelling = {};
};

/// One entry of a job's `static_configs`.
struct StaticGroup {
    std::vector<std::string> addresses;
    std::map<std::string, std::string> labels;
};

struct ScrapeJob {
    SourceValue name;
    TargetSources targets;
    std::optional<Duration> interval; ///< The job's own scrape_interval, or std::nullopt if it is missing or invalid.
    /// All settings except the name and the static targets, in canonical form. Used to compare jobs regardless of key
    /// order and formatting.
    std::string canonicalSettings;
    /// The job's metrics_path. Empty if the path is unknown because relabelling or a template may change it.
    std::string metricsPath = "/metrics";
    SourceLocation location;
    bool isSharded = false; ///< True if the job uses hashmod, so other servers scrape the remaining targets.
    /// The endpoints at which a monitor finds servers of the deployment. std::nullopt if the files do not show them.
    std::optional<std::vector<MonitorEndpoint>> monitorEndpoints = std::vector<MonitorEndpoint>();
    edit::YamlPath path = {}; ///< Its place in the document. Empty for the job of an operator's resource.
    std::string scheme = "http";
    std::vector<StaticGroup> staticGroups = {};
    /// The fixed address that relabelling writes to __address__. Such a job queries an exporter about its targets.
    std::optional<std::string> exporterAddress = {};
    /// `relabel_configs` and `metric_relabel_configs`. std::nullopt if invalid, or if the job has no static groups.
    std::optional<prometheus::RelabelConfigs> relabelling = {}, metricRelabelling = {};
    bool honorsLabels = false;

    /// Returns the addresses of all static groups.
    std::vector<std::string> staticAddresses() const;
    /// Returns the static addresses, or the exporter that the job queries about them.
    std::vector<std::string> scrapedAddresses() const;
};

/// One entry of `alerting.alertmanagers`.
struct AlertmanagerTargets {
    TargetSources targets;
    std::string scheme = "http", pathPrefix;
    /// The value of `api_version`. If empty, the release's default applies, which is v2 except in old releases.
    SourceValue apiVersion;
    bool relabelsTargets = false; ///< True if relabel_configs may rewrite the targets.
    std::string discoveryProblem = {}; ///< Why this entry finds no Alertmanager. Empty if it may find one.
    /// The alert_relabel_configs of this `alertmanagers` entry. They apply after the global alert relabelling.
    /// Supported since Prometheus 2.51.
    prometheus::RelabelConfigs alertRelabelling;
    bool isAlertRelabellingKnown = true;
    SourceLocation location;
};

struct AlertRule {
    SourceValue name, expression;
    std::optional<Duration> forDuration; ///< The rule's `for` clause.
    SourceLocation forLocation; ///< Location of the `for` value.
    std::map<std::string, std::string> labels;
    std::string group;
    SourceLocation location;
    std::optional<Duration> groupInterval = {}; ///< The `interval` of the rule's group, if it has one.
};

/// What was read from a prometheus.yml and the rule and scrape files that it refers to.
struct PrometheusSetup {
    SourceLocation location;
    Duration scrapeInterval = std::chrono::minutes{1}; ///< The global scrape_interval, or zero if it is unknown.
    Duration evaluationInterval = std::chrono::minutes{1};
    /// The `external_labels`, by name. Variables in the values, such as "${REPLICA}", are left unexpanded.
    std::map<std::string, SourceValue> externalLabels;
    prometheus::RelabelConfigs alertRelabelling;
    bool isAlertRelabellingKnown = true;
    /// The location of the `alerting` map in prometheus.yml, used for inserting `alert_relabel_configs`. Its line
    /// number is 0 if the map is missing or already has `alert_relabel_configs`.
    SourceLocation alertingLocation;
    std::vector<AlertmanagerTargets> alertmanagers;
    std::vector<SourceValue> ruleFiles;
    /// The `rule_files` entries that are known to match no file. An entry is listed only if the folder that it points
    /// into was read.
    std::vector<SourceValue> missingRuleFiles;
    std::vector<AlertRule> alerts;
    /// The server's recording rules. Each rule is encoded as one string of its name, expression and labels.
    std::set<std::string> recordingRules;
    /// True if all of the server's rules are known. False if some may be missing, for example because a rule file is
    /// unreadable or the selected PrometheusRule resources are uncertain.
    bool areRulesKnown = true;
    std::vector<ScrapeJob> jobs;
    /// True if `jobs` is complete. False if there may be more scrape jobs, for example in unavailable files or operator
    /// resources.
    bool areJobsKnown = true;
    std::vector<SourceLocation> remoteWriteLocations; ///< The source location of each remote_write entry.
    std::vector<SourceDocument> ruleResources = {}; ///< Operator resources that take the place of rule files.
};

/// Parses a prometheus.yml of any release. Use addRules() and addJobs() for the files that it refers to.
PrometheusSetup readPrometheusSetup(const SourceDocument& document);
/// Adds the rules under `groups` of a rule file or rule resource to `setup`.
void addRules(const yaml::Node& root, const std::string& file, PrometheusSetup& setup);
/// Returns the `scrape_configs` of a parsed file that has no name.
std::vector<ScrapeJob> readJobs(const yaml::Node& root);
/// Adds the `scrape_configs` of a prometheus.yml or a separate scrape config file to `setup`.
void addJobs(const yaml::Node& root, const std::string& file, PrometheusSetup& setup);
/// Parses a list of relabelling rules for targets, samples or alerts. Returns std::nullopt if any rule is invalid.
std::optional<prometheus::RelabelConfigs> readRelabelling(const yaml::Node* list);

} // namespace halab::deploy
