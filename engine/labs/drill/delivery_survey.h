#pragma once

// Derives from the rules and the routing trees who should get which alert, and tests that in one short run without a
// failure. Of the user's own rules only the heartbeats run, so that nothing else can inhibit a test alert.

#include "base/result.h"
#include "drill/delivery.h"
#include "drill/failure.h"

#include <cstdint>
#include <functional>
#include <vector>

namespace halab::drill {

/// Returns the rows of the table, those with a lost alert first. Fails if a server does not start.
Result<std::vector<DeliveryRow>> surveyDeliveries(
    DrillCluster cluster, std::uint64_t seed, const std::function<bool()>& isCancelled = {});

} // namespace halab::drill
