#include "host/http/parser.h"

#include "base/ascii.h"
#include "base/gotext.h"
#include "base/url.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>
#include <vector>

namespace halab::http {

namespace {

constexpr int interimAnswersMax = 5;
constexpr std::string_view brokenPrefix = "net/http: HTTP/1.x transport connection broken: ";

struct Version {
    int major = 0, minor = 0;
    bool isBefore11() const { return major < 1 || (major == 1 && minor == 0); }
};

/// "HTTP/1.1": one digit each.
std::optional<Version> parseVersion(std::string_view text)
{
    const auto isDigit = [&](std::size_t at) { return text[at] >= '0' && text[at] <= '9'; };
    if (text.size() != 8 || !text.starts_with("HTTP/") || text[6] != '.' || !isDigit(5) || !isDigit(7))
        return std::nullopt;
    return Version{text[5] - '0', text[7] - '0'};
}

bool keepsConnection(const Headers& headers, Version version)
{
    if (headerHasToken(headers, "Connection", "close"))
        return false;
    return !version.isBefore11() || (version.major == 1 && headerHasToken(headers, "Connection", "keep-alive"));
}

std::vector<std::string> valuesOf(const Headers& headers, std::string_view name)
{
    std::vector<std::string> values;
    for (const auto& [field, value] : headers.all())
        if (equalIgnoringCase(field, name))
            values.push_back(value);
    return values;
}

/// Go's %q of a list.
std::string quoted(const std::vector<std::string>& values)
{
    std::string out;
    for (const auto& value : values)
        out += (out.empty() ? "[" : " ") + goQuote(value);
    return out + "]";
}

/// How long a message's body is, by its fields; nothing where they do not say.
struct Framing {
    bool isChunked = false;
    std::optional<std::uint64_t> length{};
    std::string failure{}; ///< in Go's words
    bool isUnknownCoding = false; ///< the failure is one of Transfer-Encoding
};

Framing lengthOf(const Headers& headers)
{
    auto lengths = valuesOf(headers, "Content-Length");
    for (auto& length : lengths)
        length.erase(length.find_last_not_of("\r") + 1);
    if (std::ranges::any_of(lengths, [&](const auto& length) { return length != lengths.front(); }))
        return {.failure = "http: message cannot contain multiple Content-Length headers; got " +
                quoted(valuesOf(headers, "Content-Length"))};
    if (lengths.empty() || lengths.front().empty())
        return {};
    const auto& text = lengths.front();
    std::int64_t length = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), length);
    if (text.front() == '-' || error != std::errc{} || end != text.data() + text.size())
        return {.failure = "bad Content-Length " + goQuote(text)};
    return {.length = static_cast<std::uint64_t>(length)};
}

/// HTTP/1.0 knows no chunks: there the field is passed over.
Framing framingOf(const Headers& headers, Version version)
{
    const auto codings = version.isBefore11() ? std::vector<std::string>{} : valuesOf(headers, "Transfer-Encoding");
    if (codings.empty())
        return lengthOf(headers);
    if (codings.size() > 1)
        return {.failure = "too many transfer encodings: " + quoted(codings), .isUnknownCoding = true};
    if (!equalIgnoringCase(codings.front(), "chunked"))
        return {.failure = "unsupported transfer encoding: " + goQuote(codings.front()), .isUnknownCoding = true};
    for (const std::string name : {"Transfer-Encoding", "Trailer", "Content-Length"})
        if (headerHasToken(headers, "Trailer", name))
            return {.failure = "bad trailer key " + goQuote(name)};
    return {.isChunked = true};
}

/// What a Host field may hold, by Go's httpguts.
bool isHost(std::string_view text)
{
    return std::ranges::all_of(text, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
            std::string_view("!$%&()*+,-.:;=[']_~").find(c) != std::string_view::npos;
    });
}

bool isControl(char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }

} // namespace

RequestParser::RequestParser(ParseLimits limits)
    : m_limits(limits)
    , m_head(limits.headerBytesMax)
{
}

/// Without a body of its own a refusal says its status again.
ParseProgress RequestParser::failWith(std::string status, std::string body)
{
    m_failureBody = body.empty() ? status : std::move(body);
    m_failureStatus = std::move(status);
    return ParseProgress::Failed;
}

