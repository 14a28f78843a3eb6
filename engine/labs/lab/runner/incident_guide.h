#pragma once

// Adapts the Runner's view to an incident.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <memory>

namespace halab::lab {

/// While the incident is open, removes what depends on the cause, adds the times of the complaint, and shows the
/// questions only after a working repair. Adds the debrief once it is over. The exercise of `evidence` must have an
/// incident. `labStart` is the time from which the logs count.
void adaptGuideToIncident(
    GuideView& guide, const std::shared_ptr<const IncidentReport>& report, const Evidence& evidence, Time labStart);

} // namespace halab::lab
