#pragma once

// Applies the `edits` of an incident's cause or oddity to the nodes before they start. The editor therefore knows no
// earlier version with which a student could compare.

#include "exercise/exercise.h"
#include "exercise/map_reader.h"

#include <vector>

namespace halab::lab::loading {

/// Applies the key `edits` of `fields`, if it is there.
void applyIncidentEdits(MapReader& fields, std::vector<NodeSpec>& nodes, Reading& reading);

/// Returns the actions that turn the running nodes `edited` into `original`, with their reloads and restarts.
std::vector<Action> makeUndoActions(const std::vector<NodeSpec>& original, const std::vector<NodeSpec>& edited);

} // namespace halab::lab::loading
