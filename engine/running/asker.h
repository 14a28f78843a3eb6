#pragma once

// A read-only HTTP client for the servers of a running cluster. It sends only GET requests, one at a time per server
// and a few per second, with limits on time and response size. It follows no redirects, and contacts only addresses
// that were explicitly allowed.

#include "base/result.h"
#include "host/host.h"
#include "host/http/client.h"
#include "host/outbound/client.h"
#include "host/outbound/client_config.h"
#include "running/observation.h"

#include <deque>
#include <functional>
#include <map>
#include <string>

namespace halab::running {

/// Returns the client settings without --http.config.file. They use the proxies of the environment, as amtool and
/// promtool do.
outbound::ClientConfig usualClient();

/// Loads the file of `--http.config.file` as amtool and promtool do, with the same errors. Relative paths in it are
/// resolved against its directory, or else against the parent directory, which releases before promtool 3.13 and amtool
/// 0.34 use.
Result<outbound::ClientConfig> readClientFile(const Disk& disk, const std::string& path);

struct AskerOptions {
    outbound::ClientConfig client = usualClient(); ///< Authentication, TLS and proxy settings.
    outbound::ProcessProxies proxies{}; ///< The proxies from the environment; see outbound::readProxyEnvironment().
    Duration timeout = std::chrono::seconds{10}; ///< Applies to each request.
    Duration pause = std::chrono::milliseconds{200}; ///< Applies to each server separately.
    std::size_t answerBytesMax = 64 * 1024 * 1024;
};

class Asker {
public:
    using Callback = std::function<void(Answer)>;

    explicit Asker(Host& host, AskerOptions options = {});
    ~Asker();
    Asker(const Asker&) = delete;
    Asker& operator=(const Asker&) = delete;

    /// Permits requests to `address`. Call it only for addresses that the user has given or approved.
    void allow(const Address& address);
    bool isAllowed(const Address& address) const;

    /// Queues a GET request for `path` below `address`, such as "/api/v2/status". `done` is called once, unless the
    /// client is destroyed first. If the address is not allowed, nothing is sent and `done` is called immediately with
    /// an error.
    void get(const Address& address, const std::string& path, Callback done);

private:
    struct Question {
        std::string path;
        Callback done;
    };
    /// The pending requests to one server.
    struct Line {
        Address address;
        std::deque<Question> waiting;
        bool isBusy = false;
        Timer pause; ///< Runs until the next request may be sent.
        /// The request in flight.
        Call call;
    };

    void next(Line& line);
    void answered(Line& line, Time asked, Duration began, Result<http::Response> response);

    Host& m_host;
    AskerOptions m_options;
    http::Client m_http;
    outbound::Client m_client;
    std::map<std::string, Line> m_lines; ///< Has one entry per allowed address, keyed by ServerAddress::text().
};

} // namespace halab::running
