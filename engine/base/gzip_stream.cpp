#include "base/gzip_stream.h"

#include <zlib.h>

#include <algorithm>
#include <array>

namespace halab {

namespace gzip_stream_detail {

constexpr int windowBits = 15 + 16; // Adding 16 selects the gzip format in zlib.
constexpr int level = 6;
constexpr std::size_t chunkBytes = 64 * 1024;

Bytef* inputOf(std::string_view bytes) { return reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data())); }

/// Compresses the stream's pending input and appends the output to `out`.
void pump(z_stream& stream, int flush, std::string& out)
{
    std::array<char, chunkBytes> room{};
    do {
        stream.next_out = reinterpret_cast<Bytef*>(room.data());
        stream.avail_out = static_cast<uInt>(room.size());
        deflate(&stream, flush);
        out.append(room.data(), room.size() - stream.avail_out);
    } while (stream.avail_out == 0);
}

/// Owns a zlib stream for gzip decompression.
class Inflater {
public:
    Inflater() { m_isReady = inflateInit2(&m_stream, windowBits) == Z_OK; }
    ~Inflater() { inflateEnd(&m_stream); }
    Inflater(const Inflater&) = delete;
    Inflater& operator=(const Inflater&) = delete;

    bool isReady() const { return m_isReady; }
    z_stream& stream() { return m_stream; }

private:
    z_stream m_stream{};
    bool m_isReady = false;
};

/// Splits a text that arrives in chunks into lines, and enforces the size limits.
class Lines {
public:
    Lines(const LineBounds& bounds, const std::function<Status(std::string_view)>& take)
        : m_bounds(bounds)
        , m_take(take)
    {
    }

    Status add(std::string_view piece)
    {
        m_bytes += piece.size();
        if (m_bytes > m_bounds.textBytesMax)
            return fail(ErrorKind::Limit, "it holds more than " + std::to_string(m_bounds.textBytesMax) + " bytes");
        for (auto end = piece.find('\n'); end != std::string_view::npos; end = piece.find('\n')) {
            m_line += piece.substr(0, end);
            HALAB_TRY(take());
            piece.remove_prefix(end + 1);
        }
        m_line += piece;
        return checkLine();
    }

    Status end() { return m_line.empty() ? Status{} : take(); }

private:
    Status checkLine() const
    {
        if (m_line.size() > m_bounds.lineBytesMax)
            return fail(
                ErrorKind::Limit, "a line of it has more than " + std::to_string(m_bounds.lineBytesMax) + " bytes");
        return {};
    }
    Status take()
    {
        HALAB_TRY(checkLine());
        auto status = m_take(m_line);
        m_line.clear();
        return status;
    }

    const LineBounds& m_bounds;
    const std::function<Status(std::string_view)>& m_take;
    std::string m_line;
    std::size_t m_bytes = 0;
};

} // namespace gzip_stream_detail

struct GzipWriter::Stream {
    z_stream zlib{};
};

GzipWriter::GzipWriter()
    : m_stream(std::make_unique<Stream>())
{
    namespace detail = gzip_stream_detail;
    deflateInit2(&m_stream->zlib, detail::level, Z_DEFLATED, detail::windowBits, 9, Z_DEFAULT_STRATEGY);
}

GzipWriter::~GzipWriter() { deflateEnd(&m_stream->zlib); }

void GzipWriter::append(std::string_view text)
{
    m_stream->zlib.next_in = gzip_stream_detail::inputOf(text);
    m_stream->zlib.avail_in = static_cast<uInt>(text.size());
    gzip_stream_detail::pump(m_stream->zlib, Z_NO_FLUSH, m_packed);
}

std::string GzipWriter::whole(std::string_view tail) const
{
    auto out = m_packed;
    z_stream copy{};
    if (deflateCopy(&copy, &m_stream->zlib) != Z_OK)
        return {};
    copy.next_in = gzip_stream_detail::inputOf(tail);
    copy.avail_in = static_cast<uInt>(tail.size());
    gzip_stream_detail::pump(copy, Z_FINISH, out);
    deflateEnd(&copy);
    return out;
}

Status eachPieceOf(std::string_view packed, const std::function<Status(std::string_view piece)>& take)
{
    namespace detail = gzip_stream_detail;
    detail::Inflater inflater;
    if (!inflater.isReady())
        return fail(ErrorKind::Internal, "gzip: cannot start");
    auto& stream = inflater.stream();
    stream.next_in = detail::inputOf(packed);
    stream.avail_in = static_cast<uInt>(packed.size());
    std::string room(detail::chunkBytes, '\0');
    for (int state = Z_OK; state != Z_STREAM_END;) {
        stream.next_out = reinterpret_cast<Bytef*>(room.data());
        stream.avail_out = static_cast<uInt>(room.size());
        state = inflate(&stream, Z_NO_FLUSH);
        // Also deliver the data that precedes any damage.
        HALAB_TRY(take(std::string_view(room.data(), room.size() - stream.avail_out)));
        if (state != Z_OK && state != Z_STREAM_END)
            return fail(ErrorKind::InvalidInput,
                state == Z_BUF_ERROR ? "it ends too early" : "its bytes are not what was written");
    }
    return {};
}

Status eachLineOf(
    std::string_view packed, const LineBounds& bounds, const std::function<Status(std::string_view line)>& take)
{
    gzip_stream_detail::Lines lines(bounds, take);
    HALAB_TRY(eachPieceOf(packed, [&](std::string_view piece) { return lines.add(piece); }));
    return lines.end();
}

} // namespace halab
