#pragma once

// An exercise as it is for a “What if”, or for one value of a slider. pilot/variation_run.h plays it.

#include "exercise/exercise.h"
#include "host/disk.h"

namespace halab::lab {

struct Variation {
    std::string labFolder = {}, timing = {};
    std::uint64_t seed = 0;
    std::size_t index = 0; ///< of a fork, or of the step that has the slider
    std::optional<std::size_t> value = {}; ///< the slider's place; none: it is a fork
};

/// Its nodes have the slider's value, and its only fork is the one to be played: the step from which that
/// begins has its actions as the solution. The picture of the exercise is the one to be shown.
Result<Exercise> loadVariation(const Disk& disk, const Variation& variation);

/// Gives the slider's nodes among `nodes` a value. The error says why one of them cannot have it.
Status setValue(const Slider& slider, const std::string& value, std::vector<NodeSpec>& nodes);

} // namespace halab::lab
