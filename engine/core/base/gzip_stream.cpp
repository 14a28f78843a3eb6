#include "base/gzip_stream.h"

#include <zlib.h>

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

} // namespace

/// Decompresses gzip data one chunk at a time.
class GzipChunkReader {
public:
    explicit GzipChunkReader(std::string_view compressed)
    {
        m_stream.next_in = asZlibInput(compressed);
        m_stream.avail_in = static_cast<uInt>(compressed.size());
        m_state = inflateInit2(&m_stream, gzipStreamWindowBits);
    }
    ~GzipChunkReader() { inflateEnd(&m_stream); }
    GzipChunkReader(const GzipChunkReader&) = delete;
    GzipChunkReader& operator=(const GzipChunkReader&) = delete;

    bool isAtEnd() const { return m_state == Z_STREAM_END; }

    /// Returns the next chunk, which is valid until the next call. Damage is reported after the data that precedes it.
    Result<std::string_view> next()
    {
        if (m_state != Z_OK)
            return fail(ErrorKind::InvalidInput,
                m_state == Z_BUF_ERROR ? "it ends too early" : "its bytes are not what was written");
        m_stream.next_out = reinterpret_cast<Bytef*>(m_buffer.data());
        m_stream.avail_out = static_cast<uInt>(m_buffer.size());
        m_state = inflate(&m_stream, Z_NO_FLUSH);
        return std::string_view(m_buffer.data(), m_buffer.size() - m_stream.avail_out);
    }

private:
    z_stream m_stream{};
    int m_state = Z_OK;
    std::string m_buffer = std::string(gzipChunkBytes, '\0');
};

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
    for (GzipChunkReader chunks(compressed); !chunks.isAtEnd();)
        HALAB_TRY(chunks.next().and_then(consume));
    return {};
}

GzipLineReader::GzipLineReader(std::string_view compressed, const GzipLineLimits& limits)
    : m_chunks(std::make_unique<GzipChunkReader>(compressed))
    , m_limits(limits)
{
}

GzipLineReader::~GzipLineReader() = default;

Result<std::optional<std::string_view>> GzipLineReader::next()
{
    m_line.clear();
    while (true) {
        const auto end = m_unread.find('\n');
        m_line += m_unread.substr(0, end);
        if (m_line.size() > m_limits.lineBytesMax)
            return fail(
                ErrorKind::Limit, "a line of it has more than " + std::to_string(m_limits.lineBytesMax) + " bytes");
        if (end != std::string_view::npos) {
            m_unread.remove_prefix(end + 1);
            return std::optional<std::string_view>(m_line);
        }
        m_unread = {};
        if (m_chunks->isAtEnd())
            return m_line.empty() ? std::nullopt : std::optional<std::string_view>(m_line);
        const auto chunk = m_chunks->next();
        HALAB_TRY(chunk);
        m_unread = *chunk;
        m_totalBytes += chunk->size();
        if (m_totalBytes > m_limits.textBytesMax)
            return fail(ErrorKind::Limit, "it holds more than " + std::to_string(m_limits.textBytesMax) + " bytes");
    }
}

Status forEachGzipLine(std::string_view compressed, const GzipLineLimits& limits,
    const std::function<Status(std::string_view line)>& consume)
{
    GzipLineReader lines(compressed, limits);
    while (true) {
        const auto line = lines.next();
        HALAB_TRY(line);
        if (!*line)
            return {};
        HALAB_TRY(consume(**line));
    }
}

} // namespace halab
