#include "gui/operate/watching/watch_worker.h"

#include "common/cluster_copy.h"
#include "observe/copy/cluster_copy.h"
#include "observe/discovery.h"

#include <utility>

namespace halab::app {

namespace {

constexpr int clockIntervalMs = 1000;

LabAccess::Answer toLabResponse(const observe::ServerResponse& response)
{
    const auto& text = response.status == 0 ? response.error : response.body;
    return {.status = response.status, .body = QByteArray::fromStdString(text)};
}

} // namespace

WatchWorker::WatchWorker() = default;
WatchWorker::~WatchWorker() = default;

void WatchWorker::open(observe::WatchOptions options, quint64 generation)
{
    close();
    m_generation = generation;
    m_machine = makeMachineHost();
    m_watch = std::make_unique<observe::WatchLoop>(m_machine->host(), std::move(options));
    if (m_tickTimer == nullptr) {
        m_tickTimer = new QTimer(this);
        m_tickTimer->setInterval(clockIntervalMs);
        connect(m_tickTimer, &QTimer::timeout, this, &WatchWorker::tick);
    }
    m_watch->start([this] { onPollFinished(); });
}

void WatchWorker::close()
{
    if (m_tickTimer != nullptr)
        m_tickTimer->stop();
    m_copyObserver.reset();
    m_watch.reset();
    m_machine.reset();
}

void WatchWorker::addLog(const observe::WatchedLogFile& log)
{
    if (m_watch)
        m_watch->addLogFile(log);
}

void WatchWorker::copyCluster(bool isForDrill)
{
    if (!m_watch || m_copyObserver)
        return;
    m_copyObserver = std::make_unique<observe::ClusterObserver>(m_machine->host(), m_watch->apiClient());
    for (const auto& server : m_watch->observation().servers)
        m_copyObserver->add(server.address, server.discoveredBy, server.isAddressGuessed);
    m_copyObserver->poll([this, isForDrill](observe::ClusterObservation observation) {
        writeCopy(observe::withoutDuplicateServers(std::move(observation)), isForDrill);
    });
}

void WatchWorker::writeCopy(const observe::ClusterObservation& observation, bool isForDrill)
{
    m_copyObserver.reset();
    const auto reportFailure = [this](const Error& error) {
        Q_EMIT copyFailed(QString::fromStdString(error.toString()), m_generation);
    };
    if (isForDrill) {
        const auto drillInput = observe::copyClusterForDrill(observation);
        return drillInput ? Q_EMIT copiedForDrill(*drillInput, m_generation) : reportFailure(drillInput.error());
    }
    const auto folder = writeClusterCopy(observation);
    return folder ? Q_EMIT copied(QString::fromStdString(*folder), m_generation) : reportFailure(folder.error());
}

void WatchWorker::onPollFinished()
{
    auto events = m_watch->takeEvents();
    if (!events.empty())
        Q_EMIT eventsReady(std::make_shared<const std::vector<Event>>(std::move(events)), m_generation);
    Q_EMIT snapshotReady(m_watch->watcher().snapshot(), m_generation);
    for (const auto& [path, error] : m_watch->logErrors())
        Q_EMIT logFailed(QString::fromStdString(error), m_generation);
    m_tickTimer->start();
}

void WatchWorker::tick()
{
    auto snapshot = *m_watch->watcher().snapshot();
    snapshot.now = std::max(snapshot.now, m_machine->host().clock().now());
    Q_EMIT snapshotReady(std::make_shared<const lab::Snapshot>(std::move(snapshot)), m_generation);
}

void WatchWorker::get(
    const std::string& node, const std::string& target, const std::function<void(LabAccess::Answer)>& done)
{
    const auto* server = m_watch ? m_watch->observation().server(node) : nullptr;
    if (server == nullptr)
        return done({.status = 0, .body = "nobody asks this server"});
    if (const auto* cached = server->findResponse(target))
        return done(toLabResponse(*cached));
    m_watch->apiClient().get(
        server->address, target, [done](const observe::ServerResponse& response) { done(toLabResponse(response)); });
}

} // namespace halab::app
