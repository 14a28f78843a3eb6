#pragma once

// What an export changes in a prometheus.yml, so that two servers with it are a pair.

#include "base/result.h"
#include "deploy/edited_yaml.h"
#include "export/plan.h"

#include <set>
#include <string>
#include <vector>

namespace halab::deploy {

/// One file on its way. Each step leaves alone what is there already.
struct PrometheusEdits {
    const Deployment& deployment;
    const Plan& plan;
    const Server& server; ///< whose file it is
    EditedYaml file;
    std::set<std::string> ownLabels; ///< external labels that differ between servers which scrape the same
    bool isToldApart = false; ///< by labels of sites
    std::vector<std::string> missingTargets = {}; ///< lists that the configuration names, and nobody has
    std::vector<std::string> unsetLabels = {}; ///< external labels with a variable whose value is not known

    Status addresses(); ///< the names that the servers have there
    Status targetFiles(const File& main); ///< lists of targets that lie beside the configuration
    Status oldKeys(); ///< that current releases refuse
    Status intervals();
    Status variables(); ///< in external labels
    Status labels(bool isShared); ///< that tell the servers apart; a shared file has a variable for them
    Status labelDrop(); ///< these labels, from alerts
    Status alertmanagers(); ///< all of them are told
    Status scrapes(); ///< all servers are watched
    Status ruleFiles(const File& main); ///< are where the export has them
    Status ruleFile(const std::string& ha); ///< is read

private:
    std::string memberAt(const std::string& address) const;
    std::vector<std::string> membersMissingIn(const Fleet& fleet, const std::set<std::string>& texts) const;
    const YamlPath* listWithMost(const std::vector<YamlPath>& lists, const std::string& path) const;
    bool isOfReplica(const std::string& label, const std::string& value) const;
};

} // namespace halab::deploy
