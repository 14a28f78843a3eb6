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
    std::string redactedUrl; ///< the URL without its password
    std::string storeName; ///< the store's name, for the trace
    WriteProtocol protocol = WriteProtocol::V1;
    outbound::Client& client;

    void log(std::string_view level, std::string_view message, Fields fields) const;
};

class WriteDelivery {
public:
    /// The outcome of one attempt to send the message.
    struct AttemptResult {
        std::string error; ///< Why the attempt failed. Empty if the message was accepted.
        bool isFinal = false; ///< true if accepted or permanently rejected; false if a retry follows
        Duration retryDelay{};
        Duration duration{};
        std::optional<OutgoingCount> written; ///< the counts that a protocol 2.0 store reports as written
    };
    struct Hooks {
        /// Returns the message for an attempt, numbered from 0. An empty message ends the delivery with
        /// onNothingToSend().
        std::function<std::string(int attempt)> makeMessage;
        /// Called after each attempt. If the result is final, the callback may destroy the delivery.
        std::function<void(const AttemptResult&)> onAttemptFinished;
        std::function<void()> onNothingToSend;
    };

    WriteDelivery(const WriteRoute& route, Hooks hooks);
    void start() { sendAttempt(); }
    std::size_t sentBytes() const { return m_sentBytes; } ///< the compressed size of the last attempt

private:
    void sendAttempt();
    void onResponse(const Result<http::Response>& response);
    AttemptResult classifyResponse(const Result<http::Response>& response) const;
    AttemptResult classifyErrorStatus(const http::Response& response) const;
    Duration nextRetryDelay(Duration retryAfter);

    const WriteRoute& m_route;
    Hooks m_hooks;
    int m_attempt = 0;
    std::size_t m_sentBytes = 0;
    Duration m_backoff, m_attemptStartedAt{};
    Timer m_retryTimer;
    Call m_pendingRequest;
};

} // namespace halab::prometheus
