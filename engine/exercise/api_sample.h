#pragma once

// A response of a node's HTTP API, which the poller fetches and the checks evaluate.

#include "base/json.h"
#include "base/time.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace halab::lab {

/// One answer of a node.
struct Sample {
    Time askedAt = zeroTime; ///< the answer tells of this moment or later
    int status = 0;
    json::Value json; ///< of a JSON answer
    std::string text;
    std::uint64_t version = 0; ///< of a poller's answer: no other text has had it
    /// Cache for the `metric` predicate, by series selector: it is evaluated more often than the page changes.
    /// Replace the whole Sample to change `text`.
    mutable std::map<std::string, std::optional<double>> metricSums = {};
};

} // namespace halab::lab
