#include "base/unzip.h"

#include "base/ascii.h"
#include "base/compression.h"
#include "base/hash.h"
#include "base/text.h"
#include "base/words.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace halab {

namespace unzip_detail {

// Names and offsets are those of PKWARE's APPNOTE.TXT, 4.3.7, 4.3.12 and 4.3.16.
constexpr std::string_view localMark = "PK\3\4", centralMark = "PK\1\2", endMark = "PK\5\6";
constexpr std::size_t localBytes = 30, centralBytes = 46, endBytes = 22;
constexpr std::uint32_t stored = 0, deflate = 8, inZip64 = 0xffffffff;

/// A file in the central directory, with the fixed-size part of its header.
struct Entry {
    std::string path;
    std::string_view header;
};

/// Reads a little-endian number of `length` bytes. The caller must have checked the bounds.
std::uint32_t numberAt(std::string_view bytes, std::size_t at, std::size_t length)
{
    std::uint32_t value = 0;
    while (length-- > 0)
        value = value << 8U | static_cast<unsigned char>(bytes[at + length]);
    return value;
}

/// Returns the bytes from offset `at` on, or an empty view if it is past the end.
std::string_view from(std::string_view bytes, std::uint64_t at)
{
    return at > bytes.size() ? std::string_view() : bytes.substr(static_cast<std::size_t>(at));
}

tl::unexpected<Error> damaged()
{
    return fail(ErrorKind::InvalidInput, Words::tr("This is no zip, or it is damaged or incomplete."));
}

/// Returns an error with `reason` and the advice to extract the archive manually.
tl::unexpected<Error> leaveToOthers(ErrorKind kind, const std::string& why)
{
    return fail(kind, why + ' ' + Words::tr("Unpack it yourself, and open the folder."));
}

tl::unexpected<Error> zip64()
{
    return leaveToOthers(ErrorKind::Unsupported, Words::tr("This zip has the format zip64, or several parts."));
}

/// Normalizes and validates an entry's name. Returns an empty path for the archive's root. Accepts the backslashes that
/// some Windows programs write.
Result<std::string> pathOf(std::string name)
{
    std::ranges::replace(name, '\\', '/');
    auto parts = splitAt(name, '/');
    std::erase_if(parts, [](const std::string& part) { return part.empty() || part == "."; });
    const bool isOutside =
        name.starts_with('/') || (name.size() > 1 && name[1] == ':') || std::ranges::find(parts, "..") != parts.end();
    if (isOutside || std::ranges::any_of(name, [](char c) { return static_cast<unsigned char>(c) < ' '; }))
        return fail(ErrorKind::InvalidInput,
            Words::tr("A name in this zip leads out of its folder, or has control characters."));
    if (parts.size() > Unzipped::depthMax || name.size() > Unzipped::pathBytesMax)
        return leaveToOthers(ErrorKind::Limit, Words::tr("A path in this zip is too long."));
    std::string path;
    for (const auto& part : parts)
        path += (path.empty() ? "" : "/") + part;
    return path;
}

/// Returns the entries of the central directory, excluding folders and macOS metadata.
Result<std::vector<Entry>> entriesOf(std::string_view archive)
{
    const auto endAt =
        archive.size() < endBytes ? std::string_view::npos : archive.rfind(endMark, archive.size() - endBytes);
    if (endAt == std::string_view::npos)
        return damaged();
    const auto end = archive.substr(endAt);
    const std::size_t count = numberAt(end, 10, 2);
    if (numberAt(end, 4, 2) != 0 || numberAt(end, 16, 4) == inZip64)
        return zip64();
    if (count > Unzipped::entriesMax)
        return leaveToOthers(ErrorKind::Limit,
            filled(Words::tr("This zip has more than %1 files."), {std::to_string(Unzipped::entriesMax)}));
    std::vector<Entry> entries;
    auto rest = from(archive, numberAt(end, 16, 4));
    for (std::size_t i = 0; i < count; ++i) {
        if (rest.size() < centralBytes || !rest.starts_with(centralMark))
            return damaged();
        const auto header = rest.substr(0, centralBytes), name = rest.substr(centralBytes, numberAt(header, 28, 2));
        rest = from(rest, centralBytes + name.size() + numberAt(header, 30, 2) + numberAt(header, 32, 2));
        auto path = pathOf(std::string(name));
        HALAB_TRY(path);
        const bool isFolder = path->empty() || name.ends_with('/') || name.ends_with('\\');
        if (!isFolder && !path->starts_with("__MACOSX/") && *path != ".DS_Store")
            entries.push_back({.path = std::move(*path), .header = header});
    }
    return entries;
}

/// Rejects encrypted, unsupported and oversized archives before anything is extracted.
Status checkAll(const std::vector<Entry>& entries, std::size_t archiveBytes)
{
    std::uint64_t bytes = 0;
    for (const auto& [path, header] : entries) {
        if ((numberAt(header, 8, 2) & 1U) != 0)
            return leaveToOthers(ErrorKind::Unsupported, Words::tr("This zip is encrypted."));
        if (numberAt(header, 20, 4) == inZip64 || numberAt(header, 24, 4) == inZip64 ||
            numberAt(header, 42, 4) == inZip64)
            return zip64();
        if (const auto method = numberAt(header, 10, 2); method != stored && method != deflate)
            return leaveToOthers(ErrorKind::Unsupported, Words::tr("This zip is not compressed with deflate."));
        // Entries can share their compressed bytes.
        bytes += std::max(numberAt(header, 20, 4), numberAt(header, 24, 4));
    }
    const auto allowed = std::clamp<std::uint64_t>(
        std::uint64_t{archiveBytes} * Unzipped::ratioMax, Unzipped::smallBytes, Unzipped::bytesMax);
    if (bytes > allowed)
        return leaveToOthers(ErrorKind::Limit,
            filled(Words::tr("The files in this zip are larger than %1 MiB."), {std::to_string(allowed >> 20U)}));
    return {};
}

Result<std::string> contentOf(std::string_view archive, std::string_view header)
{
    const auto local = from(archive, numberAt(header, 42, 4));
    if (local.size() < localBytes || !local.starts_with(localMark))
        return damaged();
    std::string bytes(
        from(local, localBytes + numberAt(local, 26, 2) + numberAt(local, 28, 2)).substr(0, numberAt(header, 20, 4)));
    const auto size = numberAt(header, 24, 4);
    // gzip is the same deflate stream between a header and a trailer with checksum and size.
    if (numberAt(header, 10, 2) == deflate) {
        const std::string gzipHeader{'\x1f', '\x8b', 8, 0, 0, 0, 0, 0, 0, 0};
        auto plain = gunzip(gzipHeader + bytes.append(header.substr(16, 4)).append(header.substr(24, 4)), size);
        if (!plain)
            return damaged();
        bytes = std::move(*plain);
    }
    if (bytes.size() != size || crc32(bytes) != numberAt(header, 16, 4))
        return damaged();
    return bytes;
}

bool isLink(const Entry& entry)
{
    // Unix stores the mode in the upper half of the external attributes.
    constexpr std::uint32_t kindOfFile = 0170000, link = 0120000;
    return (numberAt(entry.header, 40, 2) & kindOfFile) == link;
}

std::string topOf(const std::vector<Entry>& entries)
{
    const auto first = entries.empty() ? std::string() : entries.front().path.substr(0, entries.front().path.find('/'));
    const auto isBelow = [&](const Entry& entry) { return entry.path.starts_with(first + '/'); };
    return std::ranges::all_of(entries, isBelow) ? first : std::string();
}

} // namespace unzip_detail

Result<Unzipped> unzip(std::string_view archive)
{
    const auto entries = unzip_detail::entriesOf(archive);
    HALAB_TRY(entries);
    HALAB_TRY(unzip_detail::checkAll(*entries, archive.size()));
    Unzipped out{.top = unzip_detail::topOf(*entries), .files = {}, .links = {}};
    for (const auto& entry : *entries) {
        const auto path = entry.path.substr(out.top.empty() ? 0 : out.top.size() + 1);
        if (out.files.contains(path) || out.links.contains(path))
            return fail(ErrorKind::InvalidInput, filled(Words::tr("This zip has %1 twice."), {path}));
        if (unzip_detail::isLink(entry)) {
            out.links.insert(path);
            continue;
        }
        auto bytes = unzip_detail::contentOf(archive, entry.header);
        HALAB_TRY(bytes);
        out.files[path] = std::move(*bytes);
    }
    return out;
}

bool isNamedLikeAZip(std::string_view path) { return lowerAscii(std::string(path)).ends_with(".zip"); }

} // namespace halab
