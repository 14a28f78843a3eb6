#pragma once

// Polls the watched servers on WatchLink's worker thread. Every signal carries the `generation` passed to open(), so
// that WatchLink can drop stale results.

#include "gui/session/lab_access.h"
#include "host/world.h"
#include "observe/observer.h"
#include "observe/watch/watch_loop.h"
#include "verdict/drill_input.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>
#include <string>

namespace halab::app {

class WatchWorker : public QObject {
    Q_OBJECT

public:
    WatchWorker();
    ~WatchWorker() override;

    void open(observe::WatchOptions options, quint64 generation);
    void close();
    void addLog(const observe::WatchedLogFile& log);
    /// Fetches everything needed for a copy of the cluster. Emits copiedForDrill() if `isForDrill` is true, and
    /// otherwise writes the copy as a lab (common/cluster_copy.h). Does nothing if a copy is already in progress.
    void copyCluster(bool isForDrill);
    /// Sends a GET request to `node`, or reuses the response if the last poll already fetched `target`.
    void get(const std::string& node, const std::string& target, const std::function<void(LabAccess::Answer)>& done);

Q_SIGNALS:
    void snapshotReady(const halab::lab::SnapshotPtr& snapshot, quint64 generation);
    void eventsReady(const halab::lab::EventBatch& events, quint64 generation);
    void logFailed(const QString& error, quint64 generation);
    void copied(const QString& folder, quint64 generation);
    void copiedForDrill(const halab::verdict::DrillInput& input, quint64 generation);
    void copyFailed(const QString& error, quint64 generation);

private:
    void onPollFinished();
    /// Emits the latest snapshot again with the current time, so that the displayed clock advances between polls.
    void tick();
    void writeCopy(const observe::ClusterObservation& observation, bool isForDrill);

    std::unique_ptr<MachineHost> m_machine;
    std::unique_ptr<observe::WatchLoop> m_watch;
    std::unique_ptr<observe::ClusterObserver> m_copyObserver;
    QTimer* m_tickTimer = nullptr;
    quint64 m_generation = 0;
};

} // namespace halab::app
