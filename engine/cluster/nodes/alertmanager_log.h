#pragma once

// Converts the log of a running, real Alertmanager into events of its node (see program_log.h). The explain module
// parses the lines. This class adds what requires a lab: host names, what the receivers got, and the deadline after
// which a flush is known to have sent nothing.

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
    /// Records that the group's open flush, if there is one, sent no notification.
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
    std::map<std::string, Timer> m_turns; ///< by group key; a timer runs while the group's flush has no outcome
    std::map<std::string, explain::LogEvents::Delivery> m_deliveries; ///< the latest delivery, by group key
    std::map<std::string, std::string> m_peers; ///< by peer name, including this member
};

} // namespace halab::lab