ParseProgress RequestParser::feed(std::string& buffer)
{
    if (!m_body) {
        // RFC 9112, 2.2: empty lines before a request are to be ignored.
        if (!m_begun) {
            std::size_t skipped = 0;
            while (std::string_view(buffer).substr(skipped).starts_with("\r\n"))
                skipped += 2;
            buffer.erase(0, skipped);
        }
        if (buffer.empty() || (!m_begun && buffer == "\r"))
            return ParseProgress::Incomplete;
        m_begun = true;
        const auto parsed = m_head.feed(buffer);
        if (m_head.firstLine() && m_method.empty() && !readLine(*m_head.firstLine()))
            return ParseProgress::Failed;
        if (parsed == ParseProgress::Failed)
            return failWith(m_head.failure().empty() ? "431 Request Header Fields Too Large" : "400 Bad Request");
        if (parsed == ParseProgress::Incomplete)
            return parsed;
        if (!checkFields() || !beginBody())
            return ParseProgress::Failed;
    }
    const auto parsed = m_body->feed(buffer);
    if (parsed == ParseProgress::Failed)
        return failWith(m_body->failure().empty() ? "413 Request Entity Too Large" : "400 Bad Request");
    return parsed;
}

/// "GET /path HTTP/1.1".
bool RequestParser::readLine(const std::string& line)
{
    const auto first = line.find(' ');
    const auto second = first == std::string::npos ? first : line.find(' ', first + 1);
    const auto refuse = [this](const char* status) { return failWith(status) != ParseProgress::Failed; };
    if (second == std::string::npos || !isToken(std::string_view(line).substr(0, first)))
        return refuse("400 Bad Request");
    const auto version = parseVersion(std::string_view(line).substr(second + 1));
    if (!version)
        return refuse("400 Bad Request");
    if (version->major != 1)
        return refuse("505 HTTP Version Not Supported: unsupported protocol version");
    m_isHttp10 = version->isBefore11();
    m_method = line.substr(0, first);
    m_target = line.substr(first + 1, second - first - 1);
    const bool isAddress = m_target.starts_with('/') || m_target.find("://") != std::string::npos ||
        (m_target == "*" && m_method == "OPTIONS");
    if (!isAddress || std::ranges::any_of(m_target, isControl) ||
        !isPercentEncoded(std::string_view(m_target).substr(0, m_target.find('?'))))
        return refuse("400 Bad Request");
    return true;
}

bool RequestParser::checkFields()
{
    const auto& fields = m_head.fields();
    const auto refuse = [this](const char* status, const char* body = "") {
        return failWith(status, body) != ParseProgress::Failed;
    };
    const auto hosts = valuesOf(fields, "Host");
    if (hosts.empty() && !m_isHttp10)
        return refuse("400 Bad Request: missing required Host header");
    if (hosts.size() > 1)
        return refuse("400 Bad Request");
    if (!hosts.empty() && !isHost(hosts.front()))
        return refuse("400 Bad Request: malformed Host header");
    for (const auto& [name, value] : fields.all()) {
        if (!isToken(name))
            return refuse("400 Bad Request: invalid header name");
        if (std::ranges::any_of(value, [](char c) { return isControl(c) && c != '\t'; }))
            return refuse("400 Bad Request: invalid header value");
    }
    if (const auto expect = fields.value("Expect"); !expect.empty() && !equalIgnoringCase(expect, "100-continue"))
        return refuse("417 Expectation Failed");
    return true;
}

bool RequestParser::beginBody()
{
    const Version version{1, m_isHttp10 ? 0 : 1};
    const auto framing = framingOf(m_head.fields(), version);
    if (framing.isUnknownCoding)
        return failWith("501 Not Implemented", "Unsupported transfer encoding") != ParseProgress::Failed;
    if (!framing.failure.empty())
        return failWith("400 Bad Request") != ParseProgress::Failed;
    // Where a length stands beside the chunks, somebody on the way may have counted by it: nothing more is taken from
    // such a connection (RFC 9112, 6.1).
    m_keepsAlive =
        keepsConnection(m_head.fields(), version) && !(framing.isChunked && m_head.fields().find("Content-Length"));
    m_body.emplace(framing.isChunked ? BodyReader::Framing::Chunked : BodyReader::Framing::FixedLength,
        framing.length.value_or(0), m_limits.bodyBytesMax);
    return true;
}

bool RequestParser::expectsContinue() const
{
    return headerIsDone() && !m_isHttp10 && equalIgnoringCase(m_head.fields().value("Expect"), "100-continue");
}

Request RequestParser::take()
{
    Request request;
    request.method = std::move(m_method);
    auto target = std::move(m_target);
    // A proxy's absolute form names the same resource.
    if (const auto scheme = target.find("://"); target.front() != '/' && scheme != std::string::npos) {
        const auto path = target.find_first_of("/?", scheme + 3);
        target = path == std::string::npos ? "/" : target.substr(path);
        if (target.front() == '?')
            target.insert(0, 1, '/');
    }
    const auto question = target.find('?');
    request.path = target.substr(0, question);
    if (question != std::string::npos)
        request.query = target.substr(question + 1);
    request.headers = m_head.takeFields();
    request.body = m_body->takeBody();
    return request;
}

