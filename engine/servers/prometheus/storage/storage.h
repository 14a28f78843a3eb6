#pragma once

// The life of a server's storage: the lock, the replay of the write-ahead log into the head, retention, and the end.
// Source: Prometheus 2.42 cmd/prometheus/main.go, tsdb/db.go. On the node's thread.

#include "exposition/registry.h"
#include "host/host.h"
#include "prometheus/storage/options.h"
#include "prometheus/ticker.h"
#include "prometheus/traits.h"
#include "tsdb/head.h"
#include "tsdb/wal/replay.h"
#include "tsdb/wal/write_ahead_log.h"

#include <functional>
#include <memory>

namespace halab::prometheus {

class Storage {
public:
    Storage(Host& host, const StorageOptions& options, tsdb::Head& head, exposition::Registry& metrics);
    ~Storage();

    /// Replays what the folder has. A short log is replayed before this returns; a long one in slices, between which the
    /// node answers, and then `done` is called with what became of it.
    /// Errors: checkStorageOptions, `opening storage failed: …`.
    Status open(std::function<void(const Status&)> done);
    /// The head has everything, and commits are logged.
    bool isOpen() const { return m_isOpen; }
    /// storage.tsdb.out_of_order_time_window: so far behind the newest sample others may come late.
    Status setOutOfOrderWindow(Duration window);
    /// What was committed survives everything. Commits are not logged any more.
    void close();

    /// Of the write-ahead log: its folder, how far it is written, and who hears what is written (nobody: empty).
    std::string logFolder() const { return within("wal"); }
    tsdb::wal::WalPosition logEnd() const { return m_log ? m_log->end() : tsdb::wal::WalPosition{}; }
    /// Who says itself what may go: the oldest time that stays, or nothingToDrop. Asked once a minute.
    void keepBy(std::function<std::int64_t()> limit) { m_ownLimit = std::move(limit); }
    void onLogged(std::function<void(const tsdb::CommitRecords&)> hear) { m_logged = std::move(hear); }

    /// What /metrics has of it in some releases only.
    void declareReleaseMetrics(exposition::Registry& metrics, const Traits& traits);

    const tsdb::wal::ReplayStatus& replayStatus() const { return m_replayStatus; }
    /// Damage that was found and repaired at the start.
    std::uint64_t corruptions() const { return m_corruptions; }
    Retention retention() const { return retentionOf(m_options); }

private:
    Status lock();
    void tellWhatIsNotRead();
    Status replaySlice();
    void replayLater();
    Status repair();
    Status finishReplay();
    void declareMetrics(exposition::Registry& metrics);
    void declareLogMetrics(exposition::Registry& metrics);
    void declareHeadMetrics(exposition::Registry& metrics);
    void maintain();
    std::int64_t retentionLimit();
    std::string lateLogFolder() const { return within("wbl"); }
    std::string within(const char* name) const;
    tsdb::wal::LogOptions logOptions(std::string folder, exposition::Summary& syncTime);
    Status openLateLog();

    Host& m_host;
    const StorageOptions& m_options;
    tsdb::Head& m_head;
    std::function<void(const Status&)> m_done;
    std::function<void(const tsdb::CommitRecords&)> m_logged;
    std::function<std::int64_t()> m_ownLimit;
    std::unique_ptr<FileLock> m_lock;
    std::unique_ptr<tsdb::wal::Replay> m_replay;
    std::unique_ptr<tsdb::wal::WriteAheadLog> m_log;
    std::unique_ptr<tsdb::wal::WriteAheadLog> m_lateLog; ///< of samples out of order, as soon as there may be some
    tsdb::wal::ReplayStatus m_replayStatus;
    bool m_isOpen = false;
    double m_cleanStart = -1; ///< the metric prometheus_tsdb_clean_start
    std::uint64_t m_corruptions = 0;
    std::uint64_t m_timeRetentions = 0, m_sizeRetentions = 0;
    std::uint64_t m_headTruncations = 0;
    exposition::Summary& m_headTruncationTime;
    exposition::Summary& m_logTruncationTime;
    exposition::Summary& m_logSyncTime;
    exposition::Registry& m_metrics;
    double m_replaySeconds = 0;
    Duration m_startedAt{}, m_segmentSince{};
    Timer m_slice;
    Ticker m_maintenance;
};

} // namespace halab::prometheus
