#pragma once

// Summarizes the two repairs that the debrief of an incident compares.

#include "exercise/incident_report.h"
#include "lab/evidence/evidence.h"

namespace halab::lab {

/// Returns the repair that the cause of `exercise` defines.
RepairSummary summarizeLabRepair(const Exercise& exercise);

/// Returns how the lab differs now from its state at the event `ready`. Actions without a lasting effect are left out.
RepairSummary summarizeOwnRepair(const Evidence& evidence, EventId ready);

} // namespace halab::lab
