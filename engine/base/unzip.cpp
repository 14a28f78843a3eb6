#include "base/unzip.h"

#include "base/ascii.h"
#include "base/compression.h"
#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace halab {

namespace {

// Names and offsets are those of PKWARE's APPNOTE.TXT, 4.3.7, 4.3.12 and 4.3.16.
constexpr std::string_view localHeaderMagic = "PK\3\4", centralHeaderMagic = "PK\1\2", endRecordMagic = "PK\5\6";
constexpr std::size_t localHeaderBytes = 30, centralHeaderBytes = 46, endRecordBytes = 22;
constexpr std::uint32_t zipMethodStore = 0, zipMethodDeflate = 8, zip64Marker = 0xffffffff;

/// A file in the central directory, with the fixed-size part of its header.
struct CentralDirectoryEntry {
    std::string path;
    std::string_view header;
};

/// Reads a little-endian number of `length` bytes. The caller must have checked the bounds.
std::uint32_t readZipNumber(std::string_view bytes, std::size_t at, std::size_t length)
{
    std::uint32_t value = 0;
    while (length-- > 0)
        value = value << 8U | static_cast<unsigned char>(bytes[at + length]);
    return value;
}

/// Returns the bytes from offset `at` on, or an empty view if it is past the end.
std::string_view bytesFrom(std::string_view bytes, std::uint64_t at)
{
    return at > bytes.size() ? std::string_view() : bytes.substr(static_cast<std::size_t>(at));
}

tl::unexpected<Error> damagedZipError()
{
    return fail(ErrorKind::InvalidInput, I18n::tr("This is no zip, or it is damaged or incomplete."));
}

/// Returns an error with `reason` and the advice to extract the archive manually.
tl::unexpected<Error> extractManuallyError(ErrorKind kind, const std::string& reason)
{
    return fail(kind, reason + ' ' + I18n::tr("Unpack it yourself, and open the folder."));
}

tl::unexpected<Error> zip64Error()
{
    return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip has the format zip64, or several parts."));
}

/// Normalizes and validates an entry's name. Returns an empty path for the archive's root. Accepts the backslashes that
/// some Windows programs write.
Result<std::string> normalizeEntryPath(std::string name)
{
    std::ranges::replace(name, '\\', '/');
    auto parts = splitAt(name, '/');
    std::erase_if(parts, [](const std::string& part) { return part.empty() || part == "."; });
    const bool isOutside =
        name.starts_with('/') || (name.size() > 1 && name[1] == ':') || std::ranges::find(parts, "..") != parts.end();
    if (isOutside || std::ranges::any_of(name, [](char c) { return static_cast<unsigned char>(c) < ' '; }))
        return fail(ErrorKind::InvalidInput,
            I18n::tr("A name in this zip leads out of its folder, or has control characters."));
    if (parts.size() > ZipContents::depthMax || name.size() > ZipContents::pathBytesMax)
        return extractManuallyError(ErrorKind::Limit, I18n::tr("A path in this zip is too long."));
    std::string path;
    for (const auto& part : parts)
        path += (path.empty() ? "" : "/") + part;
    return path;
}

/// Returns the entries of the central directory, excluding folders and macOS metadata.
Result<std::vector<CentralDirectoryEntry>> readCentralDirectory(std::string_view archive)
{
    const auto endAt = archive.size() < endRecordBytes ? std::string_view::npos
                                                       : archive.rfind(endRecordMagic, archive.size() - endRecordBytes);
    if (endAt == std::string_view::npos)
        return damagedZipError();
    const auto end = archive.substr(endAt);
    const std::size_t count = readZipNumber(end, 10, 2);
    if (readZipNumber(end, 4, 2) != 0 || readZipNumber(end, 16, 4) == zip64Marker)
        return zip64Error();
    if (count > ZipContents::entriesMax)
        return extractManuallyError(ErrorKind::Limit,
            formatText(I18n::tr("This zip has more than %1 files."), {std::to_string(ZipContents::entriesMax)}));
    std::vector<CentralDirectoryEntry> entries;
    auto rest = bytesFrom(archive, readZipNumber(end, 16, 4));
    for (std::size_t i = 0; i < count; ++i) {
        if (rest.size() < centralHeaderBytes || !rest.starts_with(centralHeaderMagic))
            return damagedZipError();
        const auto header = rest.substr(0, centralHeaderBytes),
                   name = rest.substr(centralHeaderBytes, readZipNumber(header, 28, 2));
        rest = bytesFrom(
            rest, centralHeaderBytes + name.size() + readZipNumber(header, 30, 2) + readZipNumber(header, 32, 2));
        auto path = normalizeEntryPath(std::string(name));
        HALAB_TRY(path);
        const bool isFolder = path->empty() || name.ends_with('/') || name.ends_with('\\');
        if (!isFolder && !path->starts_with("__MACOSX/") && *path != ".DS_Store")
            entries.push_back({.path = std::move(*path), .header = header});
    }
    return entries;
}

/// Rejects encrypted, unsupported and oversized archives before anything is extracted.
Status validateZipEntries(const std::vector<CentralDirectoryEntry>& entries, std::size_t archiveBytes)
{
    std::uint64_t bytes = 0;
    for (const auto& [path, header] : entries) {
        if ((readZipNumber(header, 8, 2) & 1U) != 0)
            return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip is encrypted."));
        if (readZipNumber(header, 20, 4) == zip64Marker || readZipNumber(header, 24, 4) == zip64Marker ||
            readZipNumber(header, 42, 4) == zip64Marker)
            return zip64Error();
        if (const auto method = readZipNumber(header, 10, 2); method != zipMethodStore && method != zipMethodDeflate)
            return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip is not compressed with deflate."));
        // Entries can share their compressed bytes.
        bytes += std::max(readZipNumber(header, 20, 4), readZipNumber(header, 24, 4));
    }
    const auto allowed = std::clamp<std::uint64_t>(std::uint64_t{archiveBytes} * ZipContents::compressionRatioMax,
        ZipContents::ratioExemptBytes, ZipContents::bytesMax);
    if (bytes > allowed)
        return extractManuallyError(ErrorKind::Limit,
            formatText(I18n::tr("The files in this zip are larger than %1 MiB."), {std::to_string(allowed >> 20U)}));
    return {};
}

Result<std::string> extractEntry(std::string_view archive, std::string_view header)
{
    const auto local = bytesFrom(archive, readZipNumber(header, 42, 4));
    if (local.size() < localHeaderBytes || !local.starts_with(localHeaderMagic))
        return damagedZipError();
    std::string bytes(bytesFrom(local, localHeaderBytes + readZipNumber(local, 26, 2) + readZipNumber(local, 28, 2))
                          .substr(0, readZipNumber(header, 20, 4)));
    const auto size = readZipNumber(header, 24, 4);
    // gzip is the same deflate stream between a header and a trailer with checksum and size.
    if (readZipNumber(header, 10, 2) == zipMethodDeflate) {
        const std::string gzipHeader{'\x1f', '\x8b', 8, 0, 0, 0, 0, 0, 0, 0};
        auto plain = gunzip(gzipHeader + bytes.append(header.substr(16, 4)).append(header.substr(24, 4)), size);
        if (!plain)
            return damagedZipError();
        bytes = std::move(*plain);
    }
    if (bytes.size() != size || crc32(bytes) != readZipNumber(header, 16, 4))
        return damagedZipError();
    return bytes;
}

bool isSymlinkEntry(const CentralDirectoryEntry& entry)
{
    // Unix stores the mode in the upper half of the external attributes.
    constexpr std::uint32_t fileTypeMask = 0170000, symlinkType = 0120000;
    return (readZipNumber(entry.header, 40, 2) & fileTypeMask) == symlinkType;
}

std::string commonRootFolder(const std::vector<CentralDirectoryEntry>& entries)
{
    const auto first = entries.empty() ? std::string() : entries.front().path.substr(0, entries.front().path.find('/'));
    const auto isBelow = [&](const CentralDirectoryEntry& entry) { return entry.path.starts_with(first + '/'); };
    return std::ranges::all_of(entries, isBelow) ? first : std::string();
}

} // namespace

Result<ZipContents> unzip(std::string_view archive)
{
    const auto entries = readCentralDirectory(archive);
    HALAB_TRY(entries);
    HALAB_TRY(validateZipEntries(*entries, archive.size()));
    ZipContents out{.rootFolder = commonRootFolder(*entries), .files = {}, .symlinks = {}};
    for (const auto& entry : *entries) {
        const auto path = entry.path.substr(out.rootFolder.empty() ? 0 : out.rootFolder.size() + 1);
        if (out.files.contains(path) || out.symlinks.contains(path))
            return fail(ErrorKind::InvalidInput, formatText(I18n::tr("This zip has %1 twice."), {path}));
        if (isSymlinkEntry(entry)) {
            out.symlinks.insert(path);
            continue;
        }
        auto bytes = extractEntry(archive, entry.header);
        HALAB_TRY(bytes);
        out.files[path] = std::move(*bytes);
    }
    return out;
}

bool hasZipExtension(std::string_view path) { return lowerAscii(std::string(path)).ends_with(".zip"); }

} // namespace halab
