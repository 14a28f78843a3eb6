#pragma once

#include "routetest/rehearsal.h"

namespace halab::deploy::routetest {

/// Every expectation of the case that does not hold: what was expected, what came, and the lines that decided.
Names failuresOf(const RehearsalParts& parts, const TestCase& test);

} // namespace halab::deploy::routetest
