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
        m_metrics.dropped();
        m_metrics.queueLengthBy([this] { return m_queue.size(); });
    }

    void update() override { }
    bool add(std::vector<OutgoingAlert> alerts) override;
    void stop(std::function<void()> done) override;

private:
    /// The batch of alerts that is being sent to all Alertmanagers.
    struct Batch {
        std::vector<OutgoingAlert> alerts;
        Duration begin{};
        std::vector<std::shared_ptr<outbound::Client>> clients;
        std::vector<Call> calls;
        std::size_t waiting = 0;
        /// For each block that the batch was sent to, whether one of its Alertmanagers accepted it.
        std::vector<bool> hasHeard;
    };

    void wake();
    void sendNext();
    void sendTo(const AlertmanagerBlock& block);
    void answered(std::size_t block, const std::string& url, double count, bool isTaken);
    void finishBatch();
    void endIfDrained();

    Services& m_services;
    const Traits& m_traits;
    const AlertmanagerBlocks& m_blocks;
    NotifierMetrics m_metrics;
    std::deque<OutgoingAlert> m_queue;
    std::optional<Batch> m_batch;
    Timer m_wake;
    std::function<void()> m_drained; ///< set while stopping
};

bool SharedQueue::add(std::vector<OutgoingAlert> alerts)
{
    m_metrics.dropped().add(static_cast<double>(enqueue(m_services, m_queue, std::move(alerts), {})));
    // Defer sending: the calling rule has not stored its samples yet.
    if (!m_queue.empty() && !m_batch && !m_wake.isRunning())
        wake();
    return true;
}

void SharedQueue::wake()
{
    m_wake = afterWithoutCause(m_services.host, Duration{}, [this] {
        m_batch.reset();
        sendNext();
    });
}

void SharedQueue::stop(std::function<void()> done)
{
    m_drained = std::move(done);
    Tracer& trace = m_services.host.trace();
    if (m_traits.drainsAlerts && m_services.options.drainsNotifications) {
        trace.log("info", "notifier", "Draining any remaining notifications...");
        if (!m_batch)
            wake();
        return;
    }
    if (!m_queue.empty()) {
        tellLost(m_services, m_queue.size(), m_queue.front(), "Prometheus stops without waiting for them");
        if (m_traits.drainsAlerts) {
            trace.log("warn", "notifier",
                "Draining remaining notifications on shutdown is disabled, and some notifications have been dropped",
                {{"count", static_cast<std::int64_t>(m_queue.size())}});
            m_metrics.dropped().add(static_cast<double>(m_queue.size()));
        }
    }
    m_queue.clear();
    m_batch.reset();
    m_wake = afterWithoutCause(m_services.host, Duration{}, [this] { endIfDrained(); });
}

void SharedQueue::endIfDrained()
{
    if (const auto done = std::exchange(m_drained, {}))
        done();
}

void SharedQueue::sendNext()
{
    if (m_queue.empty()) {
        if (m_drained && m_traits.drainsAlerts)
            m_services.host.trace().log("info", "notifier", "Remaining notifications drained");
        return endIfDrained();
    }
    m_batch = Batch{.alerts = takeBatch(m_queue, m_services.options),
        .begin = m_services.host.clock().elapsed(),
        .clients = {},
        .calls = {},
        .waiting = 0,
        .hasHeard = {}};
    for (const AlertmanagerBlock& block : m_blocks)
        if (!block.targets.empty())
            sendTo(block);
    if (m_batch->waiting == 0)
        finishBatch();
}

void SharedQueue::sendTo(const AlertmanagerBlock& block)
{
    const bool relabels = !block.config.alertRelabelConfigs.empty();
    const auto own = relabels ? relabelledFor(block.config, m_batch->alerts) : std::vector<OutgoingAlert>();
    if (relabels && own.empty())
        return;
    AlertRequest request(relabels ? own : m_batch->alerts, block.config);
    request.cause = std::ranges::max_element(m_batch->alerts, {}, &OutgoingAlert::cause)->cause;
    const std::size_t place = m_batch->hasHeard.size();
    m_batch->hasHeard.push_back(false);
    m_batch->clients.push_back(block.client);
    for (const AlertmanagerTarget& target : block.targets) {
        ++m_batch->waiting;
        m_batch->calls.push_back(postAlerts(m_services, *block.client, target, request,
            [this, place, url = target.text, count = static_cast<double>(request.count)](
                bool isTaken) { answered(place, url, count, isTaken); }));
    }
}

void SharedQueue::answered(std::size_t block, const std::string& url, double count, bool isTaken)
{
    if (isTaken)
        m_batch->hasHeard[block] = true;
    else
        m_metrics.errors(url).add(m_traits.countsFailedAlerts ? count : 1);
    // Alerts count as sent even if the request failed.
    m_metrics.sent(url).add(count);
    m_metrics.took(url, m_services.host.clock().elapsed() - m_batch->begin);
    if (--m_batch->waiting == 0)
        finishBatch();
}

/// Before 3.3, a batch counts as dropped if no Alertmanager accepted it. Since 3.3, it counts as dropped if any block
/// failed to accept it, but not if it had no recipients.
void SharedQueue::finishBatch()
{
    const std::vector<bool>& heard = m_batch->hasHeard;
    const bool isLostToAll = std::ranges::find(heard, true) == heard.end();
    const bool isLostToSome = std::ranges::find(heard, false) != heard.end();
    if (m_traits.countsDropsByBlock ? isLostToSome : isLostToAll)
        m_metrics.dropped().add(static_cast<double>(m_batch->alerts.size()));
    if (isLostToAll && !m_blocks.empty())
        tellLost(m_services, m_batch->alerts.size(), m_batch->alerts.front(),
            heard.empty() ? why::noneKnownYet : "no Alertmanager accepted them; active alerts are sent again");
    // The batch owns the request whose callback is running, so it is released later.
    wake();
}

} // namespace

std::unique_ptr<AlertQueues> makeSharedQueue(Services& services, const AlertmanagerBlocks& blocks)
{
    return std::make_unique<SharedQueue>(services, blocks);
}

} // namespace halab::prometheus
