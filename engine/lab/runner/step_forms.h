#pragma once

// Derives the suggested values in the GUI's forms from a step's `solve` actions, so that labs need not declare them.

#include "exercise/guide_view.h"

namespace halab::lab {

class Evidence;

/// Returns the values that the GUI's forms suggest during the step with index `step`; -1 means that no step is current.
/// They are derived from the steps' solutions. Omits what the student has to find out: the settings of a "diagnose"
/// step, and all actions that depend on a variable.
FormDefaultsView formSuggestionsFor(int step, const Evidence& evidence);

} // namespace halab::lab
