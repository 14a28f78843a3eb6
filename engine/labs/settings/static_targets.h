#pragma once

// Lists the static scrape targets of a prometheus.yml, with the labels that their series get.

#include "base/yaml.h"
#include "model/labels.h"
#include "model/matcher.h"
#include "prometheus/relabel/relabel.h"
#include "settings/exporters.h"
#include "settings/prometheus_setup.h"

#include <cstddef>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace halab::deploy {

struct StaticTarget {
    /// The job's name, and the indexes in its static_configs and their targets. An export keeps all three.
    using Position = std::tuple<std::string, std::size_t, std::size_t>;

    Position position;
    std::string address; ///< As the file has it.
    model::Labels labels; ///< After relabelling.
    std::shared_ptr<const prometheus::RelabelConfigs> metricRelabelling;
    std::string scrapedAddress = {}; ///< After relabelling.
    std::string request = {}; ///< Equal for targets of one job that are scraped at the same URL.
    TargetProgram program = {};
};

struct LocatedTarget {
    StaticTarget target;
    SourceLocation location;
};

/// Returns the targets that relabelling keeps. If `addsDefaultPort` is true, an address without a port gets that of its
/// scheme, as in Prometheus 2. `findServer` is passed to identifyProgram().
std::vector<StaticTarget> listStaticTargets(
    const std::vector<ScrapeJob>& jobs, bool addsDefaultPort = false, const ServerLookup& findServer = {});

/// Returns the targets of `job` that relabelling keeps, with their places. Omits those that a template supplies.
std::vector<LocatedTarget> locateStaticTargets(const ScrapeJob& job);

/// Targets of one job that rules and routes treat alike, so that one of them can be evaluated for all.
struct TargetClass {
    std::string job;
    model::Labels labels; ///< Those of the first target.
    std::vector<std::string> addresses = {};
    std::set<TargetProgram> programs = {};
};

/// Groups the targets that differ only in their label `instance`, unless one of `matchers` tells them apart.
std::vector<TargetClass> classifyTargets(
    const std::vector<StaticTarget>& targets, std::vector<model::Matcher> matchers);

/// Returns true if all scraped series come from static targets, and keep the labels that the files give these.
bool areTargetLabelsKnown(const PrometheusSetup& setup);

} // namespace halab::deploy
