#pragma once

// Streaming gzip. GzipWriter compresses a growing text, and forEachGzipLine() decompresses a text line by line. Neither
// holds the complete uncompressed text in memory.

#include "base/result.h"

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace halab {

class GzipWriter {
public:
    GzipWriter();
    ~GzipWriter();
    GzipWriter(const GzipWriter&) = delete;
    GzipWriter& operator=(const GzipWriter&) = delete;

    void append(std::string_view text);
    /// Returns the size of the output so far, excluding the most recent input that zlib still buffers.
    std::size_t compressedSize() const { return m_compressed.size(); }
    /// Returns a complete gzip file of everything appended so far, followed by `tail`. The writer is unaffected and can
    /// continue.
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
    std::size_t textBytesMax = 0; ///< Limit for the entire decompressed text.
    std::size_t lineBytesMax = 0;
};

/// Decompresses `compressed` and passes each line, without its newline, to `consume`. Stops at the first error:
/// InvalidInput for data that is damaged or not gzip, Limit if `limits` are exceeded, or the error from `consume`.
Status forEachGzipLine(std::string_view compressed, const GzipLineLimits& limits,
    const std::function<Status(std::string_view line)>& consume);

} // namespace halab
