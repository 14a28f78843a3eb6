#pragma once

// Shell completion for lab names and timings.

#include "base/flags.h"

#include <string>
#include <vector>

namespace halab::app {

/// Registers shell completion of the LAB argument with lab names, and of --timing with the timings of the labs in
/// `given` (of all labs if it is empty). `given` must live as long as `flags`.
void addLabCompletions(Flags& flags, const std::vector<std::string>& given);

} // namespace halab::app
