#include "prometheus/api/async_response_queue.h"

#include <memory>
#include <utility>

namespace halab::prometheus {

namespace {

constexpr std::size_t concurrentResponsesMax = 4;

} // namespace

void AsyncResponseQueue::enqueue(ReadData read, DoneCallback done, IsClientWaiting isClientWaiting)
{
    if (m_runningJobs.size() < concurrentResponsesMax)
        return start(read, std::move(done));
    m_queue.push_back({std::move(read), std::move(done), std::move(isClientWaiting)});
}

void AsyncResponseQueue::start(const ReadData& read, DoneCallback done)
{
    const auto prepared = read();
    if (prepared.isSmall)
        return done(prepared.build());
    const auto response = std::make_shared<http::Response>();
    const auto jobId = m_nextJobId++;
    m_runningJobs[jobId] = runAside(
        m_host.clock(), [response, build = prepared.build] { *response = build(); },
        [this, jobId, response, done = std::move(done)] {
            const auto finished = m_runningJobs.extract(jobId); // keeps this callback alive until it returns
            startNext();
            done(std::move(*response));
        });
}

void AsyncResponseQueue::startNext()
{
    while (!m_queue.empty() && m_runningJobs.size() < concurrentResponsesMax) {
        auto next = std::move(m_queue.front());
        m_queue.pop_front();
        if (next.isClientWaiting())
            start(next.read, std::move(next.done));
    }
}

} // namespace halab::prometheus
