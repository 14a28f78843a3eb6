#include "host/http/body.h"

#include <algorithm>
#include <utility>

namespace halab::http {

namespace {

constexpr std::size_t sizeLineBytesMax = 4096;
constexpr std::size_t sizeDigitsMax = 16;
constexpr std::size_t trailerBytesMax = 4096;

bool isSpace(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }

/// Returns the value of a hexadecimal digit, or -1.
int hexValue(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    c = static_cast<char>(c | 0x20);
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

} // namespace

Parsed BodyReader::feed(std::string& buffer)
{
    std::string_view rest = buffer;
    auto parsed = Parsed::Incomplete;
    if (m_kind == Kind::Chunked) {
        parsed = feedChunks(rest);
    } else {
        if (m_kind == Kind::UntilEnd)
            m_left = rest.size();
        if (!takeData(rest))
            parsed = failWith({});
        else if (m_kind == Kind::Counted && m_left == 0)
            parsed = Parsed::Complete;
    }
    buffer.erase(0, buffer.size() - rest.size());
    return parsed;
}

Parsed BodyReader::finish(const std::string& buffer)
{
    if (m_kind == Kind::UntilEnd)
        return Parsed::Complete;
    if (m_kind == Kind::Chunked && m_part == Part::Trailers)
        return failWith(buffer.size() < 2 ? "http: unexpected EOF reading trailer"
                                          : "http: suspiciously long trailer after chunked body");
    return failWith("unexpected EOF");
}

bool BodyReader::takeData(std::string_view& rest)
{
    // Reject an oversized body before its bytes arrive.
    if (m_left > m_bytesMax - m_body.size())
        return false;
    const auto size = std::min<std::uint64_t>(m_left, rest.size());
    m_body += rest.substr(0, size);
    rest.remove_prefix(size);
    m_left -= size;
    return true;
}

Parsed BodyReader::feedChunks(std::string_view& rest)
{
    while (true) {
        switch (m_part) {
        case Part::Size:
            if (const auto parsed = takeSize(rest); parsed != Parsed::Complete)
                return parsed;
            m_part = m_left == 0 ? Part::Trailers : Part::Data;
            break;
        case Part::Data:
            if (!takeData(rest))
                return failWith({});
            if (m_left > 0)
                return Parsed::Incomplete;
            m_part = Part::DataEnd;
            break;
        case Part::DataEnd:
            if (rest.size() < 2)
                return Parsed::Incomplete;
            if (!rest.starts_with("\r\n"))
                return failWith("malformed chunked encoding");
            rest.remove_prefix(2);
            m_part = Part::Size;
            break;
        case Part::Trailers:
            return takeTrailers(rest);
        }
    }
}

Parsed BodyReader::takeSize(std::string_view& rest)
{
    const auto end = rest.find('\n');
    if (std::min(end, rest.size()) >= sizeLineBytesMax)
        return failWith("header line too long");
    if (end == std::string_view::npos)
        return Parsed::Incomplete;
    auto line = rest.substr(0, end);
    rest.remove_prefix(end + 1);
    while (!line.empty() && isSpace(line.back()))
        line.remove_suffix(1);
    line = line.substr(0, line.find(';')); // ignore chunk extensions
    m_left = 0;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const int value = hexValue(line[i]);
        if (value < 0)
            return failWith("invalid byte in chunk length");
        if (i == sizeDigitsMax)
            return failWith("http chunk length too large");
        m_left = m_left << 4U | static_cast<unsigned>(value);
    }
    return Parsed::Complete;
}

/// Validates the trailers and discards them.
Parsed BodyReader::takeTrailers(std::string_view& rest)
{
    if (rest.starts_with("\r\n")) {
        rest.remove_prefix(2);
        return Parsed::Complete;
    }
    const auto end = rest.substr(0, trailerBytesMax).find("\r\n\r\n");
    if (end == std::string_view::npos)
        return rest.size() < trailerBytesMax ? Parsed::Incomplete
                                             : failWith("http: suspiciously long trailer after chunked body");
    std::string trailers(rest.substr(0, end + 4));
    rest.remove_prefix(end + 4);
    HeadReader reader(trailerBytesMax, true);
    return reader.feed(trailers) == Parsed::Complete ? Parsed::Complete : failWith(reader.failure());
}

Parsed BodyReader::failWith(std::string text)
{
    m_failure = std::move(text);
    return Parsed::Failed;
}

} // namespace halab::http
