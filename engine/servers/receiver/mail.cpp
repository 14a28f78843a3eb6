#include "receiver/mail.h"

#include "base/ascii.h"
#include "base/base64.h"
#include "base/hash.h"

#include <utility>

namespace halab::receiver {

namespace {

constexpr std::size_t lineBytesMax = 64 * 1024;
constexpr std::size_t recipientBytesMax = 64 * 1024; ///< For all recipients of one message.

/// Decodes the Q encoding of RFC 2047: "=5BFIRING:1=5D_all" → "[FIRING:1] all".
std::string decodeQEncoding(std::string_view text)
{
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (const auto byte = text[i] == '=' ? fromHex(text.substr(i + 1, 2)) : std::string(); !byte.empty()) {
            out += byte;
            i += 2;
        } else {
            out += text[i] == '_' ? ' ' : text[i];
        }
    }
    return out;
}

/// Decodes encoded words such as "=?utf-8?q?…?=". Whitespace between adjacent encoded words is removed.
std::string decodeEncodedWords(std::string_view text)
{
    std::string out;
    bool wasWord = false;
    while (!text.empty()) {
        const auto begin = text.find("=?");
        const auto between = text.substr(0, begin);
        if (!wasWord || between.find_first_not_of(" \t") != std::string_view::npos)
            out += between;
        if (begin == std::string_view::npos)
            break;
        const auto charsetEnd = text.find('?', begin + 2);
        const auto encodingEnd = charsetEnd == std::string_view::npos ? charsetEnd : text.find('?', charsetEnd + 1);
        const auto end = encodingEnd == std::string_view::npos ? encodingEnd : text.find("?=", encodingEnd + 1);
        if (end == std::string_view::npos) {
            out += text.substr(begin);
            break;
        }
        const auto word = text.substr(encodingEnd + 1, end - encodingEnd - 1);
        const char encoding = text[charsetEnd + 1];
        out += encoding == 'b' || encoding == 'B' ? base64Decode(word).value_or("") : decodeQEncoding(word);
        text.remove_prefix(end + 2);
        wasWord = true;
    }
    return out;
}

/// Returns the address between the angle brackets, as in "<team@example.org>", or an empty string if there is none.
std::string bracketedAddress(std::string_view line)
{
    const auto begin = line.find('<');
    const auto end = line.find('>', begin);
    return begin == std::string_view::npos || end == std::string_view::npos
        ? std::string()
        : std::string(line.substr(begin + 1, end - begin - 1));
}

} // namespace

std::string mailHeaderValue(std::string_view mail, std::string_view name)
{
    while (!mail.empty() && mail.front() != '\r' && mail.front() != '\n') {
        auto end = mail.find('\n');
        while (
            end != std::string_view::npos && end + 1 < mail.size() && (mail[end + 1] == ' ' || mail[end + 1] == '\t'))
            end = mail.find('\n', end + 1); // a folded header continues on the next line
        const auto line = mail.substr(0, end);
        const auto colon = line.find(':');
        if (colon != std::string_view::npos && equalIgnoringCase(line.substr(0, colon), name)) {
            std::string value;
            for (const char c : line.substr(colon + 1))
                if (c != '\r' && c != '\n')
                    value += c;
            value.erase(0, value.find_first_not_of(' '));
            return decodeEncodedWords(value);
        }
        mail.remove_prefix(end == std::string_view::npos ? mail.size() : end + 1);
    }
    return {};
}

struct MailServer::Session {
    std::unique_ptr<Stream> stream;
    std::string inputBuffer, messageText, recipients;
    bool isReceivingMessage = false;
    Timer replyTimer; ///< sends a delayed reply
};

MailServer::MailServer(Host& host, MailHandler handler)
    : m_host(host)
    , m_handler(std::move(handler))
{
}

MailServer::~MailServer() = default;

Status MailServer::listen(const SocketAddress& address)
{
    auto listener =
        m_host.network().listen(address, [this](std::unique_ptr<Stream> stream) { accept(std::move(stream)); });
    HALAB_TRY(listener);
    m_listener = std::move(*listener);
    return {};
}

void MailServer::accept(std::unique_ptr<Stream> stream)
{
    if (m_sessions.size() >= sessionsMax)
        return;
    const auto id = m_nextSessionId++;
    auto& session = m_sessions[id];
    session.stream = std::move(stream);
    session.stream->listen({.data = [this, id](std::string_view bytes) { onData(id, bytes); },
        .closed = [this, id](const std::optional<Error>&) { m_sessions.erase(id); }});
    session.stream->write("220 " + m_host.name() + " ESMTP\r\n");
}

void MailServer::onData(std::uint64_t id, std::string_view bytes)
{
    auto& session = m_sessions[id];
    session.inputBuffer += bytes;
    for (auto end = session.inputBuffer.find('\n'); end != std::string::npos; end = session.inputBuffer.find('\n')) {
        auto line = session.inputBuffer.substr(0, end);
        session.inputBuffer.erase(0, end + 1);
        if (line.ends_with('\r'))
            line.pop_back();
        if (!handleLine(session, line)) {
            session.stream->close();
            m_sessions.erase(id);
            return;
        }
    }
    if (session.inputBuffer.size() > lineBytesMax || session.messageText.size() > mailBytesMax)
        m_sessions.erase(id);
}

bool MailServer::handleLine(Session& session, const std::string& line)
{
    const auto respond = [&](const char* response) { session.stream->write(std::string(response) + "\r\n"); };
    if (session.isReceivingMessage) {
        if (line != ".") {
            session.messageText.append(line, line.starts_with('.') ? 1 : 0).append("\r\n");
            return true;
        }
        session.isReceivingMessage = false;
        auto text = std::exchange(session.messageText, {});
        auto subject = mailHeaderValue(text, "Subject");
        const auto from = session.stream->peer();
        const auto reply = m_handler(from,
            {.subject = std::move(subject),
                .recipients = std::exchange(session.recipients, {}),
                .text = std::move(text)});
        const auto sendReply = [stream = session.stream.get(), replyLine = reply.text + "\r\n"] {
            stream->write(replyLine);
        };
        if (reply.delay == Duration::zero())
            sendReply();
        else
            session.replyTimer = m_host.clock().after(reply.delay, sendReply);
        return true;
    }
    const auto isVerb = [&](std::string_view verb) {
        return equalIgnoringCase(std::string_view(line).substr(0, verb.size()), verb);
    };
    if (isVerb("EHLO")) {
        session.stream->write("250-" + m_host.name() + "\r\n");
        respond("250 8BITMIME");
    } else if (isVerb("RCPT TO")) {
        const auto address = (session.recipients.empty() ? "" : ", ") + bracketedAddress(line);
        const bool fits = session.recipients.size() + address.size() <= recipientBytesMax;
        if (fits)
            session.recipients += address;
        respond(fits ? "250 2.1.5 Ok" : "452 4.5.3 Error: too many recipients, the limit is 64 KiB");
    } else if (isVerb("DATA")) {
        session.isReceivingMessage = true;
        respond("354 End data with <CR><LF>.<CR><LF>");
    } else if (isVerb("QUIT")) {
        respond("221 2.0.0 Bye");
        return false;
    } else if (isVerb("HELO") || isVerb("MAIL FROM") || isVerb("NOOP") || isVerb("RSET")) {
        session.recipients = isVerb("RSET") ? std::string() : session.recipients;
        respond("250 2.0.0 Ok");
    } else {
        respond("502 5.5.2 Error: command not recognized");
    }
    return true;
}

} // namespace halab::receiver
