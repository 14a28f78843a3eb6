#pragma once

// Knows the Alertmanagers, and hands alerts to the queues of its release (alert_queues.h).

#include "prometheus/discovery/discovery.h"
#include "prometheus/notifier/alert_queues.h"
#include "prometheus/notifier/metrics.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace halab::prometheus {

class Notifier {
public:
    /// `goOn` ends the wait of those whom send() has told to wait.
    Notifier(Services& services, std::function<void()> goOn);

    /// New settings; Alertmanagers come with sync().
    void apply(const Config& config);
    /// Discovery has spoken; groups by the number of the alertmanagers block ("config-0").
    void sync(const TargetGroups& groups);
    /// Adds external labels, relabels and queues; the oldest are dropped where a queue is full.
    /// False: the sender has to wait, because the queue of an Alertmanager that is gone is being sent.
    bool send(std::vector<OutgoingAlert> alerts);
    /// `done` comes when nothing is on its way any more: at once, or by the rules of 2.54 when all that waits has been
    /// sent. It may destroy the notifier.
    void stop(std::function<void()> done) { m_queues->stop(std::move(done)); }

    std::vector<std::string> activeUrls() const;
    const std::vector<std::string>& droppedUrls() const { return m_dropped; }

    /// The name of an alertmanagers block for discovery.
    static std::string blockName(std::size_t index) { return "config-" + std::to_string(index); }

private:
    void forgetGone(const std::vector<AlertmanagerTarget>& before) const;

    Services& m_services;
    model::Labels m_externalLabels;
    RelabelConfigs m_relabelConfigs;
    AlertmanagerBlocks m_blocks;
    std::vector<std::string> m_dropped;
    NotifierMetrics m_metrics;
    std::unique_ptr<AlertQueues> m_queues;
};

} // namespace halab::prometheus
