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
    bool isSending() const { return m_loop.isOpen; }

    void add(std::vector<OutgoingAlert> alerts)
    {
        m_metrics.dropped(url()).add(static_cast<double>(enqueue(m_services, m_queue, std::move(alerts), url())));
        m_metrics.queueLength(url()).set(static_cast<double>(m_queue.size()));
        if (!m_loop.isOpen && !m_wake.isRunning())
            wake();
    }

    /// Stops sending from the queue. A request in flight continues, but is not counted in the metrics.
    void stop()
    {
        m_isStopped = true;
        m_wake.stop();
    }
    /// Sends the next batch after stop(), in parallel with any request still in flight.
    void drainOne(std::function<void()> done) { send(m_drain, std::move(done)); }
    void discard()
    {
        m_services.host.trace().log("warn", "notifier",
            "Alert notification queue not drained on shutdown, dropping alerts",
            {{"alertmanager", url()}, {"count", static_cast<std::int64_t>(m_queue.size())}});
        if (hasAlerts())
            tellLost(m_services, m_queue.size(), m_queue.front(), "Prometheus stops without waiting for them");
        m_queue.clear();
    }

private:
    struct Request {
        Call call;
        bool isOpen = false;
    };

    // Sending is deferred to the event loop, because the rule has not stored its samples yet or the previous request's
    // callback is still running.
    void wake()
    {
        m_wake = afterWithoutCause(m_services.host, Duration{}, [this] {
            if (hasAlerts())
                send(m_loop, [this] { wake(); });
        });
    }

    void send(Request& request, std::function<void()> done)
    {
        const AlertRequest batch(takeBatch(m_queue, m_services.options), m_config);
        m_metrics.queueLength(url()).set(static_cast<double>(m_queue.size()));
        request.isOpen = true;
        request.call = postAlerts(m_services, *m_client, m_target, batch,
            [this, &request, done = std::move(done), count = static_cast<double>(batch.count),
                begin = m_services.host.clock().elapsed()](bool isTaken) {
                request.isOpen = false;
                if (m_isStopped && &request == &m_loop)
                    return;
                if (isTaken) {
                    m_metrics.sent(url()).add(count);
                    m_metrics.took(url(), m_services.host.clock().elapsed() - begin);
                } else {
                    m_metrics.errors(url()).add(count);
                    m_metrics.dropped(url()).add(count);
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
    Request m_loop, m_drain;
    Timer m_wake;
    bool m_isStopped = false;
};

/// Manages one SendLoop per Alertmanager. When an Alertmanager is removed, its queue is first drained to its old
/// address. Prometheus does that under the lock that all sending needs, so meanwhile the other Alertmanagers get no new
/// alerts and the rules that have alerts wait.
class OwnQueues final : public AlertQueues {
public:
    OwnQueues(Services& services, const AlertmanagerBlocks& blocks, std::function<void()> goOn)
        : m_services(services)
        , m_blocks(blocks)
        , m_goOn(std::move(goOn))
        , m_metrics(services.metrics, services.options.traits())
    {
    }

    void update() override;
    bool add(std::vector<OutgoingAlert> alerts) override;
    void stop(std::function<void()> done) override;

private:
    using Loops = std::vector<std::unique_ptr<SendLoop>>;

    /// Stops the loops and queues them for draining.
    void letGo(Loops loops);
    /// Sends the next batch of a retired loop. When none is left, resumes normal sending or completes stop().
    void drain();
    void drainLater();
    bool isUsed(const std::string& url) const;

    Services& m_services;
    const AlertmanagerBlocks& m_blocks;
    std::function<void()> m_goOn;
    NotifierMetrics m_metrics;
    std::vector<Loops> m_loops; ///< indexed like m_blocks
    std::deque<std::unique_ptr<SendLoop>> m_leaving; ///< the first one is being drained
    Loops m_gone; ///< kept alive until their last request has ended
    /// Alerts added during a drain. Each rule group contributes at most one evaluation, because it then waits.
    std::vector<OutgoingAlert> m_held;
    bool m_isDraining = false;
    Timer m_next;
    std::function<void()> m_stopped; ///< set while stopping
};

void OwnQueues::update()
{
    Loops before;
    for (Loops& loops : m_loops)
        std::ranges::move(loops, std::back_inserter(before));
    m_loops.clear();
    for (const AlertmanagerBlock& block : m_blocks) {
        Loops& loops = m_loops.emplace_back();
        for (const AlertmanagerTarget& target : block.targets) {
            const auto known = std::ranges::find_if(before,
                [&](const auto& loop) { return loop && loop->url() == target.text && loop->config() == block.config; });
            loops.push_back(
                known != before.end() ? std::move(*known) : std::make_unique<SendLoop>(m_services, block, target));
        }
    }
    std::erase(before, nullptr);
    letGo(std::move(before));
    if (!m_isDraining && !m_leaving.empty())
        drain();
}

void OwnQueues::letGo(Loops loops)
{
    std::erase_if(m_gone, [](const auto& loop) { return !loop->isSending(); });
    for (auto& loop : loops) {
        loop->stop();
        if (!m_services.options.drainsNotifications)
            loop->discard();
        m_leaving.push_back(std::move(loop));
    }
}

bool OwnQueues::isUsed(const std::string& url) const
{
    return std::ranges::any_of(m_loops, [&](const Loops& loops) {
        return std::ranges::any_of(loops, [&](const auto& loop) { return loop->url() == url; });
    });
}

void OwnQueues::drainLater()
{
    m_isDraining = true;
    m_next = afterWithoutCause(m_services.host, Duration{}, [this] { drain(); });
}

void OwnQueues::drain()
{
    for (; !m_leaving.empty(); m_leaving.pop_front()) {
        auto& loop = m_leaving.front();
        if (loop->hasAlerts()) {
            m_isDraining = true;
            return loop->drainOne([this] { drainLater(); });
        }
        if (!isUsed(loop->url()))
            m_metrics.forget(loop->url());
        m_gone.push_back(std::move(loop));
    }
    const bool hasWaited = std::exchange(m_isDraining, false);
    if (const auto stopped = std::exchange(m_stopped, {})) {
        m_gone.clear(); // cancels any request in flight
        return stopped();
    }
    if (!hasWaited)
        return;
    add(std::exchange(m_held, {}));
    m_goOn();
}

bool OwnQueues::add(std::vector<OutgoingAlert> alerts)
{
    if (m_isDraining) {
        std::ranges::move(alerts, std::back_inserter(m_held));
        return false;
    }
    if (!alerts.empty() && !m_blocks.empty() &&
        std::ranges::all_of(m_loops, [](const Loops& loops) { return loops.empty(); }))
        tellLost(m_services, alerts.size(), alerts.front(), why::noneKnownYet);
    for (std::size_t i = 0; i < m_loops.size(); ++i)
        if (const auto own = relabelledFor(m_blocks[i].config, alerts); !own.empty())
            for (const auto& loop : m_loops[i])
                loop->add(own);
    return true;
}

void OwnQueues::stop(std::function<void()> done)
{
    m_stopped = std::move(done);
    if (!m_held.empty())
        tellLost(m_services, m_held.size(), m_held.front(), "Prometheus stops without waiting for them");
    for (Loops& loops : std::exchange(m_loops, {}))
        letGo(std::move(loops));
    if (!m_isDraining)
        drainLater();
}

} // namespace

std::unique_ptr<AlertQueues> makeOwnQueues(
    Services& services, const AlertmanagerBlocks& blocks, std::function<void()> goOn)
{
    return std::make_unique<OwnQueues>(services, blocks, std::move(goOn));
}

} // namespace halab::prometheus
