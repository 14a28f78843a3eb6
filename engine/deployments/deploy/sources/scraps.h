#pragma once

// Finds scraps: parts of a configuration that describe no server, such as a route, a rule file, a lone resource or a
// few Helm values. `halab check` completes them in memory, and reports what follows from them alone.

#include "deploy/sources/source.h"

#include <map>
#include <string>
#include <vector>

namespace halab::deploy {

struct Scrap {
    enum class Kind {
        Routing, ///< A part of an alertmanager.yml.
        AlertmanagerConfig,
        PrometheusConfiguration, ///< A prometheus.yml, or a part of one.
        Rules, ///< A rule file, or its groups or rules.
        RuleResource,
        Monitor, ///< A ServiceMonitor, PodMonitor, Probe or ScrapeConfig.
        HelmValues,
    };

    Kind kind = Kind::Routing;
    SourceLocation location;
    /// The scrap as a whole alertmanager.yml, prometheus.yml or rule file. Nodes that HA Lab added have the line 0.
    /// Null for Kind::Monitor, and for Kind::HelmValues without the configuration of Alertmanager.
    yaml::Node completed = {};
    bool isInManifest = false;
    std::string nameSpace = {}; ///< Of a resource, if it names one.
    std::map<std::string, std::string> labels = {}; ///< Of a resource.
};

/// Returns the scraps among the files of `input`. Returns none if there are more than ten files, as in a repository,
/// and skips files over 256 KiB. A file that a reader has used can be a scrap too.
std::vector<Scrap> findScraps(const DeploymentInput& input);

/// Returns the gap that says what `scrap` is, and names the file that would tell more.
Gap describeScrap(const Scrap& scrap);

} // namespace halab::deploy
