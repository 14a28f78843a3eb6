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
    enum class Kind : std::uint8_t {
        Counted, ///< The length is known in advance. 0 means no body.
        Chunked,
        UntilEnd, ///< The body ends when the connection closes.
    };

    BodyReader(Kind kind, std::uint64_t length, std::size_t bytesMax)
        : m_kind(kind)
        , m_left(length)
        , m_bytesMax(bytesMax)
    {
    }

    /// Consumes the body's bytes from the front of `buffer`.
    Parsed feed(std::string& buffer);
    /// Called when the connection closes. Completes an UntilClose body, and fails any other.
    Parsed finish(const std::string& buffer);

    std::string take() { return std::exchange(m_body, {}); } ///< Returns the bytes received since the last call.
    /// Returns Go's error message after a failure, or an empty string if the body exceeded the size limit.
    const std::string& failure() const { return m_failure; }

private:
    /// What the chunked decoder expects next. DataEnd is the CRLF after a chunk's data.
    enum class Part : std::uint8_t { Size, Data, DataEnd, Trailers };

    Parsed feedChunks(std::string_view& rest);
    Parsed takeSize(std::string_view& rest);
    Parsed takeTrailers(std::string_view& rest);
    /// Moves the available data from `rest` to the body. Returns false if the announced length exceeds the limit.
    bool takeData(std::string_view& rest);
    Parsed failWith(std::string text);

    Kind m_kind;
    std::uint64_t m_left; ///< Bytes still expected in the body or the current chunk.
    std::size_t m_bytesMax;
    Part m_part = Part::Size;
    std::string m_body, m_failure;
};

} // namespace halab::http
