#pragma once

#include "base/flags.h"

#include <string>
#include <vector>

namespace halab::app {

/// Lets a shell complete a command's LAB with the names of the labs, and its --timing with those of the lab that
/// `given` names, or of all. Both must live as long as `flags`.
void offerLabs(Flags& flags, const std::vector<std::string>& given);

} // namespace halab::app
