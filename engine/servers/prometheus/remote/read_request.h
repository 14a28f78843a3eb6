#pragma once

// The body of remote read: prometheus.ReadRequest of prompb/remote.proto, and the answer with samples. (The other kind of
// answer, chunks in a stream, is not offered; who asks for either gets samples.)

#include "base/result.h"
#include "model/matcher.h"
#include "tsdb/selection.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

struct ReadQuery {
    std::int64_t start = 0, end = 0; ///< milliseconds, both included
    std::vector<model::Matcher> matchers;
};

struct ReadRequest {
    std::vector<ReadQuery> queries;
    bool wantsSamples = true; ///< names no kind of answer, or that of samples among others
};

/// Errors in the original's words. InvalidInput: of the message; Internal: of a matcher.
Result<ReadRequest> readReadRequest(std::string_view body);

/// prometheus.ReadResponse, series in order of their labels. ErrorKind::Limit: `exceeded sample limit (N)`.
Result<std::string> writeReadResponse(
    const std::vector<tsdb::Selection>& selections, const model::Labels& externalLabels, std::size_t samplesMax);

} // namespace halab::prometheus
