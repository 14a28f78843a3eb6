#pragma once

// Draws the number of a student's next incident from their stored progress, for the window and the terminal.

#include "exercise/incident.h"
#include "lab/loading/course.h"
#include "lab/session.h"

#include <QString>

namespace halab::app {

/// Returns the IDs of the causes that suit the student best, except `avoided` if there are others. Unsolved causes come
/// first, then lower levels, and then those whose exercise is in a chapter that the student has finished.
std::vector<std::string> listSuitableCauses(const std::vector<lab::IncidentCause>& causes,
    const lab::CoursePlan& course, const QString& labId, const std::string& avoided = {});

/// Gives `options` a seed if its lab has incidents and it has none: that of its saved run, or a random one with a
/// suitable cause. That cause differs from the one of `previousNumber`, unless that is 0. Also adds the student's
/// earlier attempts at the cause.
void assignIncident(lab::SessionOptions& options, const QString& labId, std::uint64_t previousNumber = 0);

/// Returns a random number that selects a suitable variant of the case with this index in IncidentCatalog::cases, or 0
/// if there is no such case.
std::uint64_t drawIncidentNumber(const std::string& labFolder, const QString& labId, std::size_t caseIndex);

/// Returns a sentence such as "You have solved 3 causes, 2 without a hint.", or an empty string for none.
std::string describeSolvedCauses(const QString& labId);

} // namespace halab::app
