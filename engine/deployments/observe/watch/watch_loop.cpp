#include "observe/watch/watch_loop.h"

#include "observe/discovery.h"

#include <algorithm>
#include <utility>

namespace halab::observe {

namespace {

/// Limit on how much is read from the end of a log file that already has content.
constexpr std::uint64_t historyBytesMax = std::uint64_t{32} * 1024 * 1024;
constexpr std::size_t logChunkBytes = std::size_t{1024} * 1024;
/// Limit on the log chunks that are buffered until the first poll has finished.
constexpr std::size_t earlyChunksMax = 4096;

} // namespace

WatchLoop::WatchLoop(Host& host, WatchOptions options)
    : m_host(host)
    , m_options(std::move(options))
    , m_apiClient(host, m_options.apiClient)
    , m_observer(host, m_apiClient)
{
    for (const auto& server : m_options.servers)
        m_observer.add(server);
}

void WatchLoop::start(std::function<void()> onPolled)
{
    m_onPolled = std::move(onPolled);
    runInitialPolls();
}

void WatchLoop::runInitialPolls()
{
    const auto onInitialPoll = [this](ClusterObservation polled) {
        m_observation = std::move(polled);
        if (addDiscoveredServers()) // Adding a server may change the names of the others.
            return runInitialPolls();
        if (withoutDuplicateServers(m_observation).servers.size() == m_observation.servers.size())
            return onObservation(m_observation);
        // Two servers may have the same start time. A full poll distinguishes them by flags and configuration.
        m_observer.poll([this](const ClusterObservation& /*observation*/) {
            m_observer.removeDuplicateServers();
            poll();
        });
    };
    m_observer.poll(onInitialPoll, watchedPaths);
}

void WatchLoop::poll()
{
    m_observer.poll([this](ClusterObservation polled) { onObservation(std::move(polled)); }, watchedPaths);
}

/// Adds the discovered servers to the observer, if that is enabled. Returns whether any was added.
bool WatchLoop::addDiscoveredServers()
{
    const auto discovered =
        m_options.followsDiscoveredServers ? discoverServers(m_observation) : std::vector<DiscoveredServer>();
    bool wasAnyAdded = false;
    for (const auto& server : discovered)
        wasAnyAdded = m_observer.add(server.address, server.discoveredBy) || wasAnyAdded;
    return wasAnyAdded;
}

void WatchLoop::onObservation(ClusterObservation polled)
{
    m_observation = std::move(polled);
    if (m_hasPolled)
        readLogs();
    m_watcher.addObservation(m_observation, m_host.clock().now());
    if (!std::exchange(m_hasPolled, true)) { // Logs can only be attributed to servers after the first poll.
        for (const auto& chunk : std::exchange(m_earlyChunks, {}))
            m_watcher.addLog(chunk.name, chunk.server, chunk.text);
        readLogs();
    }
    m_pollTimer = m_host.clock().after(m_options.interval, [this] { poll(); });
    m_onPolled();
}

void WatchLoop::addLog(const std::string& name, const std::string& server, std::string_view chunk)
{
    if (m_hasPolled)
        m_watcher.addLog(name, server, chunk);
    else if (m_earlyChunks.size() < earlyChunksMax)
        m_earlyChunks.push_back({.name = name, .server = server, .text = std::string(chunk)});
}

void WatchLoop::readLogs()
{
    for (const auto& log : m_options.logs)
        readLog(log);
}

void WatchLoop::readLog(const WatchedLogFile& log)
{
    const auto size = m_host.disk().size(log.path);
    if (!size) {
        m_logErrors[log.path] = size.error().message;
        return;
    }
    m_logErrors.erase(log.path);
    const auto [entry, isNew] = m_logOffsets.emplace(log.path, *size - std::min(*size, historyBytesMax));
    auto& offset = entry->second;
    if (offset > *size) // The file was rotated or truncated.
        offset = 0;
    while (offset < *size) {
        const auto chunk = m_host.disk().readRange(log.path, offset, logChunkBytes);
        if (!chunk || chunk->empty())
            return;
        m_watcher.addLog(log.path, log.server, *chunk);
        offset += chunk->size();
    }
}

} // namespace halab::observe
