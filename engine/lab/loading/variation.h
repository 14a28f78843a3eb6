#pragma once

// Loads an exercise modified for a “What if” fork or for one value of a slider. pilot/variation_run.h runs it.

#include "exercise/exercise.h"
#include "host/disk.h"

namespace halab::lab {

/// Identifies a what-if run of a lab: either one of its forks (alternative actions from some step on), or one value of
/// a step's slider.
struct Variation {
    std::string labFolder = {}, timing = {};
    std::uint64_t seed = 0;
    std::size_t index = 0; ///< Index of the fork, or of the step that has the slider.
    std::optional<std::size_t> sliderValueIndex = {}; ///< Index into the slider's values; std::nullopt for a fork.
};

/// Loads the exercise for a what-if run. Applies the slider value, if any, to the nodes, and keeps only the selected
/// fork, whose actions replace the solution of the step where it starts. Sets Exercise::picture to the diagram settings
/// with which to display the run.
Result<Exercise> loadVariation(const Disk& disk, const Variation& variation);

/// Applies `value` to those `nodes` that the slider controls. Returns an error if one is missing or rejects the value.
Status applySliderValue(const Slider& slider, const std::string& value, std::vector<NodeSpec>& nodes);

} // namespace halab::lab
