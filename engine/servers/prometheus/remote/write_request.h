#pragma once

// The bodies of remote write: prometheus.WriteRequest of 1.0 (prompb/remote.proto, types.proto), and
// io.prometheus.write.v2.Request of 2.0, whose texts stand in a table of their own.

#include "base/result.h"
#include "model/wire_reader.h"

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::prometheus {

using RemoteLabel = std::pair<std::string_view, std::string_view>;

struct RemoteSample {
    std::int64_t t = 0; ///< milliseconds since 1970
    double v = 0;
};

/// A part of a list that all series of a request share.
struct RemoteSlice {
    std::uint32_t first = 0, count = 0;
};

struct RemoteExemplar {
    RemoteSlice labels;
    RemoteSample sample;
};

struct RemoteSeries {
    RemoteSlice labels; ///< as sent: of any order, with duplicates
    RemoteSlice samples;
    RemoteSlice exemplars;
    std::uint32_t histograms = 0; ///< native ones; their contents are checked and forgotten
};

/// A Sample, which is the same in both protocols.
bool readRemoteSample(model::WireReader& outer, std::string_view bytes, RemoteSample& out);

/// The texts are views into the body, which has to outlive this. Metadata is checked and forgotten, as 2.42 does.
struct WriteRequest {
    std::vector<RemoteLabel> labels;
    std::vector<RemoteSample> samples;
    std::vector<RemoteExemplar> exemplars;
    std::vector<RemoteSeries> series;
};

/// Errors in the original's words: `proto: wrong wireType = 0 for field Timeseries`, `unexpected EOF`.
Result<WriteRequest> readWriteRequest(std::string_view body);
/// A reference beyond the table is an error, too; the original's handler fails on it.
Result<WriteRequest> readWriteRequestV2(std::string_view body);

} // namespace halab::prometheus
