#pragma once

// The interface of the queues that send alerts to Alertmanagers, and the code that all releases share: posting a batch
// and handling a full queue.

#include "prometheus/config/config.h"
#include "prometheus/notifier/payload.h"
#include "prometheus/notifier/targets.h"
#include "prometheus/services.h"

#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

/// One element of `alertmanagers`, with the Alertmanagers discovered for it.
struct AlertmanagerBlock {
    AlertmanagerConfig config;
    std::vector<AlertmanagerTarget> targets;
    /// The HTTP client for these Alertmanagers. It is shared so that pending requests survive a reload.
    std::shared_ptr<outbound::Client> client;
};
using AlertmanagerBlocks = std::vector<AlertmanagerBlock>;

/// Queues alerts and sends them to the Alertmanagers. It is owned by a Notifier, and reads the destinations from that
/// Notifier's `alertmanagers` configuration blocks.
class AlertQueues {
public:
    virtual ~AlertQueues() = default;

    /// Called when the `alertmanagers` blocks of the configuration, or the Alertmanagers discovered for them, have
    /// changed.
    virtual void update() = 0;
    /// Queues the alerts. Returns false if the caller must wait for the resume callback before adding more. A false
    /// result does not mean that these alerts were dropped.
    virtual bool add(std::vector<OutgoingAlert> alerts) = 0;
    /// Drains or discards the queued alerts, then calls `done`, which may destroy this object.
    virtual void stop(std::function<void()> done) = 0;
};

/// Creates the single alert queue that Prometheus uses up to release 3.9. The queue sends one batch at a time to all
/// Alertmanagers, so the slowest Alertmanager delays the others.
std::unique_ptr<AlertQueues> makeSharedQueue(Services& services, const AlertmanagerBlocks& blocks);
/// Creates one alert queue per Alertmanager, as Prometheus 3.10 and later do. If AlertQueues::add() returns false,
/// `onResume` is called as soon as alerts may be added again.
std::unique_ptr<AlertQueues> makePerAlertmanagerQueues(
    Services& services, const AlertmanagerBlocks& blocks, std::function<void()> onResume);

/// A batch of alerts, encoded for one request to an Alertmanager.
struct AlertRequest {
    /// Encodes `alerts` for the Alertmanager API version in `config`. `alerts` must not be empty.
    AlertRequest(const std::vector<OutgoingAlert>& alerts, const AlertmanagerConfig& config);

    std::int64_t count = 0, resolvedCount = 0;
    std::string firstAlertName;
    std::string payload;
    Duration timeout;
    EventId cause = 0; ///< the trace event of the latest alert change in the batch
};

/// Posts a batch to one Alertmanager, without retries. Traces the outcome and logs a failure. `done` receives whether
/// the alerts were accepted.
Call postAlerts(Services& services, outbound::Client& client, const AlertmanagerTarget& target,
    const AlertRequest& alerts, std::function<void(bool isAccepted)> done);

/// Returns `alerts` after applying the alert_relabel_configs of `config`, which is one entry of
/// `alerting.alertmanagers`. The relabelling may drop alerts.
std::vector<OutgoingAlert> relabelAlertsForBlock(const AlertmanagerConfig& config, std::vector<OutgoingAlert> alerts);

/// Removes and returns the oldest alerts of the queue, up to the batch size.
std::vector<OutgoingAlert> takeBatch(std::deque<OutgoingAlert>& queue, const Options& options);

/// Appends alerts to the queue, dropping the oldest if it overflows. Returns the number dropped. `url` identifies the
/// queue's Alertmanager, and is empty for the shared queue.
std::size_t enqueueAlerts(
    Services& services, std::deque<OutgoingAlert>& queue, std::vector<OutgoingAlert> alerts, const std::string& url);

/// Records in the trace that `count` alerts, starting with `first`, will not be delivered.
void recordLostAlerts(Services& services, std::size_t count, const OutgoingAlert& first, std::string_view reason);

} // namespace halab::prometheus
