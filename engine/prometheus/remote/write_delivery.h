#pragma once

// Sends one remote write message and retries until the store accepts it or rejects it permanently. Source: Prometheus
// 2.42 storage/remote/client.go and queue_manager.go (sendWriteRequestWithBackoff), with the changes of later releases.

#include "base/url.h"
#include "host/outbound/client.h"
#include "prometheus/config/remote_write_config.h"
#include "prometheus/remote/outgoing.h"
#include "prometheus/services.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace halab::prometheus {

/// The destination of a remote write queue. The queue owns it, and it outlives the queue's deliveries.
struct WriteRoute {
    Services& services;
    const RemoteWriteConfig& config;
    std::string name; ///< the queue's name in logs and metrics
    Url url;
    std::string shownUrl; ///< the URL without its password
    std::string to; ///< the store's name, for the trace
    WriteProtocol protocol = WriteProtocol::V1;
    outbound::Client& client;

    void log(std::string_view level, std::string_view message, Fields fields) const;
};

class WriteDelivery {
public:
    /// The outcome of one attempt to send the message.
    struct Answer {
        std::string error; ///< empty if the message was accepted
        bool isFinal = false; ///< true if accepted or permanently rejected; false if a retry follows
        Duration pause{};
        Duration took{};
        std::optional<OutgoingCount> written; ///< the counts that a protocol 2.0 store reports as written
    };
    struct Hooks {
        /// Returns the message for an attempt, numbered from 0. An empty message ends the delivery with
        /// onNothingToSend().
        std::function<std::string(int attempt)> message;
        /// Called after each attempt. After the final one it may destroy the delivery.
        std::function<void(const Answer&)> answered;
        std::function<void()> nothingLeft;
    };

    WriteDelivery(const WriteRoute& route, Hooks hooks);
    void begin() { attempt(); }
    std::size_t bytes() const { return m_bytes; } ///< the compressed size of the last attempt

private:
    void attempt();
    void answered(const Result<http::Response>& response);
    Answer judge(const Result<http::Response>& response) const;
    Answer judgeStatus(const http::Response& response) const;
    Duration pauseAfter(Duration asked);

    const WriteRoute& m_route;
    Hooks m_hooks;
    int m_attempt = 0;
    std::size_t m_bytes = 0;
    Duration m_backoff, m_began{};
    Timer m_again;
    Call m_call;
};

} // namespace halab::prometheus
