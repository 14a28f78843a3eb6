#pragma once

// What a head says of itself: its size, and the lists of /api/v1/status/tsdb.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace halab::tsdb {

struct HeadStats {
    std::size_t series = 0;
    std::size_t chunks = 0;
    std::size_t samplesAppended = 0;
    std::size_t lateSamplesAppended = 0; ///< of those, out of order
    std::int64_t minTime = 0, maxTime = 0; ///< milliseconds; min > max when empty
    std::size_t seriesCreated = 0, seriesRemoved = 0;
    std::size_t chunksCreated = 0, chunksRemoved = 0;
};

/// Bytes, as this program counts them: without what the allocator adds.
struct HeadMemory {
    std::size_t encoded = 0; ///< the chunks' encodings, as a disk would hold them
    std::size_t chunks = 0;  ///< the same with headers and reserve
    std::size_t labels = 0;
    std::size_t series = 0; ///< places of the series, and the lists of their chunks
    std::size_t index = 0;
    std::size_t total() const { return chunks + labels + series + index; }
};

/// Largest first; of equal ones the first by name.
struct NamedCount {
    std::string name;
    std::uint64_t count = 0;
    bool operator==(const NamedCount&) const = default;
};

struct HeadStatistics {
    std::size_t series = 0;
    std::size_t labelPairs = 0; ///< different ones
    std::size_t chunks = 0;
    std::int64_t minTime = 0, maxTime = 0; ///< as in HeadStats
    std::vector<NamedCount> seriesByMetricName;
    std::vector<NamedCount> labelValuesByName;
    std::vector<NamedCount> bytesByLabelName; ///< of the label's different values
    std::vector<NamedCount> seriesByLabelPair; ///< name=value
};

} // namespace halab::tsdb
