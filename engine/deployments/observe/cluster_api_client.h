#pragma once

// A read-only HTTP client for the servers of a running cluster. It sends only GET requests, one at a time per server
// and a few per second, with limits on time and response size. It follows no redirects, and contacts only addresses
// that were explicitly allowed.

#include "base/result.h"
#include "host/host.h"
#include "host/http/client.h"
#include "host/outbound/client.h"
#include "host/outbound/client_config.h"
#include "observe/observation.h"

#include <deque>
#include <functional>
#include <map>
#include <string>

namespace halab::observe {

/// Returns the HTTP client settings that apply if --http.config.file is not given. They use the proxies of the
/// environment, as amtool and promtool do.
outbound::ClientConfig defaultClientConfig();

/// Loads the file of `--http.config.file` as amtool and promtool do, with the same errors. A relative path in the file
/// is resolved against the file's directory. If the path exists only in the parent directory, the parent is used, as it
/// was before promtool 3.13 and amtool 0.34.
Result<outbound::ClientConfig> loadHttpConfigFile(const Disk& disk, const std::string& path);

struct ClusterApiClientOptions {
    outbound::ClientConfig client = defaultClientConfig(); ///< Authentication, TLS and proxy settings.
    outbound::ProxyEnvironment proxies{}; ///< The proxies from the environment; see outbound::readProxyEnvironment().
    Duration timeout = std::chrono::seconds{10}; ///< The timeout of a single HTTP request.
    /// Minimum time between two requests to the same server.
    Duration minRequestInterval = std::chrono::milliseconds{200};
    std::size_t responseBytesMax = 64 * 1024 * 1024;
};

class ClusterApiClient {
public:
    using Callback = std::function<void(ServerResponse)>;

    explicit ClusterApiClient(Host& host, ClusterApiClientOptions options = {});
    ClusterApiClient(const ClusterApiClient&) = delete;
    ClusterApiClient& operator=(const ClusterApiClient&) = delete;

    /// Permits requests to `address`. Call it only for addresses that the user has given or approved.
    void allow(const ServerAddress& address);
    bool isAllowed(const ServerAddress& address) const;

    /// Queues a GET request for `path` below `address`, such as "/api/v2/status". `done` is called once, unless the
    /// client is destroyed first. If the address is not allowed, nothing is sent and `done` is called immediately with
    /// an error.
    void get(const ServerAddress& address, const std::string& path, Callback done);

private:
    struct QueuedRequest {
        std::string path;
        Callback done;
    };
    /// The pending requests to one server.
    struct ServerQueue {
        ServerAddress address;
        std::deque<QueuedRequest> requests;
        bool isRequestInFlight = false;
        Timer rateLimitTimer; ///< Runs until the next request may be sent.
        /// The request in flight.
        Call call;
    };

    void sendNext(ServerQueue& queue);
    void onResponse(ServerQueue& queue, Time requestedAt, Duration elapsedAtStart, Result<http::Response> response);

    Host& m_host;
    ClusterApiClientOptions m_options;
    http::Client m_http;
    outbound::Client m_client;
    /// The request queue of each server that the client may contact, keyed by ServerAddress::text().
    std::map<std::string, ServerQueue> m_queues;
};

} // namespace halab::observe
