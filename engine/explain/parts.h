#pragma once

// Logs as they were read, with their facts still packed. Long ones are explained part by part, so that the memory does
// not grow with their news.

#include "explain/packed_fact.h"

#include <cstddef>
#include <deque>
#include <functional>
#include <string>
#include <vector>

namespace halab::explain {

struct Account;

struct PackedLogs {
    struct Owner {
        std::string member, file;
    };

    Record frame; ///< all but the facts
    std::deque<PackedFact> facts; ///< in order of time; those of senders, too
    std::vector<Owner> owners; ///< by `PackedFact::owner`

    /// Gives `record` a fact, as a member's or a sender's.
    void unpack(const PackedFact& packed, Record& record) const;
    Record whole() const;
};

struct Part {
    std::size_t number = 1, count = 1;
    Time from = zeroTime, until = zeroTime; ///< its first fact and its last one
};

inline constexpr std::size_t partWeightMax = std::size_t{48} * 1024 * 1024; ///< see PackedFact::weight()

/// Calls `take` once, or for each part in order of time. A part also sees an eighth of its weight on either side, and
/// what happened to the members before. So a group that is busy at a border has a story in both parts.
void explainInParts(const PackedLogs& logs, const std::function<void(const Account&, const Part&)>& take,
    std::size_t weightMax = partWeightMax);

} // namespace halab::explain
