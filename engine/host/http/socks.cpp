#include "host/http/socks.h"

#include "host/stream_events.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::http {

namespace socks {

constexpr char version = 5, loginVersion = 1, connectCommand = 1;
constexpr char withoutLogin = 0, withLogin = 2;
constexpr unsigned char noMethod = 0xff;
constexpr char v4Address = 1, nameAddress = 3, v6Address = 4;
constexpr std::size_t textMax = 255, replyHead = 4, portBytes = 2;

constexpr std::array<std::string_view, 9> replies{"succeeded", "general SOCKS server failure",
    "connection not allowed by ruleset", "network unreachable", "host unreachable", "connection refused", "TTL expired",
    "command not supported", "address type not supported"};

unsigned byteAt(std::string_view bytes, std::size_t i) { return static_cast<unsigned char>(bytes[i]); }

std::string withLength(const std::string& text) { return static_cast<char>(text.size()) + text; }

std::string addressOf(const std::string& host)
{
    const auto ip = IpAddress::parse(host);
    return ip ? (ip->isV4() ? v4Address : v6Address) + ip->bytes() : nameAddress + withLength(host);
}

} // namespace socks

SocksRequest::SocksRequest(std::unique_ptr<Stream> stream, const Url& proxy, Endpoint place, Callback done)
    : m_stream(std::move(stream))
    , m_hasUser(!proxy.userInfo.empty())
    , m_place(std::move(place))
    , m_done(std::move(done))
{
    const auto colon = std::min(proxy.userInfo.find(':'), proxy.userInfo.size());
    m_user = percentDecode(proxy.userInfo.substr(0, colon));
    m_password = percentDecode(proxy.userInfo.substr(std::min(colon + 1, proxy.userInfo.size())));
}

void SocksRequest::begin()
{
    m_stream->listen(eventsOf(weak_from_this(), &SocksRequest::received, &SocksRequest::ended));
    const std::string methods =
        m_hasUser ? std::string{socks::withoutLogin, socks::withLogin} : std::string(1, socks::withoutLogin);
    m_stream->write(socks::version + socks::withLength(methods));
}

void SocksRequest::received(std::string_view bytes)
{
    const auto self = shared_from_this(); // the callback may release this object
    m_buffer += bytes;
    while (m_done && (m_step == Step::Method ? readMethod() : m_step == Step::Login ? readLogin() : readReply())) { }
}

void SocksRequest::ended(const std::optional<Error>& error) { end(error ? error->message : "EOF"); }

bool SocksRequest::readMethod()
{
    if (m_buffer.size() < 2)
        return false;
    const unsigned version = socks::byteAt(m_buffer, 0), method = socks::byteAt(m_buffer, 1);
    m_buffer.erase(0, 2);
    if (version != socks::version)
        end("unexpected protocol version " + std::to_string(version));
    else if (method == socks::noMethod)
        end("no acceptable authentication methods");
    else if (method == socks::withoutLogin)
        ask();
    else if (m_hasUser && method == socks::withLogin)
        logIn();
    else
        end("unsupported authentication method " + std::to_string(method));
    return true;
}

void SocksRequest::logIn()
{
    if (m_user.empty() || m_user.size() > socks::textMax || m_password.size() > socks::textMax)
        return end("invalid username/password");
    m_step = Step::Login;
    m_stream->write(socks::loginVersion + socks::withLength(m_user) + socks::withLength(m_password));
}

bool SocksRequest::readLogin()
{
    if (m_buffer.size() < 2)
        return false;
    const bool isKnown = socks::byteAt(m_buffer, 0) == socks::loginVersion;
    const bool isTaken = socks::byteAt(m_buffer, 1) == 0;
    m_buffer.erase(0, 2);
    if (!isKnown)
        end("invalid username/password version");
    else if (!isTaken)
        end("username/password authentication failed");
    else
        ask();
    return true;
}

void SocksRequest::ask()
{
    if (m_place.host.size() > socks::textMax)
        return end("FQDN too long");
    m_step = Step::Reply;
    const std::string head{socks::version, socks::connectCommand, 0};
    const std::string port{static_cast<char>(m_place.port >> 8), static_cast<char>(m_place.port & 0xff)};
    m_stream->write(head + socks::addressOf(m_place.host) + port);
}

bool SocksRequest::readReply()
{
    if (m_buffer.size() <= socks::replyHead)
        return false;
    const unsigned version = socks::byteAt(m_buffer, 0), reply = socks::byteAt(m_buffer, 1);
    const char type = m_buffer[3];
    const std::size_t address = type == socks::v4Address ? 4
        : type == socks::v6Address                       ? 16
        : type == socks::nameAddress                     ? 1 + socks::byteAt(m_buffer, socks::replyHead)
                                                         : 0;
    if (version != socks::version)
        end("unexpected protocol version " + std::to_string(version));
    else if (reply != 0)
        end("unknown error " +
            (reply < socks::replies.size() ? std::string(socks::replies[reply])
                                           : "unknown code: " + std::to_string(reply)));
    else if (address == 0)
        end("unknown address type " + std::to_string(static_cast<unsigned char>(type)));
    else if (m_buffer.size() < socks::replyHead + address + socks::portBytes)
        return false;
    else
        end({});
    return true;
}

void SocksRequest::end(const std::string& fault)
{
    const auto done = std::exchange(m_done, nullptr);
    if (!done)
        return;
    if (fault.empty())
        return done(std::move(m_stream));
    const auto way = m_stream->peer().toString() + "->" + m_place.toString();
    done(fail(ErrorKind::Network, "socks connect tcp " + way + ": " + fault));
}

} // namespace halab::http
