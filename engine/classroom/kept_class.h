#pragma once

// Serializes an open class, so that a teacher whose program exits unexpectedly can resume with the same seats and
// results. Students get their seats back by their tickets.

#include "classroom/roster.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::classroom {

struct KeptClass {
    Time at = zeroTime;
    Task task = {};
    std::uint64_t lastOrder = 0;
    std::vector<std::pair<Seat, std::string>> seats = {}; ///< each seat with its ticket, without its activity log
};

/// Returns the current state of the class as JSON.
std::string keptClassOf(const Roster& roster, Time now);
Result<KeptClass> keptClassFrom(std::string_view json);

} // namespace halab::classroom
