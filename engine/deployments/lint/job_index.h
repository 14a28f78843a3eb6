#pragma once

// Finds the scrape jobs that a PromQL selector may match. Large clusters have hundreds of both jobs and alerts, so the
// lint rules must not compare each with each.

#include "promql/ast.h"
#include "settings/prometheus_setup.h"

#include <map>
#include <string_view>
#include <vector>

namespace halab::lint {

class JobIndex {
public:
    /// `setup` must outlive the index.
    explicit JobIndex(const deploy::PrometheusSetup& setup);

    /// Returns the jobs for which mayMatchJob() is true, in the order of the configuration.
    std::vector<const deploy::ScrapeJob*> jobsOf(const promql::VectorSelector& selector) const;

private:
    std::vector<const deploy::ScrapeJob*> m_all, m_unnamed;
    std::map<std::string_view, std::vector<const deploy::ScrapeJob*>> m_byName;
};

} // namespace halab::lint
