#pragma once

// Determines which nodes and links to highlight in the topology view for a finding of `check` or the drill.

#include "exercise/snapshot.h"
#include "gui/session/node_mark.h"
#include "lint/finding.h"

#include <vector>

namespace halab::app {

struct FindingHighlights {
    NodeMarks nodes; ///< the nodes among the finding's subjects
    std::vector<lab::LinkView> missingLinks; ///< alert or gossip links that should exist but don't
};

FindingHighlights highlightsForFinding(
    const std::string& rule, const std::vector<std::string>& subjects, const lab::Snapshot& snapshot);

} // namespace halab::app
