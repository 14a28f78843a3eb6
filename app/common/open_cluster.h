#pragma once

// `halab FILE|FOLDER`: whatever a source of deploy/ can read, as a lab folder that can be opened.

#include "analysis/cluster/cluster.h"
#include "base/result.h"

#include <string>
#include <vector>

namespace halab::app {

/// The folder of a cluster to play with: the one that is named if it holds a lab.yaml, otherwise one below the user's
/// data that is written from these files and folders. The same paths give the same folder. The files themselves are
/// only read. `notes`: what was left out, and what is played by stand-ins. Errors have the user's file and line.
Result<std::string> openAsCluster(const std::vector<std::string>& paths, std::vector<std::string>* notes = nullptr);

/// Writes a cluster below the user's data, and returns its folder: the same one for the same title and key, unless
/// somebody has changed it there.
Result<std::string> layOutCluster(
    const deploy::ClusterFiles& cluster, const std::string& title, const std::string& key);

/// Where those are kept that the program has written: halab/clusters in the user's data.
std::string clustersFolder();
/// Whether a folder is one of these: nobody else has written it.
bool isWrittenCluster(const std::string& folder);

} // namespace halab::app
