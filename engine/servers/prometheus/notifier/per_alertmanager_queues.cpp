// A queue and a sender for each Alertmanager of each block. Source: Prometheus 3.13 notifier/sendloop.go, manager.go.

#include "host/vocabulary.h"
#include "prometheus/notifier/alert_queues.h"
#include "prometheus/notifier/metrics.h"
#include "prometheus/ticker.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::prometheus {

namespace {

/// Queues the alerts for one Alertmanager and sends them, one request at a time. A failed batch is not retried.
class SendLoop {
public:
    SendLoop(Services& services, const AlertmanagerBlock& block, AlertmanagerTarget target)
        : m_services(services)
        , m_config(block.config)
        , m_client(block.client)
        , m_target(std::move(target))
        , m_metrics(services.metrics, services.options.traits())
    {
    }

    const AlertmanagerConfig& config() const { return m_config; }
    const std::string& url() const { return m_target.text; }
    bool hasAlerts() const { return !m_queue.empty(); }
    bool isSending() const { return m_regularRequest.isInFlight; }

    void add(std::vector<OutgoingAlert> alerts)
    {
        m_metrics.droppedCounter(url()).add(
            static_cast<double>(enqueueAlerts(m_services, m_queue, std::move(alerts), url())));
        m_metrics.queueLengthGauge(url()).set(static_cast<double>(m_queue.size()));
        if (!m_regularRequest.isInFlight && !m_sendTimer.isRunning())
            scheduleSend();
    }

    /// Stops sending from the queue. A request in flight continues, but is not counted in the metrics. Queued alerts
    /// are kept for draining.
    void stop()
    {
        m_isStopped = true;
        m_sendTimer.stop();
    }
    /// Sends the next batch of queued alerts, in parallel with any request still in flight. Used to empty the queue
    /// after stop().
    void drainOneBatch(std::function<void()> done) { send(m_drainRequest, std::move(done)); }
    void discardQueuedAlerts()
    {
        m_services.host.trace().log("warn", "notifier",
            "Alert notification queue not drained on shutdown, dropping alerts",
            {{"alertmanager", url()}, {"count", static_cast<std::int64_t>(m_queue.size())}});
        if (hasAlerts())
            recordLostAlerts(m_services, m_queue.size(), m_queue.front(), "Prometheus stops without waiting for them");
        m_queue.clear();
    }

private:
    struct RequestSlot {
        Call call;
        bool isInFlight = false;
    };

    // Schedules the next batch on the event loop. Sending immediately would be too early for both callers: a rule has
    // not stored its samples yet, and a finished request is still in its callback.
    void scheduleSend()
    {
        m_sendTimer = afterWithoutCause(m_services.host, Duration{}, [this] {
            if (hasAlerts())
                send(m_regularRequest, [this] { scheduleSend(); });
        });
    }

    void send(RequestSlot& request, std::function<void()> done)
    {
        const AlertRequest batch(takeBatch(m_queue, m_services.options), m_config);
        m_metrics.queueLengthGauge(url()).set(static_cast<double>(m_queue.size()));
        request.isInFlight = true;
        request.call = postAlerts(m_services, *m_client, m_target, batch,
            [this, &request, done = std::move(done), count = static_cast<double>(batch.count),
                startedAt = m_services.host.clock().elapsed()](bool isAccepted) {
                request.isInFlight = false;
                if (m_isStopped && &request == &m_regularRequest)
                    return;
                if (isAccepted) {
                    m_metrics.sentCounter(url()).add(count);
                    m_metrics.observeLatency(url(), m_services.host.clock().elapsed() - startedAt);
                } else {
                    m_metrics.errorCounter(url()).add(count);
                    m_metrics.droppedCounter(url()).add(count);
                }
                done();
            });
    }

    Services& m_services;
    AlertmanagerConfig m_config;
    std::shared_ptr<outbound::Client> m_client;
    AlertmanagerTarget m_target;
    NotifierMetrics m_metrics;
    std::deque<OutgoingAlert> m_queue;
    RequestSlot m_regularRequest, m_drainRequest;
    Timer m_sendTimer;
    bool m_isStopped = false;
};

/// Manages one SendLoop per Alertmanager. When an Alertmanager is removed, its queue is first drained to its old
/// address. Prometheus holds the lock for all sending during the drain. Until the drain ends, the other Alertmanagers
/// therefore get no new alerts, and any rule with alerts to send is blocked.
class PerAlertmanagerQueues final : public AlertQueues {
public:
    PerAlertmanagerQueues(Services& services, const AlertmanagerBlocks& blocks, std::function<void()> onResume)
        : m_services(services)
        , m_blocks(blocks)
        , m_onResume(std::move(onResume))
        , m_metrics(services.metrics, services.options.traits())
    {
    }

    void update() override;
    bool add(std::vector<OutgoingAlert> alerts) override;
    void stop(std::function<void()> done) override;

private:
    using Loops = std::vector<std::unique_ptr<SendLoop>>;

    /// Stops the given send loops and schedules their remaining alerts to be sent (drained). If draining is disabled,
    /// those alerts are discarded.
    void retireLoops(Loops loops);
    /// Sends the next batch of alerts left in the queue of a stopped send loop. Once all such queues are empty, resumes
    /// normal sending or completes stop().
    void drain();
    void scheduleDrain();
    bool hasActiveLoop(const std::string& url) const;

