#pragma once

// Polls the API and metrics of real Prometheus servers, which log almost nothing about their work, and records the
// changes as events of their nodes. The events lag slightly behind.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/poller.h"
#include "model/labels.h"

#include <map>
#include <string>

namespace halab::lab {

class PrometheusWatch {
public:
    PrometheusWatch(const Fleet& fleet, Poller& poller, Clock& clock)
        : m_fleet(fleet)
        , m_poller(poller)
        , m_clock(clock)
    {
    }

    /// Polls the API of each running Prometheus and records what has changed since the last call. Call it continuously.
    void poll();

private:
    struct TargetState {
        std::string health, scrapedAt;
    };
    struct AlertState {
        std::string state;
        model::Labels labels;
    };
    /// A Prometheus server's counters for sending alerts to one Alertmanager: prometheus_notifications_sent_total and
    /// prometheus_notifications_errors_total.
    struct SendCounters {
        double total = 0, failed = 0;
    };
    /// The last observed state of one Prometheus.
    struct ServerState {
        /// The event of the server's latest start. When it changes, the server has restarted and this state is reset.
        EventId startedEvent = 0;
        /// For each API path, when the last processed response was requested. Used to recognize a response that was
        /// already processed.
        std::map<std::string, Time> lastRequestTimes;
        /// The last observed state of each scrape target, keyed by job and instance.
        std::map<std::string, TargetState> targets;
        /// The last observed state of each alert, keyed by its formatted labels.
        std::map<std::string, AlertState> alerts;
        std::map<std::string, SendCounters> sent; ///< The server's counters of sent alerts, keyed by Alertmanager URL.
    };

    void pollServer(const Fleet::NodeSlot& slot);
    /// Returns the successful response for `path` if it has not been processed yet, otherwise nullptr.
    const ApiResponse* takeNewResponse(const Fleet::NodeSlot& slot, const std::string& path, ServerState& previous);
    static void recordTargetChanges(Host& host, const json::Value& targets, ServerState& previous);
    static void recordAlertChanges(Host& host, const json::Value& alerts, ServerState& previous);
    static void recordSentAlerts(Host& host, const std::string& metrics, ServerState& previous);

    const Fleet& m_fleet;
    Poller& m_poller;
    Clock& m_clock;
    /// The last observed state of each Prometheus, keyed by node name.
    std::map<std::string, ServerState> m_serverStates;
    Time m_lastRefreshAt = zeroTime;
};

} // namespace halab::lab
