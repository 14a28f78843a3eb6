#pragma once

// Streaming gzip. GzipWriter compresses a growing text, and GzipLineReader decompresses a text line by line. Neither
// holds the complete uncompressed text in memory.

#include "base/result.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace halab {

class GzipWriter {
public:
    GzipWriter();
    ~GzipWriter();
    GzipWriter(const GzipWriter&) = delete;
    GzipWriter& operator=(const GzipWriter&) = delete;

    void append(std::string_view text);
    /// Removes the output so far from the writer, and returns it. zlib still buffers the most recent input.
    std::string takeOutput() { return std::exchange(m_compressed, {}); }
    /// Returns the output that was not taken, completed to a gzip file whose text ends with `tail`. The writer is
    /// unaffected and can continue.
    std::string snapshot(std::string_view tail) const;

private:
    struct Stream;

    std::unique_ptr<Stream> m_stream;
    std::string m_compressed;
};

/// Decompresses `compressed` and passes it to `consume` in chunks, stopping at the first error. Returns InvalidInput
/// for damaged data, with a message such as "it ends too early" that does not name the file.
Status forEachGzipChunk(std::string_view compressed, const std::function<Status(std::string_view chunk)>& consume);

struct GzipLineLimits {
    std::uint64_t textBytesMax = 0; ///< Limit for the entire decompressed text.
    std::size_t lineBytesMax = 0;
};

class GzipChunkReader;

class GzipLineReader {
public:
    /// `compressed` must outlive the reader.
    GzipLineReader(std::string_view compressed, const GzipLineLimits& limits);
    ~GzipLineReader();
    GzipLineReader(const GzipLineReader&) = delete;
    GzipLineReader& operator=(const GzipLineReader&) = delete;

    /// Returns the next line without its newline, or std::nullopt at the end. The line is valid until the next call.
    /// Returns InvalidInput for data that is damaged or not gzip, and Limit if the limits are exceeded.
    Result<std::optional<std::string_view>> next();

private:
    std::unique_ptr<GzipChunkReader> m_chunks;
    GzipLineLimits m_limits;
    std::string_view m_unread; ///< The rest of the current chunk.
    std::string m_line;
    std::uint64_t m_totalBytes = 0;
};

/// Passes each line of a GzipLineReader to `consume`. Stops at the first error of either.
Status forEachGzipLine(std::string_view compressed, const GzipLineLimits& limits,
    const std::function<Status(std::string_view line)>& consume);

} // namespace halab
