#pragma once

// How silences and log entries went from Alertmanager to Alertmanager: a fold over the trace.

#include "host/trace.h"

#include <QString>

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

namespace halab::app {

/// One piece of news, and who heard of it when.
struct Spread {
    enum class News { Silence, ChangedSilence, ExpiredSilence, LogEntry };

    struct Hearing {
        std::string node;
        Time at = zeroTime;
        EventId event = 0;
        bool isNewcomer = false; ///< it was started after the news had been made, and was given them as it joined
    };

    std::uint64_t number = 0; ///< tells it from all others of the run
    News news = News::Silence;
    QString about; ///< a silence's matchers; the group and the receiver of a log entry
    std::vector<Hearing> heard; ///< in order of time; the first has made it

    Time madeAt() const { return heard.front().at; }
    bool isSilence() const { return news != News::LogEntry; }
};

class SpreadFold {
public:
    void add(const Event& event);
    void clear() { *this = {}; }

    /// In order of time; the oldest go first.
    const std::deque<Spread>& spreads() const { return m_spreads; }

    static constexpr std::size_t spreadsMax = 200;

private:
    void begin(const Event& event, const std::string& key, Spread::News news, const QString& about);
    void hear(const Event& event, const std::string& key);

    std::deque<Spread> m_spreads;
    std::deque<std::string> m_keys; ///< of the spreads: what a merged record is known by
    std::map<std::string, Time> m_startedAt; ///< nodes
    std::uint64_t m_count = 0;
};

} // namespace halab::app
