#pragma once

// Where in the picture a finding is to be seen.

#include "check/finding.h"
#include "exercise/snapshot.h"
#include "gui/session/node_mark.h"

#include <vector>

namespace halab::app {

struct FindingPlaces {
    NodeMarks nodes; ///< that it speaks of
    std::vector<lab::LinkView> missing; ///< ways that should be there
};

FindingPlaces placesOf(const deploy::lint::Finding& finding, const lab::Snapshot& snapshot);

} // namespace halab::app
