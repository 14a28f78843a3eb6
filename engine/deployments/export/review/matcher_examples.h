#pragma once

// Makes up label values that satisfy the matchers of a selector or a route.

#include "model/labels.h"
#include "model/matcher.h"

#include <vector>

namespace halab::exports {

/// Returns `labels` with a value for each missing label that `matchers` require. A label stays missing if no example is
/// found, so the result need not match.
model::Labels withExampleValues(model::Labels labels, const std::vector<model::Matcher>& matchers);

} // namespace halab::exports
