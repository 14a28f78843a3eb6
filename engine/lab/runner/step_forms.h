#pragma once

// Derives from a step's `solve` actions what the GUI's forms suggest, so that labs need not declare it.

#include "exercise/guide_view.h"

namespace halab::lab {

class Evidence;

/// Returns the suggestions for the step with index `step`, or for no current step if it is -1. Omits what the student
/// has to find out: the settings of a "diagnose" step, and all actions that depend on a variable.
FormDefaultsView formSuggestionsFor(int step, const Evidence& evidence);

} // namespace halab::lab
