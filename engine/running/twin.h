#pragma once

// A running cluster as a cluster of one's own, to rehearse a failure: with the same configurations, rules and flags,
// the alerts that fire now, the silences, and the connections that fail. Receivers and targets are played by stand-ins,
// as in every such cluster.

#include "analysis/causes/subject.h"
#include "analysis/cluster/cluster.h"
#include "base/result.h"
#include "running/observation.h"

#include <string>

namespace halab::running {

/// The files of a lab folder. What the servers did not tell is filled in, and the notes say so. Errors are those of
/// deploy::clusterOf().
Result<deploy::ClusterFiles> twinOf(const Observation& observation, const std::string& title);

/// The same for a drill, which brings its own alerts and silences. Its places are the servers' pages.
Result<deploy::Subject> subjectOf(const Observation& observation);

} // namespace halab::running
