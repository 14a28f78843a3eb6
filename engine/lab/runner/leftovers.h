#pragma once

// What a student has switched off although no step asked for it: a node that is away, a link that is cut. It may spoil
// this step or a later one, and the texts of their checks cannot know that.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <functional>
#include <vector>

namespace halab::lab {

/// Whether the exercise wanted what this event tells of.
using IsWanted = std::function<bool(const Event& command)>;

/// Each with its cure, nodes first.
std::vector<Obstacle> leftovers(const Evidence& evidence, const IsWanted& isWanted);

/// Of a node that is away, with what brings it back.
Obstacle absenceOf(const std::string& node, const Evidence& evidence);

} // namespace halab::lab
