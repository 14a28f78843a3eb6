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

/// The destination of a remote write queue. The queue owns this object, which outlives all of the queue's WriteDelivery
/// objects.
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
        bool isFinal = false; ///< True if no retry follows, because the message was accepted or permanently rejected.
        Duration retryDelay{};
        Duration duration{};
        /// The numbers of samples and exemplars that the remote store says it has written. Only remote write 2.0
        /// reports them.
        std::optional<OutgoingCount> written;
    };
    struct Hooks {
        /// Builds the remote write message for a send attempt. Attempts are numbered from 0. If the result is empty,
        /// the delivery ends and onNothingToSend() is called.
        std::function<std::string(int attempt)> makeMessage;
        /// Called after each attempt to send the remote-write request. If no retry follows (the result is final), the
        /// callback may destroy the WriteDelivery.
        std::function<void(const AttemptResult&)> onAttemptFinished;
        std::function<void()> onNothingToSend;
    };

    WriteDelivery(const WriteRoute& route, Hooks hooks);
    void start() { sendAttempt(); }
    /// Returns the compressed size in bytes of the latest remote write attempt.
    std::size_t sentBytes() const { return m_sentBytes; }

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
