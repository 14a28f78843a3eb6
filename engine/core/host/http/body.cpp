#include "host/http/body.h"

#include "base/runes.h"

#include <algorithm>
#include <utility>

namespace halab::http {

namespace {

constexpr std::size_t sizeLineBytesMax = 4096;
constexpr std::size_t sizeDigitsMax = 16;
constexpr std::size_t trailerBytesMax = 4096;

bool isSpace(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }

} // namespace

ParseProgress BodyReader::feed(std::string& buffer)
{
    std::string_view rest = buffer;
    auto parsed = ParseProgress::Incomplete;
    if (m_framing == Framing::Chunked) {
        parsed = feedChunks(rest);
    } else {
        if (m_framing == Framing::UntilClose)
            m_remainingBytes = rest.size();
        if (!readData(rest))
            parsed = failWith({});
        else if (m_framing == Framing::FixedLength && m_remainingBytes == 0)
            parsed = ParseProgress::Complete;
    }
    buffer.erase(0, buffer.size() - rest.size());
    return parsed;
}

ParseProgress BodyReader::finish(const std::string& buffer)
{
    if (m_framing == Framing::UntilClose)
        return ParseProgress::Complete;
    if (m_framing == Framing::Chunked && m_chunkState == ChunkState::Trailers)
        return failWith(buffer.size() < 2 ? "http: unexpected EOF reading trailer"
                                          : "http: suspiciously long trailer after chunked body");
    return failWith("unexpected EOF");
}

bool BodyReader::readData(std::string_view& rest)
{
    // Reject an oversized body before its bytes arrive.
    if (m_remainingBytes > m_bytesMax - m_body.size())
        return false;
    const auto size = std::min<std::uint64_t>(m_remainingBytes, rest.size());
    m_body += rest.substr(0, size);
    rest.remove_prefix(size);
    m_remainingBytes -= size;
    return true;
}

ParseProgress BodyReader::feedChunks(std::string_view& rest)
{
    while (true) {
        switch (m_chunkState) {
        case ChunkState::Size:
            if (const auto parsed = readChunkSize(rest); parsed != ParseProgress::Complete)
                return parsed;
            m_chunkState = m_remainingBytes == 0 ? ChunkState::Trailers : ChunkState::Data;
            break;
        case ChunkState::Data:
            if (!readData(rest))
                return failWith({});
            if (m_remainingBytes > 0)
                return ParseProgress::Incomplete;
            m_chunkState = ChunkState::DataEnd;
            break;
        case ChunkState::DataEnd:
            if (rest.size() < 2)
                return ParseProgress::Incomplete;
            if (!rest.starts_with("\r\n"))
                return failWith("malformed chunked encoding");
            rest.remove_prefix(2);
            m_chunkState = ChunkState::Size;
            break;
        case ChunkState::Trailers:
            return readTrailers(rest);
        }
    }
}

ParseProgress BodyReader::readChunkSize(std::string_view& rest)
{
    const auto end = rest.find('\n');
    if (std::min(end, rest.size()) >= sizeLineBytesMax)
        return failWith("header line too long");
    if (end == std::string_view::npos)
        return ParseProgress::Incomplete;
    auto line = rest.substr(0, end);
    rest.remove_prefix(end + 1);
    while (!line.empty() && isSpace(line.back()))
        line.remove_suffix(1);
    line = line.substr(0, line.find(';')); // ignore chunk extensions
    m_remainingBytes = 0;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const unsigned value = digitValue(static_cast<unsigned char>(line[i]));
        if (value >= 16)
            return failWith("invalid byte in chunk length");
        if (i == sizeDigitsMax)
            return failWith("http chunk length too large");
        m_remainingBytes = m_remainingBytes << 4U | value;
    }
    return ParseProgress::Complete;
}

/// Validates the trailers and discards them.
ParseProgress BodyReader::readTrailers(std::string_view& rest)
{
    if (rest.starts_with("\r\n")) {
        rest.remove_prefix(2);
        return ParseProgress::Complete;
    }
    const auto end = rest.substr(0, trailerBytesMax).find("\r\n\r\n");
    if (end == std::string_view::npos)
        return rest.size() < trailerBytesMax ? ParseProgress::Incomplete
                                             : failWith("http: suspiciously long trailer after chunked body");
    std::string trailers(rest.substr(0, end + 4));
    rest.remove_prefix(end + 4);
    HeadReader reader(trailerBytesMax, true);
    return reader.feed(trailers) == ParseProgress::Complete ? ParseProgress::Complete : failWith(reader.failure());
}

ParseProgress BodyReader::failWith(std::string text)
{
    m_failure = std::move(text);
    return ParseProgress::Failed;
}

} // namespace halab::http
