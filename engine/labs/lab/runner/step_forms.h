#pragma once

// Derives the suggested values in the GUI's forms from a step's `solve` actions, so that labs need not declare them.

#include "exercise/guide_view.h"

namespace halab::lab {

class Evidence;

/// Returns the values that the GUI's forms suggest during the exercise step with index `step` (-1 if no step is
/// current). The values come from the steps' solutions. To avoid revealing answers, ignores the settings changed in a
/// step that hides its cause and has no hint that shows them, and all solution actions that depend on a lab variable.
FormDefaultsView formSuggestionsFor(int step, const Evidence& evidence);

} // namespace halab::lab
