#pragma once

// Lists where the input gets its series from, and whether the export still does. See lost_alerts.h.

#include "export/configuration/sample_jobs.h"
#include "export/plan.h"
#include "export/review/alert_fate.h"
#include "export/target.h"
#include "promql/ast.h"

#include <set>
#include <string>
#include <vector>

namespace halab::exports {

/// A scrape job, a monitor or an exporter of a chart.
struct SeriesSource {
    std::string job; ///< The label `job` of its series.
    bool isJobCertain = true; ///< False for a monitor. Its name is only the usual value of that label.
    std::vector<std::string> metricPrefixes = {}; ///< What the names of its metrics start with. Empty if unknown.
    bool isServers = false; ///< It scrapes only Prometheus servers and Alertmanagers.
    AlertFate fate = AlertFate::Kept;
    std::string reason = {}; ///< A translated sentence, unless the source is kept.
    bool isSample = false; ///< A sample job that was left out. It counts only for a selector that finds no other job.
};

/// Returns the sources of `input` with their fates, and those with which `exported` scrapes its own servers.
/// `omittedSamples` were removed from `input` before.
std::vector<SeriesSource> findSeriesSources(const deploy::Deployment& input, const deploy::Deployment& exported,
    const ExportPlan& plan, const std::vector<MissingValue>& missingValues, const SampleTargets& omittedSamples);

/// Returns the fate of the series that `selector` selects. AlertVerdict::alert is empty.
/// A job that waits for a value counts only if it is among `readJobs`, or if that is empty.
AlertVerdict judgeSelector(const promql::VectorSelector& selector, const std::vector<SeriesSource>& sources,
    const std::set<std::string>& readJobs);

} // namespace halab::exports
