#pragma once

// Where alerts wait for the Alertmanagers, and what all releases do alike: one request, and a queue that is full.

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

/// An element of `alertmanagers`, with those that discovery has found for it.
struct AlertmanagerBlock {
    AlertmanagerConfig config;
    std::vector<AlertmanagerTarget> targets;
    std::shared_ptr<outbound::Client> client; ///< outlives its calls, whatever a reload does
};
using AlertmanagerBlocks = std::vector<AlertmanagerBlock>;

/// Belongs to a Notifier, whose blocks it reads.
class AlertQueues {
public:
    virtual ~AlertQueues() = default;

    /// The blocks or their targets have changed.
    virtual void update() = 0;
    /// False: whoever sends has to wait until it is told to go on. The alerts are kept until then.
    virtual bool add(std::vector<OutgoingAlert> alerts) = 0;
    /// `done` may destroy the queues.
    virtual void stop(std::function<void()> done) = 0;
};

/// Until 3.9: one queue and one batch at a time, to all Alertmanagers at once. The slowest holds up the others.
std::unique_ptr<AlertQueues> makeSharedQueue(Services& services, const AlertmanagerBlocks& blocks);
/// Since 3.10: a queue for each Alertmanager. `goOn` ends the wait of those whom add() has told to wait.
std::unique_ptr<AlertQueues> makeOwnQueues(
    Services& services, const AlertmanagerBlocks& blocks, std::function<void()> goOn);

/// Alerts as one request carries them.
struct AlertRequest {
    /// `alerts` is not empty.
    AlertRequest(const std::vector<OutgoingAlert>& alerts, const AlertmanagerConfig& config);

    std::int64_t count = 0, resolved = 0;
    std::string alertName; ///< of the first
    std::string payload;
    Duration timeout;
    EventId cause = 0; ///< of the newest change that it tells
};

/// One request, without a second try. The trace and the log hear of it. `done` says whether the alerts were taken.
Call postAlerts(Services& services, outbound::Client& client, const AlertmanagerTarget& target,
    const AlertRequest& alerts, std::function<void(bool isTaken)> done);

/// Copies as the block's own alert_relabel_configs leave them.
std::vector<OutgoingAlert> relabelledFor(const AlertmanagerConfig& config, std::vector<OutgoingAlert> alerts);

/// Takes the oldest off the queue, as many as a request may carry.
std::vector<OutgoingAlert> takeBatch(std::deque<OutgoingAlert>& queue, const Options& options);

/// Appends alerts; the oldest give way where there is no room. Gives their number. `url`: of the Alertmanager whose
/// queue it is; empty for the shared one.
std::size_t enqueue(
    Services& services, std::deque<OutgoingAlert>& queue, std::vector<OutgoingAlert> alerts, const std::string& url);

/// Records that `count` alerts, beginning with `first`, are not sent.
void tellLost(Services& services, std::size_t count, const OutgoingAlert& first, std::string_view why);

} // namespace halab::prometheus
