#pragma once

// Finds the routes, inhibitions and rules that name a scrape job, so that they can follow its new name.

#include "cluster/design/document.h"

#include <set>
#include <string>

namespace halab::lab {

/// Renames the job in each matcher on the label `job`, also if it is one alternative of a regular expression. Returns
/// the translated names of what has changed, such as "the route to dba".
Result<std::set<std::string>> renameJobReferences(
    ClusterDesign& design, const std::string& name, const std::string& newName);

} // namespace halab::lab
