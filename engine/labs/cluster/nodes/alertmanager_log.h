#pragma once

// Converts the log of a running, real Alertmanager into events of its node (see program_node.h). The explain module
// parses the lines. This class adds facts that only the lab knows: the host names, and what the receivers got. It also
// concludes that a flush sent nothing if no send attempt is logged before a deadline.

#include "base/json.h"
#include "exercise/exercise.h"
#include "explain/logs/log_events.h"
#include "explain/logs/log_line.h"
#include "host/host.h"

#include <map>
#include <string>

namespace halab::lab {

class AlertmanagerLogTranslator {
public:
    AlertmanagerLogTranslator(const NodeSpec& spec, Host& host, Trace& trace);
    ~AlertmanagerLogTranslator();
    AlertmanagerLogTranslator(const AlertmanagerLogTranslator&) = delete;
    AlertmanagerLogTranslator& operator=(const AlertmanagerLogTranslator&) = delete;

    void processLine(const json::Value& value);

private:
    void processHistoryEvent(const explain::LogLine& line, explain::HistoryEvent historyEvent);
    void startFlushDeadline(const std::string& group);
    void recordSendAttempt(const explain::LogLine& line);
    /// If the alert group has a flush whose outcome is still unknown, records a trace event saying that the flush sent
    /// no notification.
    void concludeFlush(const std::string& group);
    void cancelFlushDeadline(const std::string& group);
    void record(Event event);
    std::string nodeNameOfPeer(const std::string& peer) const;
    Duration longestPeerWait() const;

    const NodeSpec& m_spec;
    Host& m_host;
    Trace& m_trace;
    int m_subscription;
    explain::LogEventConverter m_eventConverter;
    /// One timer per flush whose outcome is not known yet, keyed by group key. If the timer expires before a send
    /// attempt is logged, the flush is taken to have sent nothing.
    std::map<std::string, Timer> m_flushDeadlines;
    /// The details of each alert group's latest notification, such as its destination, status and alert counts. Keyed
    /// by group key.
    std::map<std::string, explain::LogEventConverter::Delivery> m_deliveries;
    /// The address of each Alertmanager in the cluster, including this one, keyed by peer name.
    std::map<std::string, std::string> m_peerAddresses;
};

} // namespace halab::lab
