#pragma once

// Polls a running cluster periodically and follows its log files. Used by `halab watch` and the GUI.

#include "host/host.h"
#include "running/asker.h"
#include "running/observer.h"
#include "running/watcher.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::running {

/// An Alertmanager log file to follow.
struct LogFile {
    std::string path;
    /// The name of the server that writes it. If empty, it is inferred from the lines or the file name.
    std::string server;
};

struct WatchOptions {
    std::vector<Address> servers;
    std::vector<LogFile> logs;
    bool follows = false; ///< Whether to also query the servers that `servers` refer to.
    Duration interval = std::chrono::seconds{5}; ///< The time from the end of one poll to the start of the next.
    AskerOptions asker;
};

class Watch {
public:
    Watch(Host& host, WatchOptions options);

    /// Starts polling. `onPolled` is called after each poll, and may destroy this object.
    void start(std::function<void()> looked);
    /// Appends a chunk of a log that is not a file, such as standard input.
    void addLog(const std::string& name, const std::string& server, std::string_view piece);

    /// Follows another log file, including up to 32 MiB of its existing content.
    void addFile(const LogFile& log) { m_options.logs.push_back(log); }

    const Watcher& watcher() const { return m_watcher; }
    std::vector<Event> takeEvents() { return m_watcher.takeEvents(); }
    Asker& asker() { return m_asker; }
    /// Returns the responses of the last poll.
    const Observation& seen() const { return m_seen; }
    /// Returns the error of each log file that cannot be read, keyed by path.
    const std::map<std::string, std::string>& logTroubles() const { return m_logTroubles; }

private:
    struct Piece {
        std::string name, server, text;
    };

    /// Polls until all servers are discovered and duplicates are removed, then starts periodic polling.
    void meet();
    void look();
    void take(Observation seen);
    bool follow();
    void readLogs();
    void readLog(const LogFile& log);

    Host& m_host;
    WatchOptions m_options;
    Asker m_asker;
    Observer m_observer;
    Watcher m_watcher;
    Observation m_seen;
    std::function<void()> m_looked;
    Timer m_next;
    bool m_hasLooked = false;
    std::vector<Piece> m_early; ///< Log chunks that arrived before the first poll finished.
    /// The byte offset up to which each log file has been read, keyed by path.
    std::map<std::string, std::uint64_t> m_read;
    std::map<std::string, std::string> m_logTroubles;
};

} // namespace halab::running
