#pragma once

// Builds large HTTP responses on worker threads, after their data has been read on the node's thread.

#include "host/aside.h"
#include "host/host.h"
#include "host/http/message.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <utility>

namespace halab::prometheus {

class AsyncResponseQueue {
public:
    /// Builds the response. It may run on any thread, so it must own its data.
    using BuildResponse = std::function<http::Response()>;
    struct PreparedResponse {
        BuildResponse build;
        /// If true, the response is built on the node's thread, which is faster than handing it to a worker.
        bool isSmall = false;
    };
    /// Reads the data of a response. Runs on the node's thread.
    using ReadData = std::function<PreparedResponse()>;
    using DoneCallback = std::function<void(http::Response)>;
    /// Returns true if the client is still waiting for the response.
    using IsClientWaiting = std::function<bool()>;

    explicit AsyncResponseQueue(Host& host)
        : m_host(host)
    {
    }

    /// A response with at most this many series counts as small.
    static constexpr std::size_t smallResponseSeriesMax = 1000;

    /// Builds a response and passes it to `done` on the node's thread, unless the queue is destroyed first. Only a few
    /// responses are built at a time. Further requests wait in order, and their `read` is not called until their turn.
    /// A waiting request is dropped if its client disconnects.
    void enqueue(ReadData read, DoneCallback done, IsClientWaiting isClientWaiting);

private:
    struct QueuedRequest {
        ReadData read;
        DoneCallback done;
        IsClientWaiting isClientWaiting;
    };

    void start(const ReadData& read, DoneCallback done);
    void startNext();

    Host& m_host;
    std::deque<QueuedRequest> m_queue;
    std::map<std::uint64_t, Call> m_runningJobs;
    std::uint64_t m_nextJobId = 0;
};

} // namespace halab::prometheus
