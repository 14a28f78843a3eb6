#pragma once

#include "explain/story.h"
#include "gui/views/lanes/lanes.h"

namespace halab::app {

/// Returns the rows that illustrate `story`: one for each interrupted Prometheus, one for each Alertmanager in the
/// order of their cluster positions, and one for the receiver. Each of `members` gets a row even without events.
///
/// The ID of an event is its index in `story.timeline` plus one. Concluded items are dashed.
std::vector<Lane> makeExplanationRows(const explain::NotificationStory& story, std::vector<std::string> members);

} // namespace halab::app
