#include "explain/logs/unpack.h"

#include "base/compression.h"
#include "base/i18n.h"
#include "base/letters.h"
#include "base/text_file.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace {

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

std::unexpected<Error> unsupportedFormatError(std::string_view command)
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
        const auto* format = std::ranges::find_if(compressionFormats,
            [&](const CompressionFormat& candidate) { return out.bytes.starts_with(candidate.magic); });
        if (format == compressionFormats.end())
            break;
        auto inner = decompress(*format, out.bytes, bytesMax, tooLargeMessage);
        HALAB_TRY(inner);
        out = {.bytes = std::move(*inner), .isUnchanged = false};
    }
    if (isTarArchive(out.bytes))
        return unsupportedFormatError("tar -xf");
    if (hasByteOrderMark(out.bytes))
        out = {.bytes = toUtf8(out.bytes), .isUnchanged = false};
    return out;
}

} // namespace halab::explain
