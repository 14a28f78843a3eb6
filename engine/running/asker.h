#pragma once

// Asks the servers of a running cluster, and changes nothing there: whatever it sends is a GET request. It asks each
// server one thing at a time and a few a second, bounded in time and size, follows no redirect, and asks no address
// that it was not allowed to ask.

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

/// Without a file amtool and promtool go through the proxies of the environment.
outbound::ClientConfig usualClient();

/// Reads the file of `--http.config.file` as amtool and promtool do, with their errors. The files that it names lie
/// beside it, or else in the folder above, where releases before promtool 3.13 and amtool 0.34 look.
Result<outbound::ClientConfig> readClientFile(const Disk& disk, const std::string& path);

struct AskerOptions {
    outbound::ClientConfig client = usualClient(); ///< who we are to the servers, and the way to them
    outbound::ProcessProxies proxies{}; ///< of the environment, see outbound::proxiesOf()
    Duration timeout = std::chrono::seconds{10}; ///< for one answer
    Duration pause = std::chrono::milliseconds{200}; ///< from one request to a server to the next
    std::size_t answerBytesMax = 64 * 1024 * 1024;
};

class Asker {
public:
    using Callback = std::function<void(Answer)>;

    explicit Asker(Host& host, AskerOptions options = {});
    ~Asker();
    Asker(const Asker&) = delete;
    Asker& operator=(const Asker&) = delete;

    /// The user has named this address, or said yes to it.
    void allow(const Address& address);
    bool isAllowed(const Address& address) const;

    /// Asks for a path below an address: "/api/v2/status". `done` comes once, and not at all when the asker goes first.
    /// For an address that is not allowed it comes at once, and nothing is sent.
    void get(const Address& address, const std::string& path, Callback done);

private:
    struct Question {
        std::string path;
        Callback done;
    };
    /// What is to be asked of one server.
    struct Line {
        Address address;
        std::deque<Question> waiting;
        bool isBusy = false;
        Timer pause; ///< runs until the next question may be asked
        Call call;
    };

    void next(Line& line);
    void answered(Line& line, Time asked, Duration began, Result<http::Response> response);

    Host& m_host;
    AskerOptions m_options;
    http::Client m_http;
    outbound::Client m_client;
    std::map<std::string, Line> m_lines; ///< by the address' text; who has one may be asked
};

} // namespace halab::running
