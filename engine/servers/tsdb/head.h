#pragma once

// The time series database's head: all samples in memory, in compressed chunks, with an inverted index.
// Rules of appending: Prometheus 2.42 tsdb/head_append.go. One thread, but for selections, which belong to who has them.

#include "base/result.h"
#include "model/labels.h"
#include "model/matcher.h"
#include "model/sample.h"
#include "tsdb/commit_log.h"
#include "tsdb/exemplars.h"
#include "tsdb/selection.h"
#include "tsdb/statistics.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace halab::tsdb {

/// Why a sample was not taken.
enum class AppendOutcome {
    Accepted,
    OutOfOrder,
    DuplicateTimestamp,
    OutOfBounds,
    InvalidLabels,
    TooOld, ///< late samples are taken, but this one comes too late
};

class Head;

/// Collects samples and makes them visible together. Dropping it uncommitted rolls back. While one is open the head
/// may be read, and other appenders may be used and committed.
class Appender {
public:
    explicit Appender(Head& head);
    Appender(Appender&&) noexcept;
    Appender& operator=(Appender&&) = delete;
    ~Appender();

    /// Appends to a series given by reference (if not 0 and known) or labels; the reference comes back for the
    /// next time. Checked against what is committed; within one appender the first of a (series, t) wins.
    struct Appended {
        SeriesRef ref = 0;
        AppendOutcome outcome = AppendOutcome::Accepted;
    };
    Appended append(SeriesRef ref, const model::Labels& labels, std::int64_t t, double v);
    /// Of a series that exists, or 0.
    SeriesRef find(const model::Labels& labels) const;
    /// To a series that exists.
    ExemplarOutcome appendExemplar(SeriesRef ref, Exemplar exemplar);
    /// For the log alone: the head keeps no metadata.
    void appendMetadata(LoggedMetadata metadata);

    /// Log first, then memory. On error, which is the log's, nothing is taken.
    Status commit();
    /// Series that were created stay (and are logged), as in the original.
    void rollback();
    std::size_t pending() const;
    /// From now on, for staleness markers: a series that has newer samples has not ended.
    void refuseLate() { m_refusesLate = true; }

private:
    friend class Head;
    struct Batch;
    AppendOutcome check(const class MemorySeries& series, std::int64_t t, double v) const;
    AppendOutcome checkLate(std::int64_t t) const;
    Status logLate() const;
    void sortOutLate();
    void fetchAhead(std::size_t i) const;
    void clear();

    Head* m_head;
    std::int64_t m_validFrom; ///< older samples are out of bounds; fixed when the appender is made
    bool m_refusesLate = false;
    std::unique_ptr<Batch> m_batch;
};

class Head : public ReplayTarget {
public:
    Head();
    ~Head() override;
    Head(const Head&) = delete;
    Head& operator=(const Head&) = delete;

    /// Where commits go from now on; null = nowhere. Set after the replay. Must outlive its use.
    void setLog(CommitLog* log);
    /// Samples that are older than the newest of their series are taken, too, when they are no further behind the newest
    /// of all; 0 = they are not.
    void setOutOfOrderWindow(std::int64_t milliseconds);
    /// Where such samples go besides: the other log does not bring them back. Null = nowhere.
    void setLateLog(CommitLog* log);
    /// What that log had, after the replay of the other.
    void replayLate(const CommitRecords& records);
    /// Records of a log, before the first append. Rules: see ReplayTarget.
    void replay(const CommitRecords& records) override;
    /// Records of the replay whose reference is unknown.
    std::size_t unknownReferences() const;

    Appender appender() { return Appender(*this); }

    /// How readers see what several replicas have sent, from now on (replicas.h).
    void readReplicas(const ReplicaDedupOptions& reading);

    /// Series that match all (every series if there is no matcher) and overlap the window (both ends included).
    Selection select(const std::vector<model::Matcher>& matchers, std::int64_t mint, std::int64_t maxt,
        Want want = Want::Samples, Order order = Order::Creation) const;

    /// Sorted; of all series or of those that match all matchers, whatever their times. Good until a series comes or
    /// goes.
    std::vector<std::string_view> labelNames(const std::vector<model::Matcher>& matchers = {}) const;
    std::vector<std::string_view> labelValues(std::string_view name, const std::vector<model::Matcher>& matchers = {}) const;
    /// Whether the head's span meets the window.
    bool overlaps(std::int64_t mint, std::int64_t maxt) const;
    bool contains(SeriesRef ref) const;
    /// Also of a series without samples; none where the head does not know it.
    std::optional<model::Labels> labelsOf(SeriesRef ref) const;
    /// The newest sample before `t`; where a chunk reaches beyond `t`, `t` − 1 stands for it. Walks over all series.
    std::int64_t newestBefore(std::int64_t t) const;

    /// Marks samples as deleted; seen by all selections from now on. Error: the log's.
    Status deleteSamples(const std::vector<model::Matcher>& matchers, std::int64_t mint, std::int64_t maxt);
    /// Rewrites chunks without the deleted samples and forgets the marks (admin API, clean_tombstones).
    void cleanTombstones();

    /// Off until given a maximum above 0.
    Exemplars& exemplars();
    const Exemplars& exemplars() const;

    /// Drops samples older than `mint` and series that have none left. References stay unique.
    void truncate(std::int64_t mint);

    /// At once.
    HeadStats stats() const;
    /// Walks over everything.
    HeadMemory memory() const;
    HeadStatistics statistics(std::size_t longest = 10) const;

private:
    friend class Appender;
    struct Impl;
    Selection selectStored(const std::vector<model::Matcher>& matchers, std::int64_t mint, std::int64_t maxt, Want want,
        Order order) const;

    std::unique_ptr<Impl> m_impl;
};

} // namespace halab::tsdb
