#pragma once

// Finds the scrape targets that exist only in a lab, and removes them for ExportOptions::keepsSampleJobs.

#include "base/result.h"
#include "deploy/deployment.h"

#include <set>
#include <string>

namespace halab::exports {

/// The scrape targets that are nodes of the lab itself, and that the servers use for nothing else. A mock is no
/// sample, because it is reached by the real address that it answers for.
struct SampleTargets {
    std::set<std::string> addresses;
    std::set<std::string> wholeJobs; ///< The jobs that have no other targets.
};

/// Returns no targets unless `deployment` is a lab, or the export of one.
SampleTargets findSampleTargets(const deploy::Deployment& deployment);

/// Removes `samples` from the files of each Prometheus. A job that has other targets keeps those.
Status removeSampleTargets(deploy::Deployment& deployment, const SampleTargets& samples);

} // namespace halab::exports
