#pragma once

// What a head hands over before it makes a commit visible, so that a log can bring it back; and the same shapes on
// the way back, when a log is replayed. A head without a log is possible (tests, templates, rule tests).

#include "base/result.h"
#include "model/labels.h"

#include <bit>
#include <cstdint>
#include <span>
#include <string>

namespace halab::tsdb {

using SeriesRef = std::uint64_t; ///< 0 = none; in order of creation, never used twice

struct LoggedSeries {
    SeriesRef ref = 0;
    model::Labels labels;

    bool operator==(const LoggedSeries&) const = default;
};

struct LoggedSample {
    SeriesRef ref = 0;
    std::int64_t t = 0; ///< milliseconds since 1970
    double v = 0;

    /// NaNs of the same kind are the same.
    bool operator==(const LoggedSample& other) const
    {
        return ref == other.ref && t == other.t
            && std::bit_cast<std::uint64_t>(v) == std::bit_cast<std::uint64_t>(other.v);
    }
};

struct LoggedExemplar {
    SeriesRef ref = 0;
    std::int64_t t = 0;
    double v = 0;
    model::Labels labels;

    bool operator==(const LoggedExemplar&) const = default;
};

/// Samples with mint ≤ t ≤ maxt are deleted.
struct LoggedTombstone {
    SeriesRef ref = 0;
    std::int64_t mint = 0;
    std::int64_t maxt = 0;

    bool operator==(const LoggedTombstone&) const = default;
};

struct LoggedMetadata {
    SeriesRef ref = 0;
    std::string type; ///< "counter" … as in the exposition formats, "" for unknown
    std::string unit;
    std::string help;

    bool operator==(const LoggedMetadata&) const = default;
};

/// One commit, or one record of a log on the way back. Within it series come before what refers to them.
struct CommitRecords {
    std::span<const LoggedSeries> series;
    std::span<const LoggedSample> samples;
    std::span<const LoggedTombstone> tombstones;
    std::span<const LoggedExemplar> exemplars;
    std::span<const LoggedMetadata> metadata;

    bool empty() const
    {
        return series.empty() && samples.empty() && tombstones.empty() && exemplars.empty() && metadata.empty();
    }
};

/// Where a head's commits go. Owned by the server, outlives what appends. On the node's thread.
class CommitLog {
public:
    virtual ~CommitLog() = default;

    /// Called once a commit, before its samples are visible; with series alone also for an appender that was rolled
    /// back after it created some. If it fails the head must roll the commit back and hand on the error: what cannot be
    /// logged is not there (Prometheus 2.42: `write to WAL: …`).
    virtual Status log(const CommitRecords& records) = 0;

    /// Series that the head has deleted. Their labels stay in the log for as long as samples of theirs may be in it.
    virtual void deleted(std::span<const SeriesRef> refs) { (void)refs; }
};

/// What a head does with a log that is read back. Records come in the order in which they were logged.
///
/// The rules of 2.42's replay: a series keeps its reference; a second record with labels that are there already makes
/// the new reference a second name of the old series; records whose reference is unknown are counted and skipped;
/// samples that are not newer than what the series has are skipped; new series get references above all that were
/// seen. References may have gaps (dead series).
class ReplayTarget {
public:
    virtual ~ReplayTarget() = default;
    virtual void replay(const CommitRecords& records) = 0;
};

} // namespace halab::tsdb
