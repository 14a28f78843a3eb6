#pragma once

// A minimal SMTP server (RFC 5321) that accepts mail for any recipient. It implements only what a sending client needs,
// without TLS or authentication.

#include "host/host.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace halab::receiver {

struct Mail {
    std::string subject; ///< The Subject header, after decoding any RFC 2047 encoded words.
    std::string recipients; ///< The recipients' addresses, separated by commas: "team@example.org, boss@example.org".
    std::string text; ///< the complete message, including its headers
};

class MailServer {
public:
    static constexpr std::size_t sessionsMax = 100, mailBytesMax = 8 * 1024 * 1024;
    /// The SMTP reply to a received message, and how long to wait before sending it.
    struct Reply {
        std::string text = "250 2.0.0 Ok: queued";
        Duration delay{};
    };
    using MailHandler = std::function<Reply(const SocketAddress& from, Mail mail)>;

    MailServer(Host& host, MailHandler handler);
    ~MailServer();
    MailServer(const MailServer&) = delete;
    MailServer& operator=(const MailServer&) = delete;

    Status listen(const SocketAddress& address);

private:
    struct Session;

    void accept(std::unique_ptr<Stream> stream);
    void onData(std::uint64_t id, std::string_view bytes);
    /// Handles one SMTP command or one line of the message. Returns false if the client has quit.
    bool handleLine(Session& session, const std::string& line);

    Host& m_host;
    MailHandler m_handler;
    std::unique_ptr<Listener> m_listener;
    std::map<std::uint64_t, Session> m_sessions;
    std::uint64_t m_nextSessionId = 1;
};

/// Returns the value of a header with its encoded words (RFC 2047) decoded, or an empty string if the header is
/// missing.
std::string mailHeaderValue(std::string_view mail, std::string_view name);

} // namespace halab::receiver
