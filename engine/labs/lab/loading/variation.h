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
    /// Selects the what-if variant. If `sliderValueIndex` is set, this is the index of the step that has the slider.
    /// Otherwise it is an index into Exercise::forks.
    std::size_t index = 0;
    /// For a what-if run chosen with a slider, the index of the slider's value. std::nullopt for a run that plays one
    /// of Exercise::forks.
    std::optional<std::size_t> sliderValueIndex = {};
    LabPart part = LabPart::Long;
};

/// Loads the exercise, modified for a what-if run. Replaces one step's solution with the alternative actions (the fork)
/// that `variation` selects, and drops the other forks. If `variation` selects a slider value, applies that value to
/// the nodes' settings. Sets Exercise::picture to the diagram settings for the run.
Result<Exercise> loadVariation(const Disk& disk, const Variation& variation);

/// Sets the slider's flag or file setting to `value` on each node that the slider names. Returns an error if such a
/// node is missing or the value cannot be set.
Status applySliderValue(const Slider& slider, const std::string& value, std::vector<NodeSpec>& nodes);

} // namespace halab::lab
