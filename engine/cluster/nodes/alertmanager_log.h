#pragma once

// The log of a real Alertmanager as its node's events, while it runs (program_log.h). explain/log_events.h reads it;
// here is what needs a lab: the names of hosts, what the receivers got, and the time by which a flush has come to
// nothing.

#include "base/json.h"
#include "exercise/exercise.h"
#include "explain/log_events.h"
#include "explain/log_line.h"
#include "host/host.h"

#include <map>
#include <string>

namespace halab::lab {

class AlertmanagerLog {
public:
    AlertmanagerLog(const NodeSpec& spec, Host& host, Trace& trace);
    ~AlertmanagerLog();
    AlertmanagerLog(const AlertmanagerLog&) = delete;
    AlertmanagerLog& operator=(const AlertmanagerLog&) = delete;

    void take(const json::Value& value);

private:
    void takeFact(const explain::LogLine& line, explain::Fact fact);
    void noteFlush(const std::string& group);
    void begin(const explain::LogLine& line);
    void conclude(const std::string& group);
    void stopTurn(const std::string& group);
    void record(Event event);
    std::string nameOf(const std::string& peer) const;
    Duration longestTurn() const;

    const NodeSpec& m_spec;
    Host& m_host;
    Trace& m_trace;
    int m_subscription;
    explain::LogEvents m_events;
    std::map<std::string, Timer> m_turns; ///< by group key: run while nothing has come of its flush
    std::map<std::string, explain::LogEvents::Delivery> m_deliveries; ///< the last of each group
    std::map<std::string, std::string> m_peers; ///< addresses by names in the cluster, its own, too
};

} // namespace halab::lab
