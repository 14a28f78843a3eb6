#include "alertmanager/api/request_limit.h"

#include "alertmanager/api/routes.h"
#include "base/durations.h"
#include "host/aside.h"

#include <algorithm>

namespace halab::alertmanager::api {

namespace {

constexpr int concurrencyLeast = 8;

} // namespace

RequestLimit::RequestLimit(Host& host, exposition::Registry& metrics, long long concurrency, Duration timeout)
    : m_host(host)
    , m_concurrency(concurrency > 0 ? concurrency : std::max(concurrencyLeast, host.process().processors))
    , m_timeout(timeout)
    , m_exceeded(metrics.counter("alertmanager_http_concurrency_limit_exceeded_total",
          "Total number of times an HTTP request failed because the concurrency limit was reached.", {"method"},
          {"get"}))
{
    m_places->shown = &metrics.gauge("alertmanager_http_requests_in_flight",
        "Current number of HTTP requests being processed.", {"method"}, {"get"});
}

void RequestLimit::Places::take(long long count)
{
    used += count;
    shown->set(static_cast<double>(used));
}

void RequestLimit::serve(const http::Request& request, const http::Responder& responder, const Make& make)
{
    const bool isGet = request.method == "GET";
    if (isGet && m_places->used >= m_concurrency) {
        m_exceeded.add();
        return responder.send(plainError(503,
            "Limit of concurrent GET requests reached (" + std::to_string(m_concurrency) + "), try again later.\n"));
    }
    if (isGet)
        m_places->take(1);
    const auto free = [places = m_places, isGet] {
        if (isGet)
            places->take(-1);
    };
    const auto began = m_host.clock().elapsed();
    Work work{make(), responder, free, began, isGet, m_host.trace().currentCause()};
    if (auto beside = work.answer.takeBackgroundWork()) {
        const int number = m_nextBeside++;
        const auto waiting = std::make_shared<Work>(std::move(work));
        m_beside[number] = runAside(m_host.clock(), std::move(beside), [this, number, waiting] {
            const auto done = m_beside.extract(number); // it is calling
            goOn(std::move(*waiting));
        });
    } else if (proceed(work)) {
        goOn(std::move(work));
    }
}

void RequestLimit::goOn(Work work)
{
    m_underWay.push_back(std::move(work));
    if (!m_turn.isRunning())
        nextTurn();
}

bool RequestLimit::proceed(Work& work)
{
    if (work.isRead && !work.responder.isOpen()) { // its client has gone
        work.free();
        return false;
    }
    auto response = work.answer.runStep();
    const bool isLate = m_timeout > Duration::zero() && m_host.clock().elapsed() - work.began > m_timeout;
    const bool isMade = response.has_value();
    if (!isMade && !isLate)
        return true;
    if (m_timeout <= Duration::zero()) {
        work.responder.send(std::move(*response), work.free);
        return false;
    }
    work.free();
    if (isLate)
        response = http::Response{.status = 503,
            .headers = {{"Content-Type", "text/plain; charset=utf-8"}},
            .body = "Exceeded configured timeout of " + formatGoDuration(m_timeout) + ".\n",
            .compression = http::Compression::Never};
    work.responder.send(std::move(*response));
    return !isMade && !work.isRead; // a change that has begun is made to its end
}

void RequestLimit::nextTurn()
{
    m_turn = m_host.clock().after({}, [this] {
        auto work = std::move(m_underWay.front());
        m_underWay.pop_front();
        const auto because = m_host.trace().because(work.cause);
        if (proceed(work))
            m_underWay.push_back(std::move(work));
        if (!m_underWay.empty())
            nextTurn();
    });
}

} // namespace halab::alertmanager::api
