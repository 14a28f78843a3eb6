#include "gui/operate/watching/watch_worker.h"

#include "common/rehearse.h"
#include "running/discovery.h"
#include "running/twin.h"

#include <utility>

namespace halab::app {

namespace {

constexpr int clockIntervalMs = 1000;

LabAccess::Answer answerOf(const running::Answer& answer)
{
    const auto& text = answer.status == 0 ? answer.trouble : answer.body;
    return {.status = answer.status, .body = QByteArray::fromStdString(text)};
}

} // namespace

WatchWorker::WatchWorker() = default;
WatchWorker::~WatchWorker() = default;

void WatchWorker::open(running::WatchOptions options, quint64 generation)
{
    close();
    m_generation = generation;
    m_machine = makeMachineHost();
    m_watch = std::make_unique<running::Watch>(m_machine->host(), std::move(options));
    if (m_clock == nullptr) {
        m_clock = new QTimer(this);
        m_clock->setInterval(clockIntervalMs);
        connect(m_clock, &QTimer::timeout, this, &WatchWorker::tick);
    }
    m_watch->start([this] { looked(); });
}

void WatchWorker::close()
{
    if (m_clock != nullptr)
        m_clock->stop();
    m_copying.reset();
    m_watch.reset();
    m_machine.reset();
}

void WatchWorker::addLog(const running::LogFile& log)
{
    if (m_watch)
        m_watch->addFile(log);
}

void WatchWorker::copy(bool isForDrill)
{
    if (!m_watch || m_copying)
        return;
    m_copying = std::make_unique<running::Observer>(m_machine->host(), m_watch->asker());
    for (const auto& server : m_watch->seen().servers)
        m_copying->add(server.address, server.namedBy, server.isGuessed);
    m_copying->look([this, isForDrill](running::Observation seen) {
        writeCopy(running::withoutDoubles(std::move(seen)), isForDrill);
    });
}

void WatchWorker::writeCopy(const running::Observation& seen, bool isForDrill)
{
    m_copying.reset();
    const auto refuse = [this](const Error& error) {
        Q_EMIT copyFailed(QString::fromStdString(error.toString()), m_generation);
    };
    if (isForDrill) {
        const auto subject = running::subjectOf(seen);
        return subject ? Q_EMIT copiedForDrill(*subject, m_generation) : refuse(subject.error());
    }
    const auto folder = writeTwin(seen);
    return folder ? Q_EMIT copied(QString::fromStdString(*folder), m_generation) : refuse(folder.error());
}

void WatchWorker::looked()
{
    auto events = m_watch->takeEvents();
    if (!events.empty())
        Q_EMIT eventsMade(std::make_shared<const std::vector<Event>>(std::move(events)), m_generation);
    Q_EMIT snapshotMade(m_watch->watcher().snapshot(), m_generation);
    for (const auto& [path, trouble] : m_watch->logTroubles())
        Q_EMIT logFailed(QString::fromStdString(trouble), m_generation);
    m_clock->start();
}

void WatchWorker::tick()
{
    auto now = *m_watch->watcher().snapshot();
    now.now = std::max(now.now, m_machine->host().clock().now());
    Q_EMIT snapshotMade(std::make_shared<const lab::Snapshot>(std::move(now)), m_generation);
}

void WatchWorker::get(
    const std::string& node, const std::string& target, const std::function<void(LabAccess::Answer)>& done)
{
    const auto* server = m_watch ? m_watch->seen().server(node) : nullptr;
    if (server == nullptr)
        return done({.status = 0, .body = "nobody asks this server"});
    if (const auto* known = server->answer(target))
        return done(answerOf(*known));
    m_watch->asker().get(server->address, target, [done](const running::Answer& answer) { done(answerOf(answer)); });
}

} // namespace halab::app
