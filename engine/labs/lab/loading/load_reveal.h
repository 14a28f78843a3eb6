#pragma once

// Reads the top-level key `reveal` of lab.yaml, which gives a lab its calm view.

#include "exercise/exercise.h"
#include "exercise/map_reader.h"

namespace halab::lab::loading {

/// Sets StepStage::calm and StepStage::button of all steps, if `fields` has the key. Call it after the nodes and the
/// steps have been read.
void readReveal(MapReader& fields, Exercise& out, Reading& reading);

} // namespace halab::lab::loading
