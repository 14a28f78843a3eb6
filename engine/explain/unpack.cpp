#include "explain/unpack.h"

#include "base/compression.h"
#include "base/utf8.h"
#include "base/words.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace unpack_detail {

using std::string_view_literals::operator""sv;

constexpr int layersMax = 2; ///< Allows a file that was compressed twice.
constexpr std::size_t ratioMax = 1000; ///< Logs that repeat a single line come close to this.
/// Output up to this size is accepted at any compression ratio.
constexpr std::size_t alwaysAllowed = std::size_t{16} * 1024 * 1024;

struct Packer {
    std::string_view begin; ///< The first bytes of a file in this format.
    Result<std::string> (*unpack)(std::string_view bytes, std::size_t bytesMax); ///< nullptr if unsupported.
    std::string_view command = {}; ///< The shell command to suggest for decompressing it.
};

constexpr std::array packers{
    Packer{"\x1f\x8b", gunzip, "gzip -dc"},
    Packer{"\x28\xb5\x2f\xfd", unzstd, "zstd -dc"},
    Packer{"\xfd"
           "7zXZ",
        nullptr, "xz -d"},
    Packer{"BZh", nullptr, "bzip2 -d"},
    Packer{"\x04\x22\x4d\x18", nullptr, "lz4 -d"},
    Packer{"PK\x03\x04", nullptr, "unzip"},
    Packer{"7z\xbc\xaf", nullptr, "7z x"},
};

tl::unexpected<Error> packedOtherwise(std::string_view command)
{
    return fail(ErrorKind::InvalidInput,
        filled(Words::tr("this file is packed in a way that cannot be read here. Unpack it first: %1"), {command}));
}

Result<std::string> unpack(
    const Packer& packer, std::string_view bytes, std::size_t bytesMax, const std::string& tooMuch)
{
    if (packer.unpack == nullptr)
        return packedOtherwise(packer.command);
    const auto expected = std::max(alwaysAllowed, bytes.size() * ratioMax);
    auto out = packer.unpack(bytes, std::min(bytesMax, expected));
    if (out)
        return out;
    if (out.error().kind != ErrorKind::Limit)
        return fail(ErrorKind::InvalidInput,
            filled(Words::tr("this file is damaged: %1. To read what is left of it: %2 FILE > part.log"),
                {out.error().message, packer.command}));
    return fail(ErrorKind::Limit,
        expected < bytesMax ? Words::tr("unpacked, this file is over 1,000 times as large. No log is like that")
                            : tooMuch);
}

/// The byte order of UTF-16 text. `None` means UTF-8 or binary data.
enum class Order { None, LittleEndian, BigEndian };

Order orderOf(std::string_view bytes)
{
    if (bytes.size() < 4)
        return Order::None;
    const auto isAscii = [&](std::size_t at) { return bytes[at] != 0 && static_cast<unsigned char>(bytes[at]) < 0x80; };
    const bool isLittle = bytes.starts_with("\xff\xfe"sv) || (isAscii(0) && bytes[1] == 0);
    if (isLittle && isAscii(2) && bytes[3] == 0)
        return Order::LittleEndian;
    const bool isBig = bytes.starts_with("\xfe\xff"sv) || (bytes[0] == 0 && isAscii(1));
    return isBig && bytes[2] == 0 && isAscii(3) ? Order::BigEndian : Order::None;
}

std::string fromUtf16(std::string_view bytes, Order order)
{
    const auto unit = [&](std::size_t at) {
        const auto first = static_cast<unsigned char>(bytes[at]), second = static_cast<unsigned char>(bytes[at + 1]);
        return static_cast<char32_t>(order == Order::LittleEndian ? first | second << 8 : first << 8 | second);
    };
    std::string out;
    out.reserve(bytes.size() / 2);
    for (std::size_t i = 0; i + 1 < bytes.size(); i += 2) {
        auto rune = unit(i);
        const bool isPair = rune >= 0xd800 && rune < 0xdc00 && i + 3 < bytes.size() && unit(i + 2) >> 10 == 0x37;
        if (isPair) {
            i += 2;
            rune = 0x10000 + ((rune & 0x3ff) << 10 | (unit(i) & 0x3ff));
        }
        if (rune != 0xfeff) // byte order mark
            appendUtf8(out, rune);
    }
    return out;
}

bool isArchive(std::string_view bytes)
{
    static constexpr std::size_t place = 257;
    return bytes.size() > place && bytes.substr(place).starts_with("ustar");
}

} // namespace unpack_detail

Result<Unpacked> unpacked(std::string file, std::size_t bytesMax, const std::string& tooMuch)
{
    using namespace unpack_detail;
    Unpacked out{.bytes = std::move(file)};
    for (int layer = 0; layer < layersMax; ++layer) {
        const auto* packer = std::find_if(
            packers.begin(), packers.end(), [&](const Packer& one) { return out.bytes.starts_with(one.begin); });
        if (packer == packers.end())
            break;
        auto inner = unpack(*packer, out.bytes, bytesMax, tooMuch);
        HALAB_TRY(inner);
        out = {.bytes = std::move(*inner), .isAsSaved = false};
    }
    if (isArchive(out.bytes))
        return packedOtherwise("tar -xf");
    if (const auto order = orderOf(out.bytes); order != Order::None)
        out = {.bytes = fromUtf16(out.bytes, order), .isAsSaved = false};
    return out;
}

} // namespace halab::explain
