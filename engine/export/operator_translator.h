#pragma once

// Translates a prometheus.yml into the settings of prometheus-operator, which generates that file itself. Used by the
// "operator" and "helm" export targets.

#include "base/yaml.h"
#include "deploy/annotated_line.h"
#include "export/plan.h"
#include "export/target.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

/// Provides the external labels, intervals and scrape jobs of a planned prometheus.yml for the operator.
class OperatorTranslator {
public:
    /// Parses the plan's prometheus.yml, and reports the settings that it cannot translate in `out`.
    OperatorTranslator(const ExportPlan& plan, ExportResult& out);

    /// Returns the externalLabels and replicaExternalLabelName fields.
    std::string externalLabelsYaml() const;
    /// Returns the scrapeInterval, scrapeTimeout and evaluationInterval fields that the configuration sets. A timeout
    /// of 10s is the operator's default, and is omitted unless `includeDefaultTimeout` is true.
    std::string intervalsYaml(bool includeDefaultTimeout) const;

    /// One entry of scrape_configs.
    struct Job {
        std::string name;
        /// The parsed job. Owned by the translator.
        const yaml::Node* node = nullptr;
        AnnotatedLines text; ///< Source lines, starting at "- job_name: …".
        bool isSimple = false; ///< Has only static targets and basic settings, so it can be written as a ScrapeConfig.
        bool isSelfMonitoring = false; ///< Scrapes only the exported servers.
    };
    const std::vector<Job>& jobs() const { return m_jobs; }

private:
    /// The parsed prometheus.yml.
    yaml::Node m_root;
    std::vector<Job> m_jobs;
};

/// Returns the lines of the list under the top-level `key`, without their common indentation.
AnnotatedLines topLevelListItems(const AnnotatedLines& file, std::string_view key);
/// Returns the file_sd target files as ConfigMap entries: "  nodes.yml: |" followed by the content.
AnnotatedLines targetFileEntries(const ServerGroup& prometheus);
/// Returns the groups of all rule files, with an empty line between files.
AnnotatedLines collectRuleGroups(const ServerGroup& prometheus, bool includeGeneratedRules);

/// Returns the group's flags as the externalUrl, routePrefix and additionalArgs fields of a Prometheus or Alertmanager
/// resource. Omits the retention flags and the flags that the operator sets itself.
std::string operatorFlagsYaml(const ServerGroup& group);
/// Returns the `secrets` field that mounts the secret files, or an empty string if `names` is empty.
std::string operatorSecretsYaml(const std::vector<std::string>& names);
/// Returns a YAML comment that explains why there are three Alertmanagers, or an empty string for any other count.
std::string threeReplicasComment(const ServerGroup& alertmanagers);

std::string indentedText(std::string_view text, std::size_t spaces);

} // namespace halab::deploy
