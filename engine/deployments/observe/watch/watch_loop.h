#pragma once

// Polls a running cluster periodically and follows its log files. Used by `halab watch` and the GUI.

#include "host/host.h"
#include "observe/cluster_api_client.h"
#include "observe/observer.h"
#include "observe/watch/watcher.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::observe {

/// An Alertmanager log file to follow.
struct WatchedLogFile {
    std::string path;
    /// The name of the server that writes the log. If empty, the name is inferred from the log lines or the file name.
    std::string server;
};

struct WatchOptions {
    std::vector<ServerAddress> servers;
    std::vector<WatchedLogFile> logs;
    bool followsDiscoveredServers = false; ///< Whether to also query the servers that `servers` refer to.
    Duration interval = std::chrono::seconds{5}; ///< The time from the end of one poll to the start of the next.
    ClusterApiClientOptions apiClient;
};

class WatchLoop {
public:
    WatchLoop(Host& host, WatchOptions options);

    /// Starts polling. `onPolled` is called after each poll, and may destroy this object.
    void start(std::function<void()> onPolled);
    /// Appends `chunk` to the log called `name`. Use this for logs that come from a stream, such as standard input,
    /// rather than from a file.
    void addLog(const std::string& name, const std::string& server, std::string_view chunk);

    /// Follows another log file, including up to 32 MiB of its existing content.
    void addLogFile(const WatchedLogFile& log) { m_options.logs.push_back(log); }

    const ClusterWatcher& watcher() const { return m_watcher; }
    std::vector<Event> takeEvents() { return m_watcher.takeEvents(); }
    ClusterApiClient& apiClient() { return m_apiClient; }
    /// Returns the responses of the last poll.
    const ClusterObservation& observation() const { return m_observation; }
    /// Returns the error of each log file that cannot be read, keyed by path.
    const std::map<std::string, std::string>& logErrors() const { return m_logErrors; }

private:
    struct LogChunk {
        std::string name, server, text;
    };

    /// Polls until all servers are discovered and duplicates are removed, then starts periodic polling.
    void runInitialPolls();
    void poll();
    void onObservation(ClusterObservation polled);
    bool addDiscoveredServers();
    void readLogs();
    void readLog(const WatchedLogFile& log);

    Host& m_host;
    WatchOptions m_options;
    ClusterApiClient m_apiClient;
    ClusterObserver m_observer;
    ClusterWatcher m_watcher;
    ClusterObservation m_observation;
    std::function<void()> m_onPolled;
    Timer m_pollTimer;
    bool m_hasPolled = false;
    std::vector<LogChunk> m_earlyChunks; ///< Log chunks that arrived before the first poll finished.
    /// The byte offset up to which each log file has been read, keyed by path.
    std::map<std::string, std::uint64_t> m_logOffsets;
    std::map<std::string, std::string> m_logErrors;
};

} // namespace halab::observe