ResponseParser::ResponseParser(ParseLimits limits, bool toHead)
    : m_limits(limits)
    , m_toHead(toHead)
    , m_head(limits.headerBytesMax)
{
}

ParseProgress ResponseParser::feed(std::string& buffer)
{
    m_begun = m_begun || !buffer.empty();
    while (!m_body) {
        if (const auto parsed = feedHead(buffer); parsed != ParseProgress::Complete)
            return parsed;
        if (m_status / 100 != 1 || m_status == 101) {
            if (!beginBody())
                return ParseProgress::Failed;
            break;
        }
        // 100 Continue and its like precede the real answer.
        if (++m_interim > interimAnswersMax)
            return failWith("net/http: too many 1xx informational responses");
        m_head = HeadReader(m_limits.headerBytesMax);
        m_statusLine.clear();
    }
    return judgeBody(m_body->feed(buffer));
}

ParseProgress ResponseParser::feedHead(std::string& buffer)
{
    const auto parsed = m_head.feed(buffer);
    if (m_head.firstLine() && m_statusLine.empty() && !readLine(*m_head.firstLine()))
        return ParseProgress::Failed;
    if (parsed == ParseProgress::Failed)
        return failWith(m_head.failure().empty() ? "net/http: server response headers exceeded " +
                    std::to_string(m_limits.headerBytesMax) + " bytes; aborted"
                                                 : m_head.failure());
    return parsed;
}

/// "HTTP/1.1 200 OK", where the reason may be missing.
bool ResponseParser::readLine(const std::string& line)
{
    const auto refuse = [this](const char* what, std::string_view value) {
        return failWith(std::string(what) + " " + goQuote(value)) != ParseProgress::Failed;
    };
    const auto blank = line.find(' ');
    if (blank == std::string::npos)
        return refuse("malformed HTTP response", line);
    m_statusLine = line.substr(std::min(line.find_first_not_of(' ', blank), line.size()));
    const auto code = m_statusLine.substr(0, m_statusLine.find(' '));
    const auto* const begin = code.data() + (code.starts_with('+') ? 1 : 0); // strconv.Atoi takes it
    const auto [end, error] = std::from_chars(begin, code.data() + code.size(), m_status);
    if (code.size() != 3 || error != std::errc{} || end != code.data() + code.size() || m_status < 0)
        return refuse("malformed HTTP status code", code);
    const auto version = parseVersion(std::string_view(line).substr(0, blank));
    if (!version)
        return refuse("malformed HTTP version", std::string_view(line).substr(0, blank));
    m_isOld = version->isBefore11();
    return true;
}

bool ResponseParser::beginBody()
{
    const Version version{1, m_isOld ? 0 : 1};
    const auto framing = framingOf(m_head.fields(), version);
    if (!framing.failure.empty())
        return failWith(framing.failure) != ParseProgress::Failed;
    const bool hasNone = m_toHead || m_status / 100 == 1 || m_status == 204 || m_status == 304;
    const bool isUntilEnd = !hasNone && !framing.isChunked && !framing.length;
    m_keepsAlive = !isUntilEnd && m_status != 101 && keepsConnection(m_head.fields(), version);
    m_body.emplace(isUntilEnd               ? BodyReader::Framing::UntilClose
            : framing.isChunked && !hasNone ? BodyReader::Framing::Chunked
                                            : BodyReader::Framing::FixedLength,
        hasNone ? 0 : framing.length.value_or(0), m_limits.bodyBytesMax);
    return true;
}

ParseProgress ResponseParser::finish(const std::string& buffer)
{
    if (m_body)
        return judgeBody(m_body->finish(buffer));
    if (!m_begun) {
        m_failureText = "EOF";
        return ParseProgress::Failed;
    }
    m_head.finish(buffer);
    if (m_head.firstLine() && m_statusLine.empty() && !readLine(*m_head.firstLine()))
        return ParseProgress::Failed;
    return failWith(m_head.failure());
}

ParseProgress ResponseParser::failWith(const std::string& text)
{
    m_failureText = std::string(brokenPrefix) + text;
    return ParseProgress::Failed;
}

ParseProgress ResponseParser::judgeBody(ParseProgress parsed)
{
    if (parsed != ParseProgress::Failed)
        return parsed;
    m_isTooLong = m_body->failure().empty();
    m_failureText =
        m_isTooLong ? "response body exceeds " + std::to_string(m_limits.bodyBytesMax) + " bytes" : m_body->failure();
    return parsed;
}

Response ResponseParser::take()
{
    Response response;
    response.status = m_status;
    response.statusLine = std::move(m_statusLine);
    response.headers = m_head.takeFields();
    response.body = m_body->takeBody();
    return response;
}

} // namespace halab::http
