#include "prometheus/api/query_runner.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

/// About two milliseconds of work.
constexpr std::uint64_t cheapCost = 200'000;
/// An evaluation looks at its flag every few milliseconds.
constexpr Duration stopPatience = std::chrono::milliseconds{500};

const char* interruptionText(promql::StopFlag::Reason reason)
{
    return reason == promql::StopFlag::Reason::Timeout ? "query timed out in query queue"
                                                       : "query was canceled in query queue";
}

ErrorKind interruptionKind(promql::StopFlag::Reason reason)
{
    return reason == promql::StopFlag::Reason::Timeout ? ErrorKind::Timeout : ErrorKind::Canceled;
}

} // namespace

struct QueryRunner::Job {
    Prepare prepare;
    LoggedQuery query;
    Render render;
    Done done;
    Duration asked{}; ///< when, in elapsed time
    Duration queued{};
    Duration allowed{};
    Timer limit;
    Call aside;
    std::shared_ptr<promql::StopFlag> stop = std::make_shared<promql::StopFlag>();
};

struct QueryRunner::Metrics {
    Metrics(exposition::Registry& registry, const Traits& traits)
        : queries(registry.gauge("prometheus_engine_queries", "The current number of queries being executed or waiting."))
        , inner(slice(registry, "inner_eval"))
        , preparation(slice(registry, "prepare_time"))
        , queue(slice(registry, "queue_time"))
        , sort(slice(registry, "result_sort"))
    {
        if (traits.isAtLeast(v2_53))
            samples = &registry.counter(
                "prometheus_engine_query_samples_total", "The total number of samples loaded by all queries.");
    }

    static exposition::Summary& slice(exposition::Registry& registry, const char* name)
    {
        return registry.summary(
            "prometheus_engine_query_duration_seconds", "Query timings", {0.5, 0.9, 0.99}, {"slice"}, {name});
    }

    exposition::Scalar& queries;
    exposition::Summary &inner, &preparation, &queue, &sort;
    exposition::Scalar* samples = nullptr; ///< later releases count them
};

QueryRunner::QueryRunner(Services& services)
    : m_services(services), m_metrics(std::make_unique<Metrics>(services.metrics, services.options.traits()))
{
    services.metrics.gauge("prometheus_engine_queries_concurrent_max", "The max number of concurrent queries.")
        .set(static_cast<double>(services.options.queryMaxConcurrency));
}

QueryRunner::~QueryRunner()
{
    // Their threads end soon; nobody waits for what they find.
    for (const auto& job : m_running)
        job->stop->stop(promql::StopFlag::Reason::Cancelled);
}

void QueryRunner::run(
    const Prepare& prepare, LoggedQuery asked, Duration limit, const http::Responder& client, Render render, Done done)
{
    const auto job = std::make_shared<Job>();
    job->render = std::move(render);
    job->done = std::move(done);
    job->prepare = prepare;
    job->query = std::move(asked);
    job->asked = m_services.host.clock().elapsed();
    m_metrics->queries.add();
    job->allowed = limit = std::min(limit, m_services.options.queryTimeout);
    if (m_stopping || limit <= Duration{})
        return interrupt(job, m_stopping ? promql::StopFlag::Reason::Cancelled : promql::StopFlag::Reason::Timeout);
    const auto interruption = [runner = std::weak_ptr(m_self), weak = std::weak_ptr(job)](auto reason) {
        return [runner, weak, reason] {
            if (const auto self = runner.lock())
                if (const auto waited = weak.lock())
                    (*self)->interrupt(waited, reason);
        };
    };
    job->limit = m_services.host.clock().after(limit, interruption(promql::StopFlag::Reason::Timeout));
    client.onLeft(interruption(promql::StopFlag::Reason::Cancelled));
    if (!isFull())
        return start(job);
    m_arrived.push_back(job);
    startArrived();
}

bool QueryRunner::isFull() const
{
    return m_running.size() >= static_cast<std::size_t>(std::max(1LL, m_services.options.queryMaxConcurrency));
}

/// One at a time, so that a rush of large queries leaves the node time for everything else.
void QueryRunner::startArrived()
{
    if (m_arrived.empty() || m_look.isRunning())
        return;
    m_look = m_services.host.clock().after({}, [this] {
        const std::weak_ptr alive = m_self;
        if (!m_arrived.empty()) {
            const auto job = m_arrived.front();
            m_arrived.pop_front();
            start(job);
        }
        if (!alive.expired())
            startArrived();
    });
}

void QueryRunner::start(const std::shared_ptr<Job>& job)
{
    // After a busy moment its timer may be due, but late.
    job->queued = m_services.host.clock().elapsed() - job->asked;
    if (job->queued >= job->allowed)
        return interrupt(job, promql::StopFlag::Reason::Timeout);
    auto query = job->prepare();
    if (!query)
        return finish(job, job->render(std::unexpected(query.error()), nullptr));
    if (query->cost() <= cheapCost)
        return evaluate(job, std::move(*query));
    if (!isFull())
        return evaluateAside(job, std::move(*query));
    // What it reads is read again when its turn comes.
    m_waiting.push_back(job);
}

