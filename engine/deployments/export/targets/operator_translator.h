#pragma once

// Splits the exported files into the jobs, rules and target lists that the "operator" and "helm" targets embed.

#include "base/yaml.h"
#include "deploy/annotated_line.h"
#include "export/plan.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::exports {

/// One entry of scrape_configs.
struct EmbeddedJob {
    std::string name;
    yaml::Node node;
    deploy::AnnotatedLines lines; ///< Starting at "- job_name: …".
};
/// Returns the jobs of prometheus.yml and of its scrape_config_files, except those in ExportPlan::selection.
std::vector<EmbeddedJob> collectScrapeJobs(const ExportPlan& plan);

/// Returns the list of groups of a rule file, for use in a PrometheusRule.
deploy::AnnotatedLines embeddableRuleGroups(const ExportedFile& file);

/// The operator skips a PrometheusRule whose rules have more bytes than this.
inline constexpr std::size_t ruleResourceSizeMax = std::size_t{512} * 1024;

/// The content of one PrometheusRule. Each file needs its own, because group names must be unique in a resource.
struct EmbeddedRuleFile {
    std::string name; ///< Unique, and valid in the name of a resource.
    deploy::AnnotatedLines groups;
    bool isGenerated = false;
};
/// Returns the rule files that the export owns, sorted by name. Splits a large file between its groups.
std::vector<EmbeddedRuleFile> collectRuleFiles(const ExportPlan& plan);
/// Adds an error for each group that is too large for the operator.
void reportOversizedRuleGroups(const ExportPlan& plan, ExportResult& out);

/// Returns a file as an entry of a ConfigMap or Secret: "  nodes.yml: |" followed by the content.
deploy::AnnotatedLines fileEntry(const std::string& key, deploy::AnnotatedLines content);
/// Returns the file_sd target files as ConfigMap entries.
deploy::AnnotatedLines targetFileEntries(const ServerGroup& prometheus);

/// Converts `text` to a part of a resource name that is not in `taken`, and adds it there.
std::string claimResourceName(std::string_view text, std::set<std::string>& taken);
bool isAddressOfGroup(const ServerGroup& group, const std::string& address);
/// Returns whether a job or an `alertmanagers` entry has any *_sd_configs.
bool usesServiceDiscovery(const yaml::Node& job);
/// Returns whether a job has only static targets, and all of them are exported servers.
bool isSelfMonitoringJob(const ExportPlan& plan, const yaml::Node& job);
/// Returns a YAML comment that explains why there are three Alertmanagers, or an empty string for any other count.
std::string threeReplicasComment(const ServerGroup& alertmanagers);
/// Returns the field `shards`, or an empty string if there is only one.
std::string shardsYaml(const ServerGroup& group, std::size_t indent);
void appendLines(deploy::AnnotatedLines& to, deploy::AnnotatedLines more);

} // namespace halab::exports
