#pragma once

// The edits that an export makes to a prometheus.yml so that its servers form a highly available pair.

#include "base/result.h"
#include "deploy/edited_yaml.h"
#include "export/plan.h"

#include <set>
#include <string>
#include <vector>

namespace halab::deploy {

/// Edits one server's prometheus.yml step by step. Each step preserves settings that are already correct.
struct PrometheusEdits {
    const Deployment& deployment;
    const Plan& plan;
    const Server& server; ///< The server that owns the file.
    EditedYaml file;
    std::set<std::string> ownLabels; ///< External labels that differ between servers with the same targets.
    bool isToldApart = false; ///< Site labels already distinguish all servers.
    std::vector<std::string> missingTargets = {}; ///< Output: file_sd files that are referenced but unavailable.
    std::vector<std::string> unsetLabels = {}; ///< Output: external labels that use a variable with an unknown value.

    Status addresses(); ///< Replaces the servers' addresses with their exported ones.
    Status targetFiles(const File& main); ///< Points file_sd_configs at the exported target files.
    Status oldKeys(); ///< Replaces settings that current releases reject.
    /// Sets evaluation_interval to the scrape_interval if only the latter is set.
    Status intervals();
    Status variables(); ///< Expands or escapes variables in external labels, because the export sets only REPLICA.
    /// Ensures that an external label distinguishes the servers. A shared file uses ${REPLICA} as its value.
    Status labels(bool isShared);
    Status labelDrop();
    Status alertmanagers(); ///< Ensures that alerts are sent to every Alertmanager.
    Status scrapes(); ///< Ensures that every exported server is scraped.
    Status ruleFiles(const File& main); ///< Points rule_files at the exported files.
    Status ruleFile(const std::string& ha); ///< Adds the file to rule_files unless an entry already matches it.

private:
    /// Returns the exported address of the server at `address`, or an empty string if there is none.
    std::string memberAt(const std::string& address) const;
    /// Returns the addresses of the group's members that are not in `listedAddresses`.
    std::vector<std::string> membersMissingIn(const Fleet& fleet, const std::set<std::string>& texts) const;
    /// Returns the target list with the most exported servers, among the plain jobs that scrape `metricsPath`. Returns
    /// nullptr if none of these lists has any.
    const YamlPath* listWithMost(const std::vector<YamlPath>& lists, const std::string& path) const;
    /// Returns whether an external label uses variables to distinguish replicas.
    bool isOfReplica(const std::string& label, const std::string& value) const;
};

} // namespace halab::deploy
