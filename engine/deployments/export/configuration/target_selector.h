#pragma once

// Builds the PromQL matchers with which the added rules select the exported servers.

#include "model/labels.h"

#include <set>
#include <string>
#include <vector>

namespace halab::exports {

/// Returns a matcher for any of the values. Dots stay unescaped, so that addresses remain readable.
std::string matcherForAny(const std::string& label, const std::set<std::string>& values);

/// Returns the matchers for `job` and `instance`, without braces, that select all targets with these labels.
std::string matchersForTargets(const std::vector<model::Labels>& targets);

} // namespace halab::exports
