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

    /// Records the changes since the last call. Call it continuously.
    void look();

private:
    struct Target {
        std::string health, scrapedAt;
    };
    struct Alert {
        std::string state;
        model::Labels labels;
    };
    /// The numbers of alerts that a Prometheus has sent to one Alertmanager.
    struct Sent {
        double all = 0, failed = 0;
    };
    /// The last observed state of one Prometheus.
    struct Known {
        EventId started = 0; ///< a different start resets the state
        std::map<std::string, Time> seen; ///< identifies the last processed response, by path
        std::map<std::string, Target> targets; ///< by job and instance
        std::map<std::string, Alert> alerts; ///< by their labels as text
        std::map<std::string, Sent> sent; ///< by Alertmanager URL
    };

    void lookAt(const Fleet::Slot& slot);
    /// Returns the successful response for `path` if it has not been processed yet, otherwise nullptr.
    const Sample* news(const Fleet::Slot& slot, const std::string& path, Known& known);
    static void noteTargets(Host& host, const json::Value& targets, Known& known);
    static void noteAlerts(Host& host, const json::Value& alerts, Known& known);
    static void noteSent(Host& host, const std::string& metrics, Known& known);

    const Fleet& m_fleet;
    Poller& m_poller;
    Clock& m_clock;
    std::map<std::string, Known> m_known; ///< by node
    Time m_hurriedAt = zeroTime;
};

} // namespace halab::lab
