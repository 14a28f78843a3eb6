#pragma once

// Stores what a student has been told about each cause of an incident, so that a retake or a reload does not erase it.

#include "exercise/guide_view.h"
#include "lab/saved_run.h"

#include <QString>

namespace halab::app {

lab::EarlierAttempts loadEarlierAttempts(const QString& labId, const std::string& causeId);

/// Adds the hints that `guide` shows, and a debrief that was not earned, to the attempts at the cause of its incident.
void noteIncidentAttempt(const QString& labId, const lab::GuideView& guide);

} // namespace halab::app
