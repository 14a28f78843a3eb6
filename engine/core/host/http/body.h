#pragma once

// Incrementally parses the body of an HTTP/1.1 message, with the behaviour of Go's net/http.

#include "host/http/head.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

namespace halab::http {

class BodyReader {
public:
    /// How the end of the body is determined.
    enum class Framing : std::uint8_t {
        FixedLength, ///< The length is known in advance. 0 means no body.
        Chunked,
        UntilClose, ///< The body ends when the connection closes.
    };

    BodyReader(Framing framing, std::uint64_t length, std::size_t bytesMax)
        : m_framing(framing)
        , m_remainingBytes(length)
        , m_bytesMax(bytesMax)
    {
    }

    /// Consumes the body's bytes from the front of `buffer`.
    ParseProgress feed(std::string& buffer);
    /// Called when the connection closes. Returns Complete for UntilClose framing, and Failed for any other framing.
    ParseProgress finish(const std::string& buffer);

    std::string takeBody() { return std::exchange(m_body, {}); } ///< Returns the bytes received since the last call.
    /// Returns Go's error message after a failure, or an empty string if the body exceeded the size limit.
    const std::string& failure() const { return m_failure; }

private:
    /// What the chunked decoder expects next. DataEnd is the CRLF after a chunk's data.
    enum class ChunkState : std::uint8_t { Size, Data, DataEnd, Trailers };

    ParseProgress feedChunks(std::string_view& rest);
    ParseProgress readChunkSize(std::string_view& rest);
    ParseProgress readTrailers(std::string_view& rest);
    /// Moves the available data from `rest` to the body. Returns false if the announced length exceeds the limit.
    bool readData(std::string_view& rest);
    ParseProgress failWith(std::string text);

    Framing m_framing;
    std::uint64_t m_remainingBytes; ///< Bytes still expected in the body or the current chunk.
    std::size_t m_bytesMax;
    ChunkState m_chunkState = ChunkState::Size;
    std::string m_body, m_failure;
};

} // namespace halab::http
