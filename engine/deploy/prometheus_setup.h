#pragma once

// What a Prometheus is told to do, as far as high availability depends on it. Unlike our own server's configuration it
// takes what any version knows: the files are other people's.

#include "base/time.h"
#include "deploy/place.h"
#include "prometheus/relabel/relabel.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::deploy {

/// Where targets come from: names that are written down, or somebody who is asked.
struct Targets {
    std::vector<Text> fixed; ///< "prometheus-1:9090"
    std::vector<Text> discovered; ///< "dns_sd_configs"
    std::vector<Text> lookedUp; ///< of these, names whose addresses are asked for: "tasks.alertmanager:9093"
    std::vector<std::string> files; ///< of these, patterns of lists: "targets/*.yml"
    std::set<std::string> listed; ///< in the lists that are at hand
    bool areListsKnown = false; ///< all of them are, and nobody else is asked
};

struct ScrapeJob {
    Text name;
    Targets targets;
    std::optional<Duration> interval; ///< its own
    /// All that it says but its name and its fixed targets, in one order: equal for jobs that do the same.
    std::string settings;
    std::string path = "/metrics"; ///< metrics_path; empty = a rule for labels may choose another one
    Place place;
    bool isShare = false; ///< hashmod: others scrape the rest
};

struct AlertmanagerTargets {
    Targets targets;
    std::string scheme = "http", pathPrefix;
    Text apiVersion; ///< empty = the release's own, which is v2 for all but old ones
    bool relabels = false; ///< targets may become others
    prometheus::RelabelConfigs alertRelabelling; ///< for these alone, after that for all; since 2.51
    bool isAlertRelabellingKnown = true;
    Place place;
};

struct AlertRule {
    Text name, expression;
    std::optional<Duration> holds; ///< for
    Place holdsPlace; ///< where it is written
    std::map<std::string, std::string> labels;
    std::string group;
    Place place;
};

struct PrometheusSetup {
    Place place;
    Duration scrapeInterval = std::chrono::minutes{1}; ///< 0 = not known
    Duration evaluationInterval = std::chrono::minutes{1};
    std::map<std::string, Text> externalLabels; ///< as written, "${REPLICA}"
    prometheus::RelabelConfigs alertRelabelling;
    bool isAlertRelabellingKnown = true;
    Place alerting; ///< the map that could hold `alert_relabel_configs` and does not; line 0 = there is none
    std::vector<AlertmanagerTargets> alertmanagers;
    std::vector<Text> ruleFiles;
    std::vector<Text> missingRuleFiles; ///< of them, where the folder is at hand and does not hold them
    std::vector<AlertRule> alerts;
    std::set<std::string> recordings; ///< the recording rules: name, expression, labels
    bool areRulesKnown = true; ///< false: a rule file is not at hand
    std::vector<ScrapeJob> jobs;
    bool areJobsKnown = true; ///< false: some stand in files that are not at hand
    std::vector<Place> sendsTo; ///< remote_write
    std::vector<Document> ruleResources = {}; ///< of an operator: what stands for rule files
};

/// Of a prometheus.yml of any version. Rules and jobs in other files are added by the two below.
PrometheusSetup readPrometheusSetup(const Document& document);
/// `groups` of a rule file, or of a resource that holds them.
void addRules(const yaml::Node& root, const std::string& file, PrometheusSetup& setup);
/// `scrape_configs` of either file.
void addJobs(const yaml::Node& root, const std::string& file, PrometheusSetup& setup);
/// Rules for labels of targets, samples or alerts; nothing if one of them is not understood.
std::optional<prometheus::RelabelConfigs> readRelabelling(const yaml::Node* list);

} // namespace halab::deploy