void QueryRunner::evaluate(const std::shared_ptr<Job>& job, promql::Query query)
{
    // No timer fires meanwhile, so the evaluation watches the time itself, should its cost have been misjudged.
    if (const auto& stopwatch = m_services.engine.options().stopwatch)
        job->stop->limit(stopwatch, job->allowed);
    const auto value = query.run(*job->stop);
    promql::QueryStatistics& statistics = query.statistics();
    statistics.timings.execQueue = job->queued;
    statistics.timings.execTotal += job->queued;
    observe(job->query, statistics, value ? "" : value.error().message);
    finish(job, job->render(value, &query));
}

void QueryRunner::evaluateAside(const std::shared_ptr<Job>& job, promql::Query prepared)
{
    struct Outcome {
        promql::QueryStatistics statistics;
        std::string error;
        http::Response response;
    };
    const auto outcome = std::make_shared<Outcome>();
    m_running.push_back(job);
    // The query and all that it has read belong to the other thread, which takes them down as well.
    auto compute = [outcome, query = std::make_shared<promql::Query>(std::move(prepared)), render = job->render,
                       stop = job->stop, queued = job->queued] {
        const auto value = query->run(*stop);
        auto& timings = query->statistics().timings;
        timings.execQueue = queued;
        timings.execTotal += queued;
        outcome->error = value ? "" : value.error().message;
        outcome->response = render(value, query.get());
        outcome->statistics = std::move(query->statistics());
    };
    job->aside = runAside(m_services.host.clock(), std::move(compute), [this, weak = std::weak_ptr(job), outcome] {
        const auto done = weak.lock();
        if (!done)
            return;
        m_running.remove(done);
        observe(done->query, outcome->statistics, outcome->error);
        const std::weak_ptr alive = m_self;
        finish(done, std::move(outcome->response));
        if (!alive.expired())
            startWaiting();
    });
}

void QueryRunner::startWaiting()
{
    const std::weak_ptr alive = m_self;
    while (!alive.expired() && !m_waiting.empty() && !isFull()) {
        const auto job = m_waiting.front();
        m_waiting.pop_front();
        start(job);
    }
}

void QueryRunner::interrupt(const std::shared_ptr<Job>& job, promql::StopFlag::Reason reason)
{
    job->stop->stop(reason);
    const bool isRunning = std::find(m_running.begin(), m_running.end(), job) != m_running.end();
    if (isRunning || !job->done)
        return; // the evaluation itself says so
    m_arrived.remove(job);
    m_waiting.remove(job);
    finish(job, job->render(fail(interruptionKind(reason), interruptionText(reason)), nullptr));
}

void QueryRunner::finish(const std::shared_ptr<Job>& job, http::Response response)
{
    const auto done = std::exchange(job->done, nullptr);
    job->limit.stop();
    m_metrics->queries.add(-1);
    const std::weak_ptr alive = m_self;
    if (done)
        done(std::move(response)); // may destroy this
    if (!alive.expired())
        reportStopped();
}

void QueryRunner::observe(
    const LoggedQuery& asked, const promql::QueryStatistics& statistics, const std::string& error)
{
    if (m_services.queryLog)
        m_services.queryLog->write(asked, statistics, error);
    m_metrics->inner.observe(seconds(statistics.timings.innerEval));
    m_metrics->preparation.observe(seconds(statistics.timings.queryPreparation));
    m_metrics->queue.observe(seconds(statistics.timings.execQueue));
    if (statistics.timings.resultSort > Duration{})
        m_metrics->sort.observe(seconds(statistics.timings.resultSort));
    if (m_metrics->samples != nullptr)
        m_metrics->samples->add(static_cast<double>(statistics.samples.totalQueryable));
}

void QueryRunner::stop(std::function<void()> done)
{
    m_stopping = true;
    m_stopped = std::move(done);
    Jobs waiting = m_waiting;
    waiting.insert(waiting.end(), m_arrived.begin(), m_arrived.end());
    for (const auto& job : waiting)
        interrupt(job, promql::StopFlag::Reason::Cancelled);
    for (const auto& job : m_running)
        job->stop->stop(promql::StopFlag::Reason::Cancelled);
    m_stopTimer = m_services.host.clock().after(m_running.empty() ? Duration{} : stopPatience, [this] {
        if (const auto stopped = std::exchange(m_stopped, nullptr))
            stopped();
    });
}

void QueryRunner::reportStopped()
{
    if (m_stopping && m_stopped && m_running.empty())
        m_stopTimer = m_services.host.clock().after({}, [this] {
            if (const auto stopped = std::exchange(m_stopped, nullptr))
                stopped();
        });
}

} // namespace halab::prometheus
