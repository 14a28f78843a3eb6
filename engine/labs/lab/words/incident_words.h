#pragma once

// The phrases about an IncidentReport that its Markdown and the window's cards share.

#include "exercise/incident_report.h"
#include "exercise/scene_line.h"

#include <string>

namespace halab::lab {

/// Returns "no page", "1 page" or "2 pages".
std::string describePageCount(const OutageRecord& outage);
/// Returns a text such as "firing, after 8 s".
std::string describePagerMessage(const PagerMessage& message);
/// Returns the count together with the first messages.
std::string describePages(const OutageRecord& outage);
/// Returns a text such as "alertmanager.yml, line 9 (alertmanager-1, alertmanager-2)".
std::string describeHunkPlace(const RepairHunk& hunk);
/// Returns the changed lines of `repair`, each hunk below its place.
std::vector<SceneLine> listRepairLines(const RepairSummary& repair);
/// Returns in Markdown what would have warned of the fault, or an empty string.
std::string describeWarning(const IncidentFault& fault);
/// Returns true if the student has changed the same lines as the lab's repair, in the same way.
bool isSameRepair(const IncidentReport& report);

} // namespace halab::lab
