#pragma once

// Looks at a running cluster again and again, and reads its logs as they grow: what `halab watch` and the window do.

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

/// A file that an Alertmanager writes its log into.
struct LogFile {
    std::string path;
    std::string server; ///< whose it is; empty = as its lines or its name say
};

struct WatchOptions {
    std::vector<Address> servers;
    std::vector<LogFile> logs;
    bool follows = false; ///< also asks the servers that these name
    Duration interval = std::chrono::seconds{5}; ///< from the end of one look to the next
    AskerOptions asker;
};

class Watch {
public:
    Watch(Host& host, WatchOptions options);

    /// Calls `looked` after each look; it may end this.
    void start(std::function<void()> looked);
    /// More of a log that is no file: standard input.
    void addLog(const std::string& name, const std::string& server, std::string_view piece);

    /// One more file, from its beginning.
    void addFile(const LogFile& log) { m_options.logs.push_back(log); }

    const Watcher& watcher() const { return m_watcher; }
    std::vector<Event> takeEvents() { return m_watcher.takeEvents(); }
    Asker& asker() { return m_asker; }
    /// As of the last look.
    const Observation& seen() const { return m_seen; }
    /// Why a log cannot be read, by its path.
    const std::map<std::string, std::string>& logTroubles() const { return m_logTroubles; }

private:
    struct Piece {
        std::string name, server, text;
    };

    /// The first looks, until it is known who is there.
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
    std::vector<Piece> m_early; ///< of logs, before the first look
    std::map<std::string, std::uint64_t> m_read; ///< bytes, by path
    std::map<std::string, std::string> m_logTroubles;
};

} // namespace halab::running
