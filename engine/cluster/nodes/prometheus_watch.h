#pragma once

// A real Prometheus logs next to nothing of its work, but its API and its metrics tell it: what changes there becomes
// events of its node. They come a little later than it happened.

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

    /// To be called all the time.
    void look();

private:
    struct Target {
        std::string health, scrapedAt;
    };
    struct Alert {
        std::string state;
        model::Labels labels;
    };
    struct Sent {
        double all = 0, failed = 0;
    };
    struct Known {
        EventId started = 0; ///< a new start knows nothing
        std::map<std::string, Time> seen; ///< the newest answer, by path
        std::map<std::string, Target> targets; ///< by job and instance
        std::map<std::string, Alert> alerts; ///< by their labels as text
        std::map<std::string, Sent> sent; ///< alerts, by the Alertmanager's URL
    };

    void lookAt(const Fleet::Slot& slot);
    /// An answer that was not looked at before, or null.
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
