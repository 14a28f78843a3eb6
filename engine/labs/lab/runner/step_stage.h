#pragma once

#include "lab/evidence/evidence.h"

namespace halab::lab {

/// Returns the stage of `step`. If the step names no page, the page is the one on which its solution is carried out.
/// `anchor` is the event that has started the step's clock, or 0.
StepStage findStepStage(const Step& step, EventId anchor, const Evidence& evidence);

/// Returns what the picture and the pane show during `step`, with the lab's defaults filled in.
TopologyDisplayOptions findStepDisplay(const Step& step, const Exercise& exercise);

} // namespace halab::lab
