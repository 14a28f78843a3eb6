#pragma once

// Finds the promises that a trial cannot judge, because its nodes differ from the exported servers on the way to them.

#include "convert/cluster_nodes.h"
#include "export/promise.h"

#include <map>
#include <string>

namespace halab::export_trial {

/// Returns the reason for each promise that must not be tried with `cluster`, the nodes made from `deployment`.
std::map<exports::ExportPromise, std::string> findUntriedPromises(
    const deploy::Deployment& deployment, const convert::ClusterNodes& cluster);

} // namespace halab::export_trial
