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

class LongAnswers {
public:
    /// Builds the response. It may run on any thread, so it must own its data.
    using Write = std::function<http::Response()>;
    struct Material {
        Write write;
        /// If true, the response is built on the node's thread, which is faster than handing it to a worker.
        bool isShort = false;
    };
    /// Reads the data of a response. Runs on the node's thread.
    using Read = std::function<Material()>;
    using Done = std::function<void(http::Response)>;
    /// Returns true if the client is still waiting for the response.
    using IsWanted = std::function<bool()>;

    explicit LongAnswers(Host& host)
        : m_host(host)
    {
    }

    /// A response with at most this many series counts as small.
    static constexpr std::size_t shortMax = 1000;

    /// Builds a response and passes it to `done` on the node's thread, unless the queue is destroyed first. Only a few
    /// responses are built at a time. The other requests wait in order, with their data still unread, and are dropped
    /// if their client leaves.
    void make(Read read, Done done, IsWanted isWanted);

private:
    struct Waiting {
        Read read;
        Done done;
        IsWanted isWanted;
    };

    void start(const Read& read, Done done);
    void startNext();

    Host& m_host;
    std::deque<Waiting> m_waiting;
    std::map<std::uint64_t, Call> m_writing;
    std::uint64_t m_next = 0;
};

} // namespace halab::prometheus
