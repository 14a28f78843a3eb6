#pragma once

// Derives the parts of an IncidentReport from the trace and the nodes. The exercise of `evidence` must have an
// incident.

#include "exercise/incident_report.h"
#include "lab/evidence/evidence.h"

namespace halab::lab {

/// Returns the outage that began between these events, and what the pager got until `until`.
OutageRecord recordOutage(const Evidence& evidence, EventId since, EventId until);

/// Returns the outage before the event `ready`, and the notifications about it until the app failed again.
OutageRecord recordFirstOutage(const Evidence& evidence, EventId ready);

/// Returns the question for the evidence if all others have an answer, or else an empty string.
std::string findEvidencePrompt(const Evidence& evidence);

/// Returns true if the first answer to each question about the cause is right. Questions with the same choices may be
/// answered in any order.
bool hasNamedCause(const Evidence& evidence);

/// Fills the heading, the faults and the verdict on the answers. `report` must have its outcome.
void addDebrief(IncidentReport& report, const Evidence& evidence);

/// Returns the debrief in Markdown.
std::string formatDebrief(const IncidentReport& report);

} // namespace halab::lab
