#pragma once

// Rules that notice missing series would fire in a lab, whose stand-ins have only a few series of their own.

#include "deploy/deployment.h"
#include "exercise/exercise.h"

#include <set>
#include <string>
#include <vector>

namespace halab::deploy {

/// The names of the alerts that fire when a series is missing.
std::set<std::string> alertsOfAbsence(const Deployment& deployment);

/// The stand-ins for targets get the series that these alerts ask for.
void addMissedSeries(const Deployment& deployment, std::vector<lab::NodeSpec>& nodes, std::vector<std::string>& notes);

} // namespace halab::deploy
