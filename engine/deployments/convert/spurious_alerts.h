#pragma once

// Prevents spurious alerts in a lab. Rules that detect missing series would fire there, because mocks expose only a
// few series.

#include "convert/cluster_note.h"
#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <set>
#include <string>
#include <vector>

namespace halab::convert {

/// Returns the names of the alerts that can fire when a series is missing.
std::set<std::string> findAbsenceAlerts(const deploy::Deployment& deployment);

/// Keeps absence alerts from firing: the mock targets are made to expose the series that those alerts expect. Adds
/// a note about this.
void addExpectedSeries(const deploy::Deployment& deployment, std::vector<lab::NodeSpec>& nodes, ClusterNotes& notes);

} // namespace halab::convert
