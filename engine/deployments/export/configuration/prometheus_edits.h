#pragma once

// The edits that an export makes to a prometheus.yml so that its servers form a highly available pair.

#include "base/result.h"
#include "deploy/yaml_editor.h"
#include "export/plan.h"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::exports {

/// Edits one server's prometheus.yml step by step. Each step preserves settings that are already correct.
struct PrometheusConfigEditor {
    const deploy::Deployment& deployment;
    const ExportPlan& plan;
    const deploy::DeployedServer& server; ///< The server that owns the file.
    deploy::YamlEditor file;
    std::set<std::string> replicaLabelNames; ///< External labels that differ between servers with the same targets.
    /// True if the external labels that identify a site already differ between all servers.
    bool hasUniqueSiteLabels = false;
    std::vector<std::string> missingFiles = {}; ///< Output: the paths and globs that match no available file.
    /// What the input has in place of each scrape target, by the job's name and the exported address.
    std::map<std::pair<std::string, std::string>, std::string> originalTargets = {};

    Status rewriteAddresses(); ///< Replaces the servers' addresses with their exported ones.
    Status rewriteFilePaths(); ///< Points rule_files, scrape_config_files and file_sd_configs at the exported files.
    Status removeEmptySections(); ///< Removes the keys without a value that later steps may add.
    Status migrateObsoleteSettings(); ///< Replaces settings that the export's release rejects.
    /// Lets Prometheus 3 read the targets that Prometheus 2 has read, whatever their Content-Type is.
    Status addFallbackProtocols();
    /// Sets evaluation_interval to the scrape_interval if only the latter is set.
    Status addEvaluationInterval();
    /// Expands or escapes the environment variables in external labels. This is needed because REPLICA is the only
    /// variable that the export sets for the servers.
    Status resolveLabelVariables();
    /// Ensures that an external label distinguishes the Prometheus replicas. `isShared` means that the replicas share
    /// this configuration file. The label's value is then ${REPLICA}.
    Status ensureReplicaLabel(bool isShared);
    Status addMissingAlertmanagers(); ///< Ensures that alerts are sent to every Alertmanager.
    Status addSelfMonitoringTargets(); ///< Ensures that every exported server is scraped.
    /// Keeps the label `instance` of servers that get another address. See instance_labels.cpp.
    Status keepInstanceLabels();
    /// Adds the file to rule_files unless an entry already matches it.
    Status addRuleFile(const std::string& fileName);

private:
    /// Rewrites one list of paths and globs. `folder` is put before each.
    Status rewritePathList(const deploy::YamlPath& list, const std::string& folder);
    /// Returns the exported address of the server at `address`, or an empty string if there is none.
    std::string translateAddress(const std::string& address) const;
    /// Returns the "host:port" address of each server in `group`, omitting the addresses that are already in
    /// `listedAddresses`.
    std::vector<std::string> missingAddresses(
        const ServerGroup& group, const std::set<std::string>& listedAddresses) const;
    /// Chooses the list of scrape targets to extend with the missing exported servers. Returns the list that already
    /// has the most exported servers, or nullptr if no list has any. A list qualifies only if its job scrapes
    /// `metricsPath` without extra labels, relabelling, TLS or authentication.
    const deploy::YamlPath* findListWithMostServers(
        const std::vector<deploy::YamlPath>& lists, const std::string& metricsPath) const;
    /// Returns whether an external label uses variables to distinguish replicas.
    bool isReplicaLabel(const std::string& label, const std::string& value) const;
};

/// Returns the address of an exported server as a line of a YAML list.
std::string addressItem(const std::string& address);

/// Returns the name and port of the exported server at `address`, or an empty string.
std::string serverInstanceAt(const ExportPlan& plan, const std::string& address);

/// Scrapes the exported servers with the labels that the input's monitors gave the old ones, if a rule needs them. See
/// server_monitors.cpp.
Status keepLabelsOfServerMonitors(PrometheusConfigEditor& editor);

/// Returns true if a rule selects series by the name of this job. See server_monitors.cpp.
bool isJobNamedByRules(const deploy::PrometheusSetup& setup, const std::string& job);

} // namespace halab::exports
