#include "base/compression.h"

#include <snappy.h>
#include <zlib.h>
#include <zstd.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#include <memory>
#include <utility>

namespace halab {

namespace {

    constexpr int gzipWindowBits = 15 + 16; // zlib's way to say: the gzip format
    constexpr std::size_t chunkBytes = 64 * 1024;

    Bytef* inputOf(std::string_view bytes) { return reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data())); }

    class Inflater {
    public:
        Inflater() { m_ready = inflateInit2(&m_stream, gzipWindowBits) == Z_OK; }
        ~Inflater() { inflateEnd(&m_stream); }
        Inflater(const Inflater&) = delete;
        Inflater& operator=(const Inflater&) = delete;

        bool isReady() const { return m_ready; }
        z_stream& stream() { return m_stream; }

    private:
        z_stream m_stream{};
        bool m_ready = false;
    };

} // namespace

static std::string deflated(std::string_view bytes, int level, int windowBits)
{
    z_stream stream{};
    if (deflateInit2(&stream, level, Z_DEFLATED, windowBits, 8, Z_DEFAULT_STRATEGY) != Z_OK)
        return {};
    std::string out(deflateBound(&stream, static_cast<uLong>(bytes.size())), '\0');
    stream.next_in = inputOf(bytes);
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    deflate(&stream, Z_FINISH);
    out.resize(stream.total_out);
    deflateEnd(&stream);
    return out;
}

std::string gzip(std::string_view bytes, int level) { return deflated(bytes, level, gzipWindowBits); }

std::string zlibDeflate(std::string_view bytes, int level) { return deflated(bytes, level, 15); }

Result<std::string> gunzip(std::string_view bytes, std::size_t bytesMax)
{
    constexpr std::size_t headerBytes = 10;
    if (bytes.size() < headerBytes)
        return fail(ErrorKind::InvalidInput, bytes.empty() ? "EOF" : "unexpected EOF");
    Inflater inflater;
    if (!inflater.isReady())
        return fail(ErrorKind::Internal, "gzip: cannot start");
    auto& stream = inflater.stream();
    stream.next_in = inputOf(bytes);
    stream.avail_in = static_cast<uInt>(bytes.size());

    std::string out;
    for (int state = Z_OK; state != Z_STREAM_END;) {
        const auto had = out.size();
        // One byte above the bound tells a text that just fits from one that does not.
        const auto room = std::min(chunkBytes, bytesMax + 1 - had);
        out.resize(had + room);
        stream.next_out = reinterpret_cast<Bytef*>(out.data() + had);
        stream.avail_out = static_cast<uInt>(room);
        state = inflate(&stream, Z_NO_FLUSH);
        out.resize(had + room - stream.avail_out);
        if (out.size() > bytesMax)
            return fail(ErrorKind::Limit, "body size limit exceeded");
        if (state == Z_BUF_ERROR || (state == Z_OK && stream.avail_in == 0 && stream.avail_out != 0))
            return fail(ErrorKind::InvalidInput, "unexpected EOF");
        if (state == Z_DATA_ERROR && stream.total_out == 0 && stream.total_in <= 10)
            return fail(ErrorKind::InvalidInput, "gzip: invalid header");
        if (state != Z_OK && state != Z_STREAM_END)
            return fail(ErrorKind::InvalidInput, "gzip: invalid checksum");
        if (state == Z_STREAM_END && stream.avail_in > 0 && inflateReset(&stream) == Z_OK)
            state = Z_OK; // another file follows, as in Go's reader
    }
    return out;
}

// Each version of the library packs into other bytes. Their number shows in a Prometheus' metrics, and decides what a
// kill leaves of its log. A simulated run has to be the same on every machine, so this packs by itself.
namespace snappy_detail {

constexpr std::size_t blockBytes = 65'536, copyMin = 4, copyMax = 64;

/// The lowest byte first.
char* put(char* to, std::size_t value, int bytes)
{
    for (; bytes > 0; --bytes, value >>= 8U)
        *to++ = static_cast<char>(value);
    return to;
}

char* putLiteral(char* to, std::string_view bytes)
{
    constexpr std::size_t inTagMax = 60, twoBytesFollow = 61;
    if (bytes.empty())
        return to;
    const auto last = bytes.size() - 1;
    to = last < inTagMax ? put(to, last << 2U, 1) : put(to, twoBytesFollow << 2U | last << 8U, 3);
    return std::copy(bytes.begin(), bytes.end(), to);
}

char* putCopy(char* to, std::size_t distance, std::size_t length)
{
    if (length < copyMin + 8 && distance < 2048)
        return put(to, 1U | (length - copyMin) << 2U | (distance >> 8U) << 5U | (distance & 0xFFU) << 8U, 2);
    for (; length > 0; length -= std::min(length, copyMax))
        to = put(to, 2U | (std::min(length, copyMax) - 1) << 2U | distance << 8U, 3);
    return to;
}

char* putBlock(char* to, std::string_view block)
{
    constexpr unsigned bitsMax = 14;
    const auto wordAt = [&](std::size_t at) {
        std::uint32_t word = 0;
        std::memcpy(&word, block.data() + at, sizeof word);
        return word;
    };
    const auto bits = std::clamp(static_cast<unsigned>(std::bit_width(block.size())), 8U, bitsMax);
    std::array<std::uint16_t, 1U << bitsMax> seen; // where a word with this hash was last
    std::fill_n(seen.begin(), 1U << bits, 0);
    std::size_t done = 0;
    for (std::size_t at = 1; at + copyMin <= block.size();) {
        const auto hash = wordAt(at) * 0x1e35a7bdU >> (32 - bits);
        const std::size_t from = std::exchange(seen[hash], static_cast<std::uint16_t>(at));
        if (wordAt(from) != wordAt(at)) {
            at += 1 + (at - done) / 32; // faster through what does not repeat
            continue;
        }
        auto length = copyMin;
        while (at + length < block.size() && block[from + length] == block[at + length])
            ++length;
        to = putCopy(putLiteral(to, block.substr(done, at - done)), at - from, length);
        done = at += length;
    }
    return putLiteral(to, block.substr(done));
}

} // namespace snappy_detail

