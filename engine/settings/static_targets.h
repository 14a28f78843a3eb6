#pragma once

// Lists the static scrape targets of a prometheus.yml, with the labels that their series get.

#include "base/yaml.h"
#include "model/labels.h"
#include "prometheus/relabel/relabel.h"
#include "settings/prometheus_setup.h"

#include <cstddef>
#include <memory>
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
};

/// Returns the targets that relabelling keeps. If `addsDefaultPort` is true, an address without a port gets that of its
/// scheme, as in Prometheus 2.
std::vector<StaticTarget> listStaticTargets(const std::vector<ScrapeJob>& jobs, bool addsDefaultPort = false);

} // namespace halab::deploy
