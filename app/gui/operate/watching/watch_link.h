#pragma once

// The window's end of a running cluster that is watched. It is asked on a thread of its own; what comes out are the
// same immutable values as of a lab. Views can ask its servers what they like, by GET requests; anything else is
// refused here.

#include "analysis/causes/subject.h"
#include "gui/session/lab_access.h"
#include "running/watch.h"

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

    /// Another one that is watched ends. Answered by snapshotChanged, when all servers have answered or failed to.
    void open(const running::WatchOptions& options);
    void close();
    /// One more log, from its beginning.
    void addLog(const running::LogFile& log);
    /// Copies the cluster into a lab, and only reads for it. Answered by copied, copiedForDrill or copyFailed.
    void copy(bool isForDrill = false);

    using LabAccess::request;
    quint64 request(const Request& asked, QObject* context, std::function<void(const Answer&)> done) override;
    lab::SnapshotPtr snapshot() const override { return m_snapshot; }

Q_SIGNALS:
    void eventsMade(const halab::lab::EventBatch& events); ///< before the snapshot that shows what came of them
    void logFailed(const QString& why);
    void copied(const QString& folder);
    void copiedForDrill(const halab::deploy::Subject& subject);
    void copyFailed(const QString& why);

private:
    QThread m_thread;
    WatchWorker* m_worker; ///< lives on m_thread
    lab::SnapshotPtr m_snapshot;
    quint64 m_generation = 0; ///< what comes from a cluster that was left is dropped
    quint64 m_requests = 0;
};

} // namespace halab::app
