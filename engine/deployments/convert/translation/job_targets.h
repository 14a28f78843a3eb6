#pragma once

// Finds the targets of a user's scrape job, in the Prometheus configuration and in the files that it refers to.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::convert {

/// Targets from file_sd_configs files are added to a scrape job only until the job has this many targets. Further
/// targets from those files are left out, and no lab node imitates them.
inline constexpr std::size_t fileTargetsMax = 200;

/// Returns true if `file` is a list of targets in the format of `file_sd_configs`.
bool isTargetFile(const deploy::ServerFile& file);

/// Returns the job's target addresses as written. If relabelling redirects the job to one exporter, returns only that
/// address.
std::vector<deploy::SourceValue> targetsOfJob(const deploy::DeployedServer& server, const deploy::ScrapeJob& job);

/// Returns the hosts to which the server sends samples with remote_write.
std::vector<std::string> remoteWriteHosts(const deploy::DeployedServer& server);

} // namespace halab::convert