void appendSnappy(std::string& out, std::string_view bytes)
{
    const auto had = out.size();
    out.resize(had + ::snappy::MaxCompressedLength(bytes.size()));
    char* to = out.data() + had;
    auto length = bytes.size();
    for (; length >= 0x80; length >>= 7U)
        *to++ = static_cast<char>(length | 0x80U);
    *to++ = static_cast<char>(length);
    for (std::size_t at = 0; at < bytes.size(); at += snappy_detail::blockBytes)
        to = snappy_detail::putBlock(to, bytes.substr(at, snappy_detail::blockBytes));
    out.resize(static_cast<std::size_t>(to - out.data()));
}

std::string snappy(std::string_view bytes)
{
    std::string out;
    appendSnappy(out, bytes);
    return out;
}

// Error texts: golang/snappy's.
Status unsnappy(std::string_view bytes, std::size_t bytesMax, std::string& out)
{
    std::size_t length = 0;
    // A copy of 64 bytes takes three: what says that it is longer than that need not be tried.
    if (!::snappy::GetUncompressedLength(bytes.data(), bytes.size(), &length) || length / 22 > bytes.size())
        return fail(ErrorKind::InvalidInput, "snappy: corrupt input");
    if (length > bytesMax)
        return fail(ErrorKind::Limit, "snappy: decoded block is too large");
    out.resize(length);
    if (!::snappy::RawUncompress(bytes.data(), bytes.size(), out.data()))
        return fail(ErrorKind::InvalidInput, "snappy: corrupt input");
    return {};
}

Result<std::string> unsnappy(std::string_view bytes, std::size_t bytesMax)
{
    std::string out;
    HALAB_TRY(unsnappy(bytes, bytesMax, out));
    return out;
}

void appendZstd(std::string& out, std::string_view bytes)
{
    thread_local const std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> encoder(ZSTD_createCCtx(), &ZSTD_freeCCtx);
    const auto had = out.size();
    out.resize(had + ZSTD_compressBound(bytes.size()));
    const auto length =
        ZSTD_compressCCtx(encoder.get(), out.data() + had, out.size() - had, bytes.data(), bytes.size(), 1);
    out.resize(had + (ZSTD_isError(length) != 0 ? 0 : length));
}

Status unzstd(std::string_view bytes, std::size_t bytesMax, std::string& out)
{
    // Its tables are large and its content is of no interest afterwards: a log has thousands of small records.
    thread_local const std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> decoder(ZSTD_createDCtx(), &ZSTD_freeDCtx);
    ZSTD_DCtx_reset(decoder.get(), ZSTD_reset_session_only);
    out.clear();
    ZSTD_inBuffer input{bytes.data(), bytes.size(), 0};
    // Zero at the end of a frame. It is not done while it fills all the room that it gets.
    for (std::size_t missing = 1; input.pos < input.size || missing != 0;) {
        const auto had = out.size();
        // One byte above the bound tells a text that just fits from one that does not.
        out.resize(had + std::min(chunkBytes, bytesMax + 1 - had));
        ZSTD_outBuffer output{out.data() + had, out.size() - had, 0};
        missing = ZSTD_decompressStream(decoder.get(), &output, &input);
        out.resize(had + output.pos);
        if (ZSTD_isError(missing) != 0)
            return fail(ErrorKind::InvalidInput, std::string("zstd: ") + ZSTD_getErrorName(missing));
        if (out.size() > bytesMax)
            return fail(ErrorKind::Limit, "zstd: decoded text is too large");
        if (missing != 0 && input.pos == input.size && output.pos < output.size)
            return fail(ErrorKind::InvalidInput, "zstd: unexpected EOF");
    }
    return {};
}

Result<std::string> unzstd(std::string_view bytes, std::size_t bytesMax)
{
    std::string out;
    HALAB_TRY(unzstd(bytes, bytesMax, out));
    return out;
}

} // namespace halab
