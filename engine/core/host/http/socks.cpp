#include "host/http/socks.h"

#include "host/stream_events.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::http {

namespace {

constexpr char socksVersion = 5, loginVersion = 1, connectCommand = 1;
constexpr char methodNoAuth = 0, methodPassword = 2;
constexpr unsigned char noAcceptableMethod = 0xff;
constexpr char addressTypeIpv4 = 1, addressTypeDomain = 3, addressTypeIpv6 = 4;
constexpr std::size_t fieldBytesMax = 255, replyHeaderBytes = 4, portBytes = 2;

constexpr std::array<std::string_view, 9> replyMessages{"succeeded", "general SOCKS server failure",
    "connection not allowed by ruleset", "network unreachable", "host unreachable", "connection refused", "TTL expired",
    "command not supported", "address type not supported"};

unsigned byteAt(std::string_view bytes, std::size_t i) { return static_cast<unsigned char>(bytes[i]); }

std::string withLengthPrefix(const std::string& text) { return static_cast<char>(text.size()) + text; }

std::string encodeSocksAddress(const std::string& host)
{
    const auto ip = IpAddress::parse(host);
    return ip ? (ip->isV4() ? addressTypeIpv4 : addressTypeIpv6) + ip->bytes()
              : addressTypeDomain + withLengthPrefix(host);
}

} // namespace

SocksHandshake::SocksHandshake(std::unique_ptr<Stream> stream, const Url& proxy, Endpoint destination, Callback done)
    : m_stream(std::move(stream))
    , m_hasUser(!proxy.userInfo.empty())
    , m_destination(std::move(destination))
    , m_done(std::move(done))
{
    const auto colon = std::min(proxy.userInfo.find(':'), proxy.userInfo.size());
    m_user = percentDecode(proxy.userInfo.substr(0, colon));
    m_password = percentDecode(proxy.userInfo.substr(std::min(colon + 1, proxy.userInfo.size())));
}

void SocksHandshake::start()
{
    m_stream->listen(eventsOf(weak_from_this(), &SocksHandshake::onData, &SocksHandshake::onClosed));
    const std::string methods = m_hasUser ? std::string{methodNoAuth, methodPassword} : std::string(1, methodNoAuth);
    m_stream->write(socksVersion + withLengthPrefix(methods));
}

void SocksHandshake::onData(std::string_view bytes)
{
    const auto self = shared_from_this(); // the callback may release this object
    m_buffer += bytes;
    while (m_done &&
        (m_step == Step::MethodSelection      ? readMethod()
                : m_step == Step::LoginResult ? readLogin()
                                              : readReply())) { }
}

void SocksHandshake::onClosed(const std::optional<Error>& error) { finish(error ? error->message : "EOF"); }

bool SocksHandshake::readMethod()
{
    if (m_buffer.size() < 2)
        return false;
    const unsigned version = byteAt(m_buffer, 0), method = byteAt(m_buffer, 1);
    m_buffer.erase(0, 2);
    if (version != socksVersion)
        finish("unexpected protocol version " + std::to_string(version));
    else if (method == noAcceptableMethod)
        finish("no acceptable authentication methods");
    else if (method == methodNoAuth)
        sendConnectRequest();
    else if (m_hasUser && method == methodPassword)
        sendCredentials();
    else
        finish("unsupported authentication method " + std::to_string(method));
    return true;
}

void SocksHandshake::sendCredentials()
{
    if (m_user.empty() || m_user.size() > fieldBytesMax || m_password.size() > fieldBytesMax)
        return finish("invalid username/password");
    m_step = Step::LoginResult;
    m_stream->write(loginVersion + withLengthPrefix(m_user) + withLengthPrefix(m_password));
}

bool SocksHandshake::readLogin()
{
    if (m_buffer.size() < 2)
        return false;
    const bool hasExpectedVersion = byteAt(m_buffer, 0) == loginVersion;
    const bool isAccepted = byteAt(m_buffer, 1) == 0;
    m_buffer.erase(0, 2);
    if (!hasExpectedVersion)
        finish("invalid username/password version");
    else if (!isAccepted)
        finish("username/password authentication failed");
    else
        sendConnectRequest();
    return true;
}

void SocksHandshake::sendConnectRequest()
{
    if (m_destination.host.size() > fieldBytesMax)
        return finish("FQDN too long");
    m_step = Step::ConnectReply;
    const std::string head{socksVersion, connectCommand, 0};
    const std::string port{static_cast<char>(m_destination.port >> 8), static_cast<char>(m_destination.port & 0xff)};
    m_stream->write(head + encodeSocksAddress(m_destination.host) + port);
}

bool SocksHandshake::readReply()
{
    if (m_buffer.size() <= replyHeaderBytes)
        return false;
    const unsigned version = byteAt(m_buffer, 0), reply = byteAt(m_buffer, 1);
    const char type = m_buffer[3];
    const std::size_t addressBytes = type == addressTypeIpv4 ? 4
        : type == addressTypeIpv6                            ? 16
        : type == addressTypeDomain                          ? 1 + byteAt(m_buffer, replyHeaderBytes)
                                                             : 0;
    if (version != socksVersion)
        finish("unexpected protocol version " + std::to_string(version));
    else if (reply != 0)
        finish("unknown error " +
            (reply < replyMessages.size() ? std::string(replyMessages[reply])
                                          : "unknown code: " + std::to_string(reply)));
    else if (addressBytes == 0)
        finish("unknown address type " + std::to_string(static_cast<unsigned char>(type)));
    else if (m_buffer.size() < replyHeaderBytes + addressBytes + portBytes)
        return false;
    else
        finish({});
    return true;
}

void SocksHandshake::finish(const std::string& errorMessage)
{
    const auto done = std::exchange(m_done, nullptr);
    if (!done)
        return;
    if (errorMessage.empty())
        return done(std::move(m_stream));
    const auto route = m_stream->peer().toString() + "->" + m_destination.toString();
    done(fail(ErrorKind::Network, "socks connect tcp " + route + ": " + errorMessage));
}

} // namespace halab::http
