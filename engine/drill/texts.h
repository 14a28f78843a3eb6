#pragma once

// Helpers for the lists of names in drill reports.

#include "base/time.h"

#include <string>
#include <vector>

namespace halab::drill {

/// Joins the first six distinct names with commas, adding "…" if there are more.
std::string formatShortList(const std::vector<std::string>& names);

} // namespace halab::drill
