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

/// Extracts the external labels, intervals and scrape jobs from the export's prometheus.yml, for use in Prometheus
/// Operator resources.
class OperatorTranslator {
public:
    /// Parses the prometheus.yml in `plan`. Adds a note to `out` for each setting that cannot be translated for the
    /// Prometheus Operator.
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
        /// True if the scrape job has only static targets and basic settings. It can then be exported as a ScrapeConfig
        /// resource of the Prometheus Operator.
        bool isSimple = false;
        /// True if all targets of this scrape job are the export's own Prometheus servers and Alertmanagers.
        bool isSelfMonitoring = false;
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
