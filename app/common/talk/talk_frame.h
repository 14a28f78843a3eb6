#pragma once

// The pages with which a track's talk begins and ends. Their pictures are drawings, and no lab runs behind them.

#include "exercise/scene.h"

#include <vector>

namespace halab::app {

/// Returns the pages that build a pair from a single server, with one new term each.
std::vector<lab::Scene> makeIntroductionCards();
/// Returns the picture of the whole pair, and the checklists for production.
std::vector<lab::Scene> makeConclusionCards();

} // namespace halab::app
