#pragma once

// Queries of clients, so that none of them stands in the node's way. What is cheap is evaluated at once, on the node's
// thread; the rest is evaluated beside it, at most --query.max-concurrency at a time, the others wait in their order.
// A query ends early when its time is over, when its client has left, and when the node stops.

#include "host/aside.h"
#include "host/http/server.h"
#include "prometheus/query_log.h"
#include "prometheus/services.h"
#include "promql/query.h"

#include <functional>
#include <list>
#include <memory>

namespace halab::prometheus {

class QueryRunner {
public:
    /// Reads what the query needs from the head; on the node's thread, perhaps more than once.
    using Prepare = std::function<Result<promql::Query>()>;
    /// Makes the answer. On any thread: it must own what it uses. The query is null where it did not run.
    using Render = std::function<http::Response(const Result<promql::QueryValue>&, const promql::Query*)>;
    using Done = std::function<void(http::Response)>;

    explicit QueryRunner(Services& services);
    ~QueryRunner();

    /// `done` is called once, on the node's thread, perhaps within this call; not at all when the runner is destroyed.
    /// A limit of zero or less is over at once.
    void run(const Prepare& prepare, LoggedQuery asked, Duration limit, const http::Responder& client, Render render,
        Done done);

    /// Cancels everything; `done` follows when all have answered, but not later than some hundred milliseconds.
    void stop(std::function<void()> done);

private:
    struct Job;
    using Jobs = std::list<std::shared_ptr<Job>>;
    struct Metrics;

    bool isFull() const;
    void start(const std::shared_ptr<Job>& job);
    void startArrived();
    void evaluate(const std::shared_ptr<Job>& job, promql::Query query);
    void evaluateAside(const std::shared_ptr<Job>& job, promql::Query query);
    /// Its time is over, or nobody waits for it.
    void interrupt(const std::shared_ptr<Job>& job, promql::StopFlag::Reason reason);
    void finish(const std::shared_ptr<Job>& job, http::Response response);
    void observe(const LoggedQuery& asked, const promql::QueryStatistics& statistics, const std::string& error);
    void startWaiting();
    void reportStopped();

    Services& m_services;
    std::unique_ptr<Metrics> m_metrics;
    Jobs m_arrived; ///< when all places were taken; nobody has looked yet what they cost
    Timer m_look;
    Jobs m_waiting; ///< in order
    Jobs m_running; ///< aside
    bool m_stopping = false;
    std::function<void()> m_stopped;
    Timer m_stopTimer;
    std::shared_ptr<QueryRunner*> m_self = std::make_shared<QueryRunner*>(this); ///< for what may outlive this
};

} // namespace halab::prometheus
