#pragma once

// Checks the expectations of one notification test case.

#include "routetest/case_simulation.h"

namespace halab::routetest {

/// Returns a message for each failed expectation of `test`: the expected and the actual result, and the configuration
/// lines that caused it.
StringList checkTestCase(const CaseSimulationContext& context, const RouteTestCase& test);

} // namespace halab::routetest
