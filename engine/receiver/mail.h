#pragma once

// A mailbox for everybody: SMTP (RFC 5321) as far as a client needs it that sends a message. It offers
// neither TLS nor a login.

#include "host/host.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

namespace halab::receiver {

struct Mail {
    std::string subject; ///< decoded
    std::string recipients; ///< "team@example.org, boss@example.org"
    std::string text; ///< with its headers
};

class MailServer {
public:
    static constexpr std::size_t sessionsMax = 100, mailBytesMax = 8 * 1024 * 1024;
    struct Reply {
        std::string text = "250 2.0.0 Ok: queued";
        Duration delay{};
    };
    using Take = std::function<Reply(const SocketAddress& from, Mail mail)>;

    MailServer(Host& host, Take take);
    ~MailServer();
    MailServer(const MailServer&) = delete;
    MailServer& operator=(const MailServer&) = delete;

    Status listen(const SocketAddress& address);

private:
    struct Session;

    void accept(std::unique_ptr<Stream> stream);
    void read(std::uint64_t id, std::string_view bytes);
    /// False: the session has ended.
    bool obey(Session& session, const std::string& line);

    Host& m_host;
    Take m_take;
    std::unique_ptr<Listener> m_listener;
    std::map<std::uint64_t, Session> m_sessions;
    std::uint64_t m_nextSession = 1;
};

/// The value of a message's header, its encoded words (RFC 2047) in plain; empty if it has none.
std::string headerOf(std::string_view mail, std::string_view name);

} // namespace halab::receiver
