#include "gui/operate/watching/watch_link.h"

#include "gui/operate/watching/watch_worker.h"

#include <QPointer>

namespace halab::app {

WatchLink::WatchLink(QObject* parent)
    : LabAccess(parent)
    , m_worker(new WatchWorker)
{
    qRegisterMetaType<lab::SnapshotPtr>("halab::lab::SnapshotPtr");
    qRegisterMetaType<lab::EventBatch>("halab::lab::EventBatch");
    m_worker->moveToThread(&m_thread);
    connect(&m_thread, &QThread::finished, m_worker, &QObject::deleteLater);
    connect(m_worker, &WatchWorker::snapshotReady, this, [this](const lab::SnapshotPtr& snapshot, quint64 generation) {
        if (generation == m_generation)
            Q_EMIT snapshotChanged(m_snapshot = snapshot);
    });
    const auto forwardUnlessStale = [this]<class Value>(void (WatchWorker::*source)(const Value&, quint64),
                                        void (WatchLink::*signal)(const Value&)) {
        connect(m_worker, source, this, [this, signal](const Value& value, quint64 generation) {
            if (generation == m_generation)
                (this->*signal)(value);
        });
    };
    forwardUnlessStale(&WatchWorker::eventsReady, &WatchLink::eventsArrived);
    forwardUnlessStale(&WatchWorker::logFailed, &WatchLink::logFailed);
    forwardUnlessStale(&WatchWorker::copied, &WatchLink::copied);
    forwardUnlessStale(&WatchWorker::copiedForDrill, &WatchLink::copiedForDrill);
    forwardUnlessStale(&WatchWorker::copyFailed, &WatchLink::copyFailed);
    m_thread.setObjectName(QStringLiteral("watch"));
    m_thread.start();
}

WatchLink::~WatchLink()
{
    close();
    m_thread.quit();
    m_thread.wait();
}

void WatchLink::open(const observe::WatchOptions& options)
{
    m_snapshot.reset();
    ++m_generation;
    QMetaObject::invokeMethod(
        m_worker, [worker = m_worker, options, generation = m_generation] { worker->open(options, generation); });
}

void WatchLink::close()
{
    m_snapshot.reset();
    ++m_generation;
    QMetaObject::invokeMethod(m_worker, [worker = m_worker] { worker->close(); });
}

void WatchLink::addLog(const observe::WatchedLogFile& log)
{
    QMetaObject::invokeMethod(m_worker, [worker = m_worker, log] { worker->addLog(log); });
}

void WatchLink::copyCluster(bool isForDrill)
{
    QMetaObject::invokeMethod(m_worker, [worker = m_worker, isForDrill] { worker->copyCluster(isForDrill); });
}

/// Sends a read-only request to a watched server. A POSTed PromQL query becomes a GET request, with the form body in
/// the URL. Any other non-GET request fails immediately with status 0.
quint64 WatchLink::request(const Request& httpRequest, QObject* context, std::function<void(const Answer&)> done)
{
    const bool isQuery = httpRequest.method == "POST" && httpRequest.target.startsWith("/api/v1/query");
    if (httpRequest.method != "GET" && !isQuery) {
        done({.status = 0, .body = "HA Lab only reads from running servers"});
        return 0;
    }
    const auto target = isQuery ? httpRequest.target + '?' + httpRequest.body : httpRequest.target;
    const auto deliverResponse = [link = QPointer(this), context = QPointer(context), generation = m_generation,
                                     done = std::move(done)](const Answer& response) {
        if (!link)
            return;
        QMetaObject::invokeMethod(link, [link, context, generation, done, response] {
            if (context && link && generation == link->m_generation)
                done(response);
        });
    };
    QMetaObject::invokeMethod(m_worker,
        [worker = m_worker, node = httpRequest.node.toStdString(), target = target.toStdString(), deliverResponse] {
            worker->get(node, target, deliverResponse);
        });
    return ++m_lastRequestId;
}

} // namespace halab::app
