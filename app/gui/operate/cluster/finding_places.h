#pragma once

// Where in the picture a finding is to be seen.

#include "deploy/rules/finding.h"
#include "gui/session/node_mark.h"
#include "lab/exercise/snapshot.h"

#include <vector>

namespace halab::app {

struct FindingPlaces {
    NodeMarks nodes; ///< that it speaks of
    std::vector<lab::LinkView> missing; ///< ways that should be there
};

FindingPlaces placesOf(const deploy::lint::Finding& finding, const lab::Snapshot& snapshot);

} // namespace halab::app
