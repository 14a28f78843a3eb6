#pragma once

// Determines which nodes and links to highlight in the topology view for a lint finding.

#include "check/finding.h"
#include "exercise/snapshot.h"
#include "gui/session/node_mark.h"

#include <vector>

namespace halab::app {

struct FindingPlaces {
    NodeMarks nodes; ///< the nodes that the finding's message names
    std::vector<lab::LinkView> missing; ///< alert or gossip links that should exist but don't
};

FindingPlaces placesOf(const deploy::lint::Finding& finding, const lab::Snapshot& snapshot);

} // namespace halab::app
