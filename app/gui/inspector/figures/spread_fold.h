#pragma once

// Follows the trace to record how silences and notification log entries spread between Alertmanagers.

#include "host/trace.h"

#include <QString>

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

namespace halab::app {

/// One gossiped update, and when each Alertmanager received it.
struct Spread {
    enum class News { Silence, ChangedSilence, ExpiredSilence, LogEntry };

    /// The arrival of the update at one node.
    struct Hearing {
        std::string node;
        Time at = zeroTime;
        EventId event = 0;
        bool isNewcomer = false; ///< The node started after the update was created, and received it on joining.
    };

    std::uint64_t number = 0; ///< Unique within a run.
    News news = News::Silence;
    QString about; ///< A silence's matchers, or a log entry's group and receiver.
    std::vector<Hearing> heard; ///< In time order. The first is the node that created the update.

    Time madeAt() const { return heard.front().at; }
    bool isSilence() const { return news != News::LogEntry; }
};

class SpreadFold {
public:
    void add(const Event& event);
    void clear() { *this = {}; }

    /// Returns the latest spreads, at most spreadsMax, oldest first.
    const std::deque<Spread>& spreads() const { return m_spreads; }

    static constexpr std::size_t spreadsMax = 200;

private:
    void begin(const Event& event, const std::string& key, Spread::News news, const QString& about);
    void hear(const Event& event, const std::string& key);

    std::deque<Spread> m_spreads;
    std::deque<std::string> m_keys; ///< The silence ID or log entry key of each element of m_spreads.
    std::map<std::string, Time> m_startedAt;
    std::uint64_t m_count = 0;
};

} // namespace halab::app
