#include "base/gzip_stream.h"

#include <zlib.h>

#include <algorithm>
#include <array>

namespace halab {

namespace {

constexpr int gzipStreamWindowBits = 15 + 16; // Adding 16 selects the gzip format in zlib.
constexpr int gzipStreamLevel = 3; // every event of a run is compressed while the lab runs
constexpr std::size_t gzipChunkBytes = 64 * 1024;

Bytef* asZlibInput(std::string_view bytes) { return reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data())); }

/// Compresses the stream's pending input and appends the output to `out`.
void deflatePending(z_stream& stream, int flush, std::string& out)
{
    std::array<char, 1024> buffer{}; // small, because it is cleared for every line and most lines produce no output
    do {
        stream.next_out = reinterpret_cast<Bytef*>(buffer.data());
        stream.avail_out = static_cast<uInt>(buffer.size());
        deflate(&stream, flush);
        out.append(buffer.data(), buffer.size() - stream.avail_out);
    } while (stream.avail_out == 0);
}

/// Owns a zlib stream for gzip decompression.
class GzipInflateStream {
public:
    GzipInflateStream() { m_isReady = inflateInit2(&m_stream, gzipStreamWindowBits) == Z_OK; }
    ~GzipInflateStream() { inflateEnd(&m_stream); }
    GzipInflateStream(const GzipInflateStream&) = delete;
    GzipInflateStream& operator=(const GzipInflateStream&) = delete;

    bool isReady() const { return m_isReady; }
    z_stream& stream() { return m_stream; }

private:
    z_stream m_stream{};
    bool m_isReady = false;
};

/// Splits a text that arrives in chunks into lines, and enforces the size limits.
class LineSplitter {
public:
    LineSplitter(const GzipLineLimits& limits, const std::function<Status(std::string_view)>& consume)
        : m_limits(limits)
        , m_consume(consume)
    {
    }

    Status add(std::string_view chunk)
    {
        m_totalBytes += chunk.size();
        if (m_totalBytes > m_limits.textBytesMax)
            return fail(ErrorKind::Limit, "it holds more than " + std::to_string(m_limits.textBytesMax) + " bytes");
        for (auto end = chunk.find('\n'); end != std::string_view::npos; end = chunk.find('\n')) {
            m_line += chunk.substr(0, end);
            HALAB_TRY(emitLine());
            chunk.remove_prefix(end + 1);
        }
        m_line += chunk;
        return checkLineLength();
    }

    Status end() { return m_line.empty() ? Status{} : emitLine(); }

private:
    Status checkLineLength() const
    {
        if (m_line.size() > m_limits.lineBytesMax)
            return fail(
                ErrorKind::Limit, "a line of it has more than " + std::to_string(m_limits.lineBytesMax) + " bytes");
        return {};
    }
    Status emitLine()
    {
        HALAB_TRY(checkLineLength());
        auto status = m_consume(m_line);
        m_line.clear();
        return status;
    }

    const GzipLineLimits& m_limits;
    const std::function<Status(std::string_view)>& m_consume;
    std::string m_line;
    std::size_t m_totalBytes = 0;
};

} // namespace

struct GzipWriter::Stream {
    z_stream zlib{};
};

GzipWriter::GzipWriter()
    : m_stream(std::make_unique<Stream>())
{
    deflateInit2(&m_stream->zlib, gzipStreamLevel, Z_DEFLATED, gzipStreamWindowBits, 9, Z_DEFAULT_STRATEGY);
}

GzipWriter::~GzipWriter() { deflateEnd(&m_stream->zlib); }

void GzipWriter::append(std::string_view text)
{
    m_stream->zlib.next_in = asZlibInput(text);
    m_stream->zlib.avail_in = static_cast<uInt>(text.size());
    deflatePending(m_stream->zlib, Z_NO_FLUSH, m_compressed);
}

std::string GzipWriter::snapshot(std::string_view tail) const
{
    auto out = m_compressed;
    z_stream copy{};
    if (deflateCopy(&copy, &m_stream->zlib) != Z_OK)
        return {};
    copy.next_in = asZlibInput(tail);
    copy.avail_in = static_cast<uInt>(tail.size());
    deflatePending(copy, Z_FINISH, out);
    deflateEnd(&copy);
    return out;
}

Status forEachGzipChunk(std::string_view compressed, const std::function<Status(std::string_view chunk)>& consume)
{
    GzipInflateStream inflater;
    if (!inflater.isReady())
        return fail(ErrorKind::Internal, "gzip: cannot start");
    auto& stream = inflater.stream();
    stream.next_in = asZlibInput(compressed);
    stream.avail_in = static_cast<uInt>(compressed.size());
    std::string buffer(gzipChunkBytes, '\0');
    for (int state = Z_OK; state != Z_STREAM_END;) {
        stream.next_out = reinterpret_cast<Bytef*>(buffer.data());
        stream.avail_out = static_cast<uInt>(buffer.size());
        state = inflate(&stream, Z_NO_FLUSH);
        // Also deliver the data that precedes any damage.
        HALAB_TRY(consume(std::string_view(buffer.data(), buffer.size() - stream.avail_out)));
        if (state != Z_OK && state != Z_STREAM_END)
            return fail(ErrorKind::InvalidInput,
                state == Z_BUF_ERROR ? "it ends too early" : "its bytes are not what was written");
    }
    return {};
}

Status forEachGzipLine(std::string_view compressed, const GzipLineLimits& limits,
    const std::function<Status(std::string_view line)>& consume)
{
    LineSplitter lines(limits, consume);
    HALAB_TRY(forEachGzipChunk(compressed, [&](std::string_view chunk) { return lines.add(chunk); }));
    return lines.end();
}

} // namespace halab
