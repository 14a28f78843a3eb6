#pragma once

// What a head is made of; for the sources of Head and Appender alone.

#include "tsdb/head.h"
#include "tsdb/index/index.h"
#include "tsdb/label_order.h"
#include "tsdb/replicas.h"
#include "tsdb/series_table.h"

#include <limits>
#include <map>
#include <memory>
#include <unordered_map>
#include <vector>

namespace halab::tsdb {

inline constexpr auto noTime = std::numeric_limits<std::int64_t>::max();
inline constexpr auto earliest = std::numeric_limits<std::int64_t>::min();

/// How old a sample may be when `newest` is there already: half a chunk range.
inline std::int64_t oldestBeside(std::int64_t newest)
{
    constexpr auto half = chunkRangeMilliseconds / 2;
    return newest < earliest + half ? earliest : newest - half;
}

/// What an appender holds until it is committed.
struct Appender::Batch {
    std::vector<LoggedSample> samples;
    std::vector<LoggedSample> late; ///< older than the newest of their series
    std::vector<std::pair<SeriesRef, Exemplar>> exemplars;
    std::vector<LoggedMetadata> metadata;
};

struct Head::Impl {
    MemorySeries* find(SeriesRef ref) const { return table.find(ref); }
    MemorySeries* find(const model::Labels& labels, std::uint32_t hash) const;
    /// Null when all references are used up.
    MemorySeries* create(SeriesRef ref, const model::Labels& labels, std::uint32_t hash);
    void remove(const Refs& refs);
    const std::shared_ptr<const Intervals>* deletedOf(SeriesRef ref) const;
    void addTombstone(const MemorySeries& series, Interval interval);

    bool isEmpty() const { return minTime == noTime; }
    /// The oldest time that an append accepts.
    std::int64_t appendableFrom() const { return isEmpty() ? validFrom : std::max(validFrom, oldestBeside(maxTime)); }
    /// The head's span begins: its first append, committed or not.
    void begin(std::int64_t t)
    {
        if (!isEmpty())
            return;
        minTime = t;
        maxTime = std::max(maxTime, t);
    }
    /// Into memory; false if it is not newer than what the series has.
    bool take(MemorySeries& series, std::int64_t t, double v);
    /// The same for one that is older; false if there is one of its time.
    bool takeLate(MemorySeries& series, std::int64_t t, double v);
    Status log(CommitRecords records);

    static std::uint32_t hashOf(const model::Labels& labels)
    {
        const auto hash = labels.hash();
        return static_cast<std::uint32_t>(hash ^ (hash >> 32U));
    }

    SeriesTable table;
    FlatIndex byLabels;
    Index index{table};
    LabelOrder labelOrder{table};
    SeriesRef lastRef = 0;
    std::unordered_map<SeriesRef, std::shared_ptr<const Intervals>> deleted; ///< never iterated where order shows
    std::map<SeriesRef, SeriesRef> aliases; ///< of a replay: second names
    std::size_t unknownReferences = 0;
    Exemplars exemplars;
    ReplicaDedupOptions replicas;

    CommitLog* log_ = nullptr;
    CommitLog* lateLog = nullptr;
    std::int64_t lateWindow = 0; ///< of samples out of order; 0 = none are taken
    std::size_t appendedLate = 0;
    std::vector<LoggedSeries> unlogged; ///< created since the last commit; they go before the next one's samples
    std::unique_ptr<Appender::Batch> spare;

    std::int64_t minTime = noTime;
    std::int64_t maxTime = earliest;
    std::int64_t validFrom = earliest;  ///< what has been truncated stays away
    std::int64_t nextTruncation = noTime; ///< no chunk ends before it
    std::size_t chunks = 0;
    std::size_t appended = 0;
    std::size_t seriesCreated = 0, seriesRemoved = 0;
    std::size_t createdAtTruncation = 0;
    std::size_t chunksCreated = 0, chunksRemoved = 0;
};

} // namespace halab::tsdb
