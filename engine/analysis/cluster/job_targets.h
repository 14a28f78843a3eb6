#pragma once

// Whom a job of somebody's Prometheus asks: the targets that stand in its configuration, and in the files that it
// names.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// So many targets of a job get a stand-in, where they stand in files.
inline constexpr std::size_t listedTargetsMax = 200;

/// A file of targets, as `file_sd_configs` names them.
bool isTargetFile(const File& file);

/// Addresses as they are written. Where the relabelling leads all of a job to one exporter, that one.
std::vector<Text> targetsOfJob(const Server& server, const ScrapeJob& job);

/// Hosts that its remote_write sends samples to.
std::vector<std::string> storesOf(const Server& server);

} // namespace halab::deploy