    Services& m_services;
    const AlertmanagerBlocks& m_blocks;
    std::function<void()> m_onResume;
    NotifierMetrics m_metrics;
    /// The active send loops, one per Alertmanager. m_loops[i] holds the loops for the `alertmanagers` entry
    /// m_blocks[i].
    std::vector<Loops> m_loops;
    /// Stopped send loops that still have alerts to send. They are drained one at a time, from the front.
    std::deque<std::unique_ptr<SendLoop>> m_loopsToDrain;
    /// Stopped send loops whose queues have been drained. They are kept alive until their last request has ended.
    Loops m_drainedLoops;
    /// New alerts that are held back while the queue of a removed Alertmanager is being drained. Each rule group adds
    /// the alerts of at most one evaluation, because the group then waits for the drain to end.
    std::vector<OutgoingAlert> m_heldAlerts;
    bool m_isDraining = false;
    Timer m_drainTimer;
    std::function<void()> m_onStopped; ///< The callback to run when stop() completes. Set only while stopping.
};

void PerAlertmanagerQueues::update()
{
    Loops oldLoops;
    for (Loops& loops : m_loops)
        std::ranges::move(loops, std::back_inserter(oldLoops));
    m_loops.clear();
    for (const AlertmanagerBlock& block : m_blocks) {
        Loops& loops = m_loops.emplace_back();
        for (const AlertmanagerTarget& target : block.targets) {
            const auto existing = std::ranges::find_if(oldLoops,
                [&](const auto& loop) { return loop && loop->url() == target.text && loop->config() == block.config; });
            loops.push_back(existing != oldLoops.end() ? std::move(*existing)
                                                       : std::make_unique<SendLoop>(m_services, block, target));
        }
    }
    std::erase(oldLoops, nullptr);
    retireLoops(std::move(oldLoops));
    if (!m_isDraining && !m_loopsToDrain.empty())
        drain();
}

void PerAlertmanagerQueues::retireLoops(Loops loops)
{
    std::erase_if(m_drainedLoops, [](const auto& loop) { return !loop->isSending(); });
    for (auto& loop : loops) {
        loop->stop();
        if (!m_services.options.drainsNotifications)
            loop->discardQueuedAlerts();
        m_loopsToDrain.push_back(std::move(loop));
    }
}

bool PerAlertmanagerQueues::hasActiveLoop(const std::string& url) const
{
    return std::ranges::any_of(m_loops, [&](const Loops& loops) {
        return std::ranges::any_of(loops, [&](const auto& loop) { return loop->url() == url; });
    });
}

void PerAlertmanagerQueues::scheduleDrain()
{
    m_isDraining = true;
    m_drainTimer = afterWithoutCause(m_services.host, Duration{}, [this] { drain(); });
}

void PerAlertmanagerQueues::drain()
{
    for (; !m_loopsToDrain.empty(); m_loopsToDrain.pop_front()) {
        auto& loop = m_loopsToDrain.front();
        if (loop->hasAlerts()) {
            m_isDraining = true;
            return loop->drainOneBatch([this] { scheduleDrain(); });
        }
        if (!hasActiveLoop(loop->url()))
            m_metrics.removeAlertmanager(loop->url());
        m_drainedLoops.push_back(std::move(loop));
    }
    const bool wasDraining = std::exchange(m_isDraining, false);
    if (const auto onStopped = std::exchange(m_onStopped, {})) {
        m_drainedLoops.clear(); // cancels any request in flight
        return onStopped();
    }
    if (!wasDraining)
        return;
    add(std::exchange(m_heldAlerts, {}));
    m_onResume();
}

bool PerAlertmanagerQueues::add(std::vector<OutgoingAlert> alerts)
{
    if (m_isDraining) {
        std::ranges::move(alerts, std::back_inserter(m_heldAlerts));
        return false;
    }
    if (!alerts.empty() && !m_blocks.empty() &&
        std::ranges::all_of(m_loops, [](const Loops& loops) { return loops.empty(); }))
        recordLostAlerts(m_services, alerts.size(), alerts.front(), why::noneKnownYet);
    for (std::size_t i = 0; i < m_loops.size(); ++i)
        if (const auto relabelled = relabelAlertsForBlock(m_blocks[i].config, alerts); !relabelled.empty())
            for (const auto& loop : m_loops[i])
                loop->add(relabelled);
    return true;
}

void PerAlertmanagerQueues::stop(std::function<void()> done)
{
    m_onStopped = std::move(done);
    if (!m_heldAlerts.empty())
        recordLostAlerts(
            m_services, m_heldAlerts.size(), m_heldAlerts.front(), "Prometheus stops without waiting for them");
    for (Loops& loops : std::exchange(m_loops, {}))
        retireLoops(std::move(loops));
    if (!m_isDraining)
        scheduleDrain();
}

} // namespace

std::unique_ptr<AlertQueues> makePerAlertmanagerQueues(
    Services& services, const AlertmanagerBlocks& blocks, std::function<void()> onResume)
{
    return std::make_unique<PerAlertmanagerQueues>(services, blocks, std::move(onResume));
}

} // namespace halab::prometheus
