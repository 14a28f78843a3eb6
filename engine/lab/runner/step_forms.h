#pragma once

// What the window's forms propose for a step. No lab has to say it: it follows from the step's `solve`.

#include "exercise/guide_view.h"

namespace halab::lab {

class Evidence;

/// `step` counts from 0; -1: there is no current one. Keeps quiet about what the student has to find: the places of a
/// step of the kind "diagnose", and all actions that depend on a variable.
FormsView formsFor(int step, const Evidence& evidence);

} // namespace halab::lab
