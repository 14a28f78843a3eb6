#pragma once

// A response of a node's HTTP API, which the poller fetches and the checks evaluate.

#include "base/json.h"
#include "base/time.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace halab::lab {

/// One HTTP response from a node.
struct ApiResponse {
    /// When the request was sent. The response reflects the node's state at this time or later.
    Time requestedAt = zeroTime;
    int status = 0;
    json::Value json; ///< The parsed body, if it is JSON.
    /// The response body.
    std::string text;
    /// A number that the poller assigns to identify the response body. Different bodies never share a version.
    std::uint64_t version = 0;
    /// Cached sums for the `metric` predicate, keyed by series selector. The predicate is evaluated more often than the
    /// response changes. To change `text`, replace the whole ApiResponse, so that the cache is reset.
    mutable std::map<std::string, std::optional<double>> metricSums = {};
};

} // namespace halab::lab
