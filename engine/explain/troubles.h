#pragma once

// What logs say that belongs to no group of alerts: a cluster that does not form, notifications that failed for a
// group without a name, and alerts that a Prometheus could not send.

#include "explain/record.h"

#include <cstddef>
#include <string>
#include <vector>

namespace halab::explain {

struct Trouble {
    std::string cause = {}; ///< "join-failed"
    std::string member = {}; ///< whose log says it
    std::string answer = {}, because = {}, advice = {};
    std::size_t lines = 0; ///< that say it
    Time from = zeroTime, until = zeroTime;
    Source source = {}; ///< of the last of them
};

/// `record` has gone through joinFacts(). In order of time.
std::vector<Trouble> troublesOf(const Record& record);

/// Returns the advice for a SaveFailed.
std::string saveAdvice();
/// What to do about a JoinFailed or a LabelRefused.
std::string joinAdvice(const Fact& failure);

} // namespace halab::explain
