// One queue for all Alertmanagers. Source: Prometheus' notifier/notifier.go of 2.42, notifier/manager.go of 3.5.

#include "host/vocabulary.h"
#include "prometheus/notifier/alert_queues.h"
#include "prometheus/notifier/metrics.h"
#include "prometheus/ticker.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::prometheus {

namespace {

class SharedQueue final : public AlertQueues {
public:
    SharedQueue(Services& services, const AlertmanagerBlocks& blocks)
        : m_services(services)
        , m_traits(services.options.traits())
        , m_blocks(blocks)
        , m_metrics(services.metrics, m_traits)
    {
        m_metrics.droppedCounter();
        m_metrics.collectQueueLength([this] { return m_queue.size(); });
    }

    void update() override { }
    bool add(std::vector<OutgoingAlert> alerts) override;
    void stop(std::function<void()> done) override;

private:
    /// The batch of alerts that is being sent to all Alertmanagers.
    struct Batch {
        std::vector<OutgoingAlert> alerts;
        Duration startedAt{};
        std::vector<std::shared_ptr<outbound::Client>> clients;
        std::vector<Call> calls;
        std::size_t pendingRequests = 0;
        /// One entry per `alertmanagers` block that the batch was sent to. True if any Alertmanager of the block
        /// accepted the batch.
        std::vector<bool> acceptedByBlock;
    };

    void scheduleSend();
    void sendNext();
    void sendTo(const AlertmanagerBlock& block);
    void onPostFinished(std::size_t blockIndex, const std::string& url, double count, bool isAccepted);
    void finishBatch();
    void finishIfStopping();

    Services& m_services;
    const Traits& m_traits;
    const AlertmanagerBlocks& m_blocks;
    NotifierMetrics m_metrics;
    std::deque<OutgoingAlert> m_queue;
    std::optional<Batch> m_batch;
    Timer m_sendTimer;
    /// The callback to run once the queue has stopped. Set only while the queue is stopping.
    std::function<void()> m_onStopped;
};

bool SharedQueue::add(std::vector<OutgoingAlert> alerts)
{
    m_metrics.droppedCounter().add(static_cast<double>(enqueueAlerts(m_services, m_queue, std::move(alerts), {})));
    // Defer sending: the calling rule has not stored its samples yet.
    if (!m_queue.empty() && !m_batch && !m_sendTimer.isRunning())
        scheduleSend();
    return true;
}

void SharedQueue::scheduleSend()
{
    m_sendTimer = afterWithoutCause(m_services.host, Duration{}, [this] {
        m_batch.reset();
        sendNext();
    });
}

void SharedQueue::stop(std::function<void()> done)
{
    m_onStopped = std::move(done);
    Tracer& trace = m_services.host.trace();
    if (m_traits.drainsAlerts && m_services.options.drainsNotifications) {
        trace.log("info", "notifier", "Draining any remaining notifications...");
        if (!m_batch)
            scheduleSend();
        return;
    }
    if (!m_queue.empty()) {
        recordLostAlerts(m_services, m_queue.size(), m_queue.front(), "Prometheus stops without waiting for them");
        if (m_traits.drainsAlerts) {
            trace.log("warn", "notifier",
                "Draining remaining notifications on shutdown is disabled, and some notifications have been dropped",
                {{"count", static_cast<std::int64_t>(m_queue.size())}});
            m_metrics.droppedCounter().add(static_cast<double>(m_queue.size()));
        }
    }
    m_queue.clear();
    m_batch.reset();
    m_sendTimer = afterWithoutCause(m_services.host, Duration{}, [this] { finishIfStopping(); });
}

void SharedQueue::finishIfStopping()
{
    if (const auto done = std::exchange(m_onStopped, {}))
        done();
}

void SharedQueue::sendNext()
{
    if (m_queue.empty()) {
        if (m_onStopped && m_traits.drainsAlerts)
            m_services.host.trace().log("info", "notifier", "Remaining notifications drained");
        return finishIfStopping();
    }
    m_batch = Batch{.alerts = takeBatch(m_queue, m_services.options),
        .startedAt = m_services.host.clock().elapsed(),
        .clients = {},
        .calls = {},
        .pendingRequests = 0,
        .acceptedByBlock = {}};
    for (const AlertmanagerBlock& block : m_blocks)
        if (!block.targets.empty())
            sendTo(block);
    if (m_batch->pendingRequests == 0)
        finishBatch();
}

void SharedQueue::sendTo(const AlertmanagerBlock& block)
{
    const bool relabels = !block.config.alertRelabelConfigs.empty();
    const auto relabelled =
        relabels ? relabelAlertsForBlock(block.config, m_batch->alerts) : std::vector<OutgoingAlert>();
    if (relabels && relabelled.empty())
        return;
    AlertRequest request(relabels ? relabelled : m_batch->alerts, block.config);
    request.cause = std::ranges::max_element(m_batch->alerts, {}, &OutgoingAlert::cause)->cause;
    const std::size_t blockIndex = m_batch->acceptedByBlock.size();
    m_batch->acceptedByBlock.push_back(false);
    m_batch->clients.push_back(block.client);
    for (const AlertmanagerTarget& target : block.targets) {
        ++m_batch->pendingRequests;
        m_batch->calls.push_back(postAlerts(m_services, *block.client, target, request,
            [this, blockIndex, url = target.text, count = static_cast<double>(request.count)](
                bool isAccepted) { onPostFinished(blockIndex, url, count, isAccepted); }));
    }
}

void SharedQueue::onPostFinished(std::size_t blockIndex, const std::string& url, double count, bool isAccepted)
{
    if (isAccepted)
        m_batch->acceptedByBlock[blockIndex] = true;
    else
        m_metrics.errorCounter(url).add(m_traits.countsFailedAlerts ? count : 1);
    // Alerts count as sent even if the request failed.
    m_metrics.sentCounter(url).add(count);
    m_metrics.observeLatency(url, m_services.host.clock().elapsed() - m_batch->startedAt);
    if (--m_batch->pendingRequests == 0)
        finishBatch();
}

/// Completes the current batch of alerts and schedules the next batch. Whether the batch counts as dropped depends on
/// the Prometheus release:
/// - Before 3.3: if no Alertmanager accepted it.
/// - Since 3.3: if all requests failed for at least one entry of the `alertmanagers` list. If there was no Alertmanager
/// to send to, the batch does not count as dropped.
void SharedQueue::finishBatch()
{
    const std::vector<bool>& accepted = m_batch->acceptedByBlock;
    const bool isLostToAll = !std::ranges::contains(accepted, true);
    const bool isLostToSome = std::ranges::contains(accepted, false);
    if (m_traits.countsDropsByBlock ? isLostToSome : isLostToAll)
        m_metrics.droppedCounter().add(static_cast<double>(m_batch->alerts.size()));
    if (isLostToAll && !m_blocks.empty())
        recordLostAlerts(m_services, m_batch->alerts.size(), m_batch->alerts.front(),
            accepted.empty() ? why::noneKnownYet : "no Alertmanager accepted them; active alerts are sent again");
    // The batch owns the request whose callback is running, so it is released later.
    scheduleSend();
}

} // namespace

std::unique_ptr<AlertQueues> makeSharedQueue(Services& services, const AlertmanagerBlocks& blocks)
{
    return std::make_unique<SharedQueue>(services, blocks);
}

} // namespace halab::prometheus
