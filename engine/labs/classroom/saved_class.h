#pragma once

// Serializes an open class, so that a teacher whose program exits unexpectedly can resume with the same seats and
// results. Students get their seats back by their tickets.

#include "classroom/roster.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::classroom {

struct SavedClass {
    Time savedAt = zeroTime;
    ClassTask task = {};
    std::uint64_t lastCommandNumber = 0;
    /// Each student's record and authentication token. Activity logs are not saved.
    std::vector<std::pair<Seat, std::string>> seats = {};
    std::vector<AudiencePoll> polls = {}; ///< Only those with votes.
};

/// Returns the current state of the class as JSON.
std::string serializeClass(const Roster& roster, Time now);
Result<SavedClass> parseSavedClass(std::string_view json);

} // namespace halab::classroom
