#pragma once

// Resources of prometheus-operator are no files that our programs read.

#include "deploy/deployment.h"

#include <string>
#include <vector>

namespace halab::deploy {

/// Its servers have the files that the operator would write, with the targets that it would find among them.
Deployment withOperatorsFiles(const Deployment& deployment, std::vector<std::string>& notes);

} // namespace halab::deploy
