#pragma once

// The output of `halab drill --format=json`. Programs read it, so its fields must stay.

#include "cli/operate/drill_output.h"

#include <string>

namespace halab::app {

std::string renderDrillJson(const DrillOutput& output);

} // namespace halab::app
