#pragma once

// Lets a configuration run in a lab although its secrets are placeholders or blank, as they are in most repositories.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::convert {

/// Fills in the values that keep a configuration from loading. Real mistakes remain. Returns a sentence for each file.
std::vector<std::string> fillPlaceholderValues(deploy::Deployment& deployment);

} // namespace halab::convert
