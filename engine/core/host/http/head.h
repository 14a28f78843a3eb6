#pragma once

// Incrementally parses the start line and header fields of an HTTP message, as Go's net/textproto does. Accepts bare
// line feeds and folded header lines. Further validation is in parser.cpp.

#include "host/http/message.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace halab::http {

enum class ParseProgress : std::uint8_t {
    Incomplete, ///< needs more bytes
    Complete,
    Failed,
};

class HeadReader {
public:
    /// Creates a parser for an HTTP message's start line and headers, limited to `bytesMax` bytes. Set `isTrailer` to
    /// parse trailers, which have no start line.
    explicit HeadReader(std::size_t bytesMax, bool isTrailer = false)
        : m_bytesMax(bytesMax)
        , m_isTrailer(isTrailer)
    {
    }

    /// Parses lines of an HTTP message head and removes them from the front of `buffer`. Stops after the empty line
    /// that ends the headers.
    ParseProgress feed(std::string& buffer);
    /// Called when the connection closes early. Parses any unterminated last line, and always records a failure.
    void finish(const std::string& buffer);

    /// Returns the request or status line, or std::nullopt if it has not arrived yet.
    const std::optional<std::string>& firstLine() const { return m_firstLine; }
    const Headers& fields() const { return m_fields; }
    Headers takeFields() { return std::move(m_fields); }

    /// Returns why parsing the HTTP header section failed, in the wording of Go's error. Returns an empty string if the
    /// failure was an exceeded size limit.
    const std::string& failure() const { return m_failure; }

private:
    ParseProgress parseLine(std::string_view line);
    ParseProgress failWith(std::string text);
    void flushPendingField();

    std::size_t m_bytesMax;
    bool m_isTrailer;
    std::size_t m_consumedBytes = 0;
    std::size_t m_scannedBytes = 0; ///< Length of the buffer prefix that is known to contain no line feed.
    std::optional<std::string> m_firstLine;
    std::optional<std::string> m_pendingField; ///< The last header line, which the next line may continue.
    Headers m_fields;
    std::string m_failure;
};

/// Returns whether `text` is an RFC 9110 token, as methods and field names must be.
bool isToken(std::string_view text);
/// Returns whether a comma-separated header contains `token`, ignoring case: `Connection: foo, Close`.
bool headerHasToken(const Headers& headers, std::string_view name, std::string_view token);

} // namespace halab::http
