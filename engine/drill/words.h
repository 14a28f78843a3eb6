#pragma once

// How a drill writes spans and lists.

#include "base/time.h"

#include <string>
#include <vector>

namespace halab::lab::drill {

/// The first few, each once: "a, b, c, d, …".
std::string fewOf(const std::vector<std::string>& names);
/// Adds it unless it is there.
void addOnce(std::vector<std::string>& names, const std::string& name);

} // namespace halab::lab::drill
