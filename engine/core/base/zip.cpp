#include "base/zip.h"

#include "base/compression.h"
#include "base/hash.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace halab {

namespace {

// Names follow PKWARE's APPNOTE.TXT, chapter 4.
constexpr std::uint32_t localSignature = 0x04034b50, centralSignature = 0x02014b50, endSignature = 0x06054b50;
constexpr std::uint16_t zipFormatVersion = 20, madeOnUnix = 3U << 8U, utf8NamesFlag = 1U << 11U, storedMethod = 0,
                        deflatedMethod = 8;
constexpr std::uint32_t regularFileMode = 0100644, executableFileMode = 0100755;
constexpr int bestCompressionLevel = 9;

void appendLittleEndian(std::string& out, std::uint32_t value, std::size_t bytes)
{
    for (std::size_t i = 0; i < bytes; ++i)
        out += static_cast<char>((value >> (8 * i)) & 0xffU);
}
void appendLe16(std::string& out, std::size_t value) { appendLittleEndian(out, static_cast<std::uint32_t>(value), 2); }
void appendLe32(std::string& out, std::size_t value) { appendLittleEndian(out, static_cast<std::uint32_t>(value), 4); }

/// Encodes `at` as a DOS date and time, which has a resolution of two seconds and starts on 1980-01-01.
std::uint32_t dosTime(Time at)
{
    constexpr int firstYear = 1980;
    constexpr std::uint32_t firstDay = (1U << 21U) | (1U << 16U);
    const auto day = std::chrono::floor<std::chrono::days>(at);
    const std::chrono::year_month_day date(day);
    if (isZero(at) || int(date.year()) < firstYear)
        return firstDay;
    const std::chrono::hh_mm_ss time(std::chrono::floor<std::chrono::seconds>(at - day));
    return static_cast<std::uint32_t>(int(date.year()) - firstYear) << 25U | unsigned(date.month()) << 21U |
        unsigned(date.day()) << 16U | static_cast<std::uint32_t>(time.hours().count()) << 11U |
        static_cast<std::uint32_t>(time.minutes().count()) << 5U |
        static_cast<std::uint32_t>(time.seconds().count() / 2);
}

/// Compresses `bytes` to a raw deflate stream, by stripping zlib's header and checksum.
std::string rawDeflate(std::string_view bytes)
{
    constexpr std::size_t headerBytes = 2, trailerBytes = 4;
    const auto zlibStream = zlibDeflate(bytes, bestCompressionLevel);
    return zlibStream.size() <= headerBytes + trailerBytes
        ? std::string()
        : zlibStream.substr(headerBytes, zlibStream.size() - headerBytes - trailerBytes);
}

/// Returns the fields that an entry's local and central headers share.
std::string commonHeaderFields(const ZipEntry& entry, const std::string& payload, bool isCompressed, Time at)
{
    std::string header;
    appendLe16(header, zipFormatVersion);
    appendLe16(header, utf8NamesFlag);
    appendLe16(header, isCompressed ? deflatedMethod : storedMethod);
    appendLe32(header, dosTime(at));
    appendLe32(header, crc32(entry.bytes));
    appendLe32(header, payload.size());
    appendLe32(header, entry.bytes.size());
    appendLe16(header, entry.name.size());
    appendLe16(header, 0); // extra field length
    return header;
}

} // namespace

std::string makeZipArchive(const std::vector<ZipEntry>& entries, Time writtenAt)
{
    std::string out, central;
    for (const auto& entry : entries) {
        auto payload = rawDeflate(entry.bytes);
        const bool isCompressed = !payload.empty() && payload.size() < entry.bytes.size();
        if (!isCompressed)
            payload = entry.bytes;
        const auto header = commonHeaderFields(entry, payload, isCompressed, writtenAt);
        appendLe32(central, centralSignature);
        appendLe16(central, madeOnUnix | zipFormatVersion);
        central += header;
        appendLe16(central, 0); // comment length
        appendLe16(central, 0); // disk number
        appendLe16(central, 0); // internal attributes
        appendLe32(central, (entry.isExecutable ? executableFileMode : regularFileMode) << 16U);
        appendLe32(central, out.size());
        central += entry.name;
        appendLe32(out, localSignature);
        out += header + entry.name + payload;
    }
    const auto centralAt = out.size();
    out += central;
    appendLe32(out, endSignature);
    appendLe32(out, 0); // disk numbers
    appendLe16(out, entries.size());
    appendLe16(out, entries.size());
    appendLe32(out, central.size());
    appendLe32(out, centralAt);
    appendLe16(out, 0); // comment length
    return out;
}

} // namespace halab
