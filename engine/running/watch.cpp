#include "running/watch.h"

#include "running/discovery.h"

#include <algorithm>
#include <utility>

namespace halab::running {

namespace watch_detail {

/// Limit on how much is read from the end of a log file that already has content.
constexpr std::uint64_t historyBytesMax = std::uint64_t{32} * 1024 * 1024;
constexpr std::size_t pieceBytes = std::size_t{1024} * 1024;
/// Limit on the log chunks that are buffered until the first poll has finished.
constexpr std::size_t earlyMax = 4096;

} // namespace watch_detail

Watch::Watch(Host& host, WatchOptions options)
    : m_host(host)
    , m_options(std::move(options))
    , m_asker(host, m_options.asker)
    , m_observer(host, m_asker)
{
    for (const auto& server : m_options.servers)
        m_observer.add(server);
}

void Watch::start(std::function<void()> looked)
{
    m_looked = std::move(looked);
    meet();
}

void Watch::meet()
{
    const auto met = [this](Observation seen) {
        m_seen = std::move(seen);
        if (follow()) // Adding a server may change the names of the others.
            return meet();
        if (withoutDoubles(m_seen).servers.size() == m_seen.servers.size())
            return take(m_seen);
        // Two servers may have the same start time. A full poll distinguishes them by flags and configuration.
        m_observer.look([this](const Observation& /*all*/) {
            m_observer.dropDoubles();
            look();
        });
    };
    m_observer.look(met, watchedPaths);
}

void Watch::look()
{
    m_observer.look([this](Observation seen) { take(std::move(seen)); }, watchedPaths);
}

/// Adds the discovered servers to the observer, if that is enabled. Returns whether any was added.
bool Watch::follow()
{
    const auto further = m_options.follows ? furtherServers(m_seen) : std::vector<Further>();
    bool areMore = false;
    for (const auto& one : further)
        areMore = m_observer.add(one.address, one.namedBy) || areMore;
    return areMore;
}

void Watch::take(Observation seen)
{
    m_seen = std::move(seen);
    if (m_hasLooked)
        readLogs();
    m_watcher.take(m_seen, m_host.clock().now());
    if (!std::exchange(m_hasLooked, true)) { // Logs can only be attributed to servers after the first poll.
        for (const auto& piece : std::exchange(m_early, {}))
            m_watcher.addLog(piece.name, piece.server, piece.text);
        readLogs();
    }
    m_next = m_host.clock().after(m_options.interval, [this] { look(); });
    m_looked();
}

void Watch::addLog(const std::string& name, const std::string& server, std::string_view piece)
{
    if (m_hasLooked)
        m_watcher.addLog(name, server, piece);
    else if (m_early.size() < watch_detail::earlyMax)
        m_early.push_back({.name = name, .server = server, .text = std::string(piece)});
}

void Watch::readLogs()
{
    for (const auto& log : m_options.logs)
        readLog(log);
}

void Watch::readLog(const LogFile& log)
{
    const auto size = m_host.disk().size(log.path);
    if (!size) {
        m_logTroubles[log.path] = size.error().message;
        return;
    }
    m_logTroubles.erase(log.path);
    const auto [known, isNew] = m_read.emplace(log.path, *size - std::min(*size, watch_detail::historyBytesMax));
    auto& at = known->second;
    if (at > *size) // The file was rotated or truncated.
        at = 0;
    while (at < *size) {
        const auto piece = m_host.disk().readRange(log.path, at, watch_detail::pieceBytes);
        if (!piece || piece->empty())
            return;
        m_watcher.addLog(log.path, log.server, *piece);
        at += piece->size();
    }
}

} // namespace halab::running
