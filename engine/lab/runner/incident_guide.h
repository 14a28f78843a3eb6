#pragma once

// Adapts the Runner's view to an incident.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

namespace halab::lab {

/// Removes what depends on the cause while the incident is open, and adds the debrief once it is over. The exercise of
/// `evidence` must have an incident.
void adaptGuideToIncident(GuideView& guide, const Evidence& evidence);

} // namespace halab::lab
