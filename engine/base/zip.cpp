#include "base/zip.h"

#include "base/compression.h"
#include "base/hash.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace halab {

namespace zip_detail {

// Names follow PKWARE's APPNOTE.TXT, chapter 4.
constexpr std::uint32_t localSignature = 0x04034b50, centralSignature = 0x02014b50, endSignature = 0x06054b50;
constexpr std::uint16_t version = 20, madeOnUnix = 3U << 8U, utf8Names = 1U << 11U, storedMethod = 0,
                        deflatedMethod = 8;
constexpr std::uint32_t fileMode = 0100644, programMode = 0100755;
constexpr int bestLevel = 9;

void put(std::string& out, std::uint32_t value, std::size_t bytes)
{
    for (std::size_t i = 0; i < bytes; ++i)
        out += static_cast<char>((value >> (8 * i)) & 0xffU);
}
void put16(std::string& out, std::size_t value) { put(out, static_cast<std::uint32_t>(value), 2); }
void put32(std::string& out, std::size_t value) { put(out, static_cast<std::uint32_t>(value), 4); }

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
std::string deflated(std::string_view bytes)
{
    constexpr std::size_t before = 2, after = 4;
    const auto whole = zlibDeflate(bytes, bestLevel);
    return whole.size() <= before + after ? std::string() : whole.substr(before, whole.size() - before - after);
}

/// Returns the fields that an entry's local and central headers share.
std::string headOf(const ZipEntry& entry, const std::string& packed, bool isPacked, Time at)
{
    std::string head;
    put16(head, version);
    put16(head, utf8Names);
    put16(head, isPacked ? deflatedMethod : storedMethod);
    put32(head, dosTime(at));
    put32(head, crc32(entry.bytes));
    put32(head, packed.size());
    put32(head, entry.bytes.size());
    put16(head, entry.name.size());
    put16(head, 0); // extra field length
    return head;
}

} // namespace zip_detail

std::string zipOf(const std::vector<ZipEntry>& entries, Time writtenAt)
{
    using namespace zip_detail;
    std::string out, central;
    for (const auto& entry : entries) {
        auto packed = deflated(entry.bytes);
        const bool isPacked = !packed.empty() && packed.size() < entry.bytes.size();
        if (!isPacked)
            packed = entry.bytes;
        const auto head = headOf(entry, packed, isPacked, writtenAt);
        put32(central, centralSignature);
        put16(central, madeOnUnix | version);
        central += head;
        put16(central, 0); // comment length
        put16(central, 0); // disk number
        put16(central, 0); // internal attributes
        put32(central, (entry.isProgram ? programMode : fileMode) << 16U);
        put32(central, out.size());
        central += entry.name;
        put32(out, localSignature);
        out += head + entry.name + packed;
    }
    const auto centralAt = out.size();
    out += central;
    put32(out, endSignature);
    put32(out, 0); // disk numbers
    put16(out, entries.size());
    put16(out, entries.size());
    put32(out, central.size());
    put32(out, centralAt);
    put16(out, 0); // comment length
    return out;
}

} // namespace halab
