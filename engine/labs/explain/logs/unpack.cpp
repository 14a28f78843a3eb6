#include "explain/logs/unpack.h"

#include "base/compression.h"
#include "base/i18n.h"
#include "base/utf8.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace {

using std::string_view_literals::operator""sv;

/// Maximum number of nested compression layers to unpack. 2 allows a file that was compressed twice.
constexpr int compressionLayersMax = 2;
/// Maximum ratio of decompressed to compressed size. Logs that repeat a single line come close to it.
constexpr std::size_t compressionRatioMax = 1000;
/// Decompressed data up to this size is accepted at any compression ratio.
constexpr std::size_t ratioExemptBytes = std::size_t{16} * 1024 * 1024;

struct CompressionFormat {
    std::string_view magic; ///< The first bytes of a file in this format.
    /// The function that decompresses this format, or nullptr if HA Lab cannot decompress it.
    Result<std::string> (*decompress)(std::string_view bytes, std::size_t bytesMax);
    std::string_view command = {}; ///< The shell command to suggest for decompressing such a file.
};

constexpr std::array compressionFormats{
    CompressionFormat{"\x1f\x8b", gunzip, "gzip -dc"},
    CompressionFormat{"\x28\xb5\x2f\xfd", unzstd, "zstd -dc"},
    CompressionFormat{"\xfd"
                      "7zXZ",
        nullptr, "xz -d"},
    CompressionFormat{"BZh", nullptr, "bzip2 -d"},
    CompressionFormat{"\x04\x22\x4d\x18", nullptr, "lz4 -d"},
    CompressionFormat{"PK\x03\x04", nullptr, "unzip"},
    CompressionFormat{"7z\xbc\xaf", nullptr, "7z x"},
};

tl::unexpected<Error> unsupportedFormatError(std::string_view command)
{
    return fail(ErrorKind::InvalidInput,
        formatText(I18n::tr("this file is packed in a way that cannot be read here. Unpack it first: %1"), {command}));
}

Result<std::string> decompress(
    const CompressionFormat& format, std::string_view bytes, std::size_t bytesMax, const std::string& tooLargeMessage)
{
    if (format.decompress == nullptr)
        return unsupportedFormatError(format.command);
    const auto plausibleBytesMax = std::max(ratioExemptBytes, bytes.size() * compressionRatioMax);
    auto out = format.decompress(bytes, std::min(bytesMax, plausibleBytesMax));
    if (out)
        return out;
    if (out.error().kind != ErrorKind::Limit)
        return fail(ErrorKind::InvalidInput,
            formatText(I18n::tr("this file is damaged: %1. To read what is left of it: %2 FILE > part.log"),
                {out.error().message, format.command}));
    return fail(ErrorKind::Limit,
        plausibleBytesMax < bytesMax ? I18n::tr("unpacked, this file is over 1,000 times as large. No log is like that")
                                     : tooLargeMessage);
}

/// The byte order of UTF-16 text. `None` means UTF-8 or binary data.
enum class Utf16ByteOrder { None, LittleEndian, BigEndian };

Utf16ByteOrder detectUtf16(std::string_view bytes)
{
    if (bytes.size() < 4)
        return Utf16ByteOrder::None;
    const auto isAscii = [&](std::size_t at) { return bytes[at] != 0 && static_cast<unsigned char>(bytes[at]) < 0x80; };
    const bool isLittle = bytes.starts_with("\xff\xfe"sv) || (isAscii(0) && bytes[1] == 0);
    if (isLittle && isAscii(2) && bytes[3] == 0)
        return Utf16ByteOrder::LittleEndian;
    const bool isBig = bytes.starts_with("\xfe\xff"sv) || (bytes[0] == 0 && isAscii(1));
    return isBig && bytes[2] == 0 && isAscii(3) ? Utf16ByteOrder::BigEndian : Utf16ByteOrder::None;
}

std::string fromUtf16(std::string_view bytes, Utf16ByteOrder order)
{
    const auto unit = [&](std::size_t at) {
        const auto first = static_cast<unsigned char>(bytes[at]), second = static_cast<unsigned char>(bytes[at + 1]);
        return static_cast<char32_t>(order == Utf16ByteOrder::LittleEndian ? first | second << 8 : first << 8 | second);
    };
    std::string out;
    out.reserve(bytes.size() / 2);
    for (std::size_t i = 0; i + 1 < bytes.size(); i += 2) {
        auto rune = unit(i);
        const bool isSurrogatePair =
            rune >= 0xd800 && rune < 0xdc00 && i + 3 < bytes.size() && unit(i + 2) >> 10 == 0x37;
        if (isSurrogatePair) {
            i += 2;
            rune = 0x10000 + ((rune & 0x3ff) << 10 | (unit(i) & 0x3ff));
        }
        if (rune != 0xfeff) // byte order mark
            appendUtf8(out, rune);
    }
    return out;
}

bool isTarArchive(std::string_view bytes)
{
    static constexpr std::size_t magicOffset = 257;
    return bytes.size() > magicOffset && bytes.substr(magicOffset).starts_with("ustar");
}

} // namespace

Result<DecodedFile> decodeFile(std::string file, std::size_t bytesMax, const std::string& tooLargeMessage)
{
    DecodedFile out{.bytes = std::move(file)};
    for (int layer = 0; layer < compressionLayersMax; ++layer) {
        const auto* format = std::find_if(compressionFormats.begin(), compressionFormats.end(),
            [&](const CompressionFormat& candidate) { return out.bytes.starts_with(candidate.magic); });
        if (format == compressionFormats.end())
            break;
        auto inner = decompress(*format, out.bytes, bytesMax, tooLargeMessage);
        HALAB_TRY(inner);
        out = {.bytes = std::move(*inner), .isUnchanged = false};
    }
    if (isTarArchive(out.bytes))
        return unsupportedFormatError("tar -xf");
    if (const auto order = detectUtf16(out.bytes); order != Utf16ByteOrder::None)
        out = {.bytes = fromUtf16(out.bytes, order), .isUnchanged = false};
    return out;
}

} // namespace halab::explain
