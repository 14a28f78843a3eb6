#pragma once

// Formats the parts of a verdict that `halab drill`, `halab export` and `halab pair` print alike.

#include "drill/cluster_verdict.h"

#include <string>
#include <vector>

namespace halab::app {

/// Returns a heading and a line for each row, or no line if there is no row. With `today`, the table compares that
/// verdict with `verdict`, which is then that of a pair.
std::vector<std::string> formatVerdictRows(
    const drill::ClusterVerdict& verdict, const drill::ClusterVerdict* today = nullptr);

} // namespace halab::app
