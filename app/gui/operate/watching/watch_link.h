#pragma once

// The GUI's read-only connection to a running cluster. A worker thread polls the servers and produces the same
// immutable snapshots and events as a lab does. Views may send GET requests and PromQL queries; all other requests are
// rejected.

#include "gui/session/lab_access.h"
#include "observe/watch/watch_loop.h"
#include "verdict/drill_input.h"

#include <QThread>

#include <map>
#include <string>

namespace halab::app {

class WatchWorker;

class WatchLink : public LabAccess {
    Q_OBJECT

public:
    explicit WatchLink(QObject* parent = nullptr);
    ~WatchLink() override;

    /// Starts watching, and closes any previous cluster. Emits snapshotChanged() once every server has responded or
    /// failed.
    void open(const observe::WatchOptions& options);
    void close();
    /// Starts reading another log file from its beginning.
    void addLog(const observe::WatchedLogFile& log);
    /// Copies the cluster into a lab, using only read requests. Emits copied(), copiedForDrill() or copyFailed().
    void copyCluster(bool isForDrill = false);

    using LabAccess::request;
    quint64 request(const Request& httpRequest, QObject* context, std::function<void(const Answer&)> done) override;
    lab::SnapshotPtr snapshot() const override { return m_snapshot; }

Q_SIGNALS:
    /// Emitted with new events of the watched cluster, before the snapshot that reflects them.
    void eventsArrived(const halab::lab::EventBatch& events);
    void logFailed(const QString& error);
    void copied(const QString& folder);
    void copiedForDrill(const halab::verdict::DrillInput& input);
    void copyFailed(const QString& error);

private:
    QThread m_thread;
    WatchWorker* m_worker; ///< The worker that polls the watched servers. It lives on m_thread.
    lab::SnapshotPtr m_snapshot;
    quint64 m_generation = 0; ///< incremented by open() and close(), so that stale results can be dropped
    quint64 m_lastRequestId = 0;
};

} // namespace halab::app
