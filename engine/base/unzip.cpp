#include "base/unzip.h"

#include "base/ascii.h"
#include "base/compression.h"
#include "base/file_path.h"
#include "base/gotext.h"
#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"

#include <QString>

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

namespace halab {

namespace {

// Names and offsets are those of PKWARE's APPNOTE.TXT, 4.3.7, 4.3.12, 4.3.14 to 4.3.16, 4.5.3 and 4.6.9.
constexpr std::string_view localHeaderMagic = "PK\3\4", centralHeaderMagic = "PK\1\2", endRecordMagic = "PK\5\6";
constexpr std::size_t localHeaderBytes = 30, centralHeaderBytes = 46, endRecordBytes = 22;
constexpr std::uint32_t zipMethodStore = 0, zipMethodDeflate = 8, zip64Marker = 0xffffffff;
constexpr std::string_view zip64LocatorMagic = "PK\6\7", zip64EndMagic = "PK\6\6";
constexpr std::size_t zip64LocatorBytes = 20, zip64EndBytes = 56;
constexpr std::uint32_t zip64FieldId = 1, unicodePathFieldId = 0x7075;

/// A file in the central directory, with the fixed-size part of its header.
struct CentralDirectoryEntry {
    std::string path;
    std::string_view header;
    std::uint64_t size = 0, compressedSize = 0, offset = 0;
};

/// Reads a little-endian number of `length` bytes. The caller must have checked the bounds.
std::uint32_t readZipNumber(std::string_view bytes, std::size_t at, std::size_t length)
{
    std::uint32_t value = 0;
    while (length-- > 0)
        value = value << 8U | static_cast<unsigned char>(bytes[at + length]);
    return value;
}

std::uint64_t readZip64Number(std::string_view bytes, std::size_t at)
{
    return std::uint64_t{readZipNumber(bytes, at + 4, 4)} << 32U | readZipNumber(bytes, at, 4);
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

tl::unexpected<Error> tooManyFilesError()
{
    return extractManuallyError(ErrorKind::Limit,
        formatText(I18n::tr("This zip has more than %1 files."), {std::to_string(ZipContents::entriesMax)}));
}

/// Enforces the limit on the total size of the extracted files.
class ExtractionBudget {
public:
    explicit ExtractionBudget(std::uint64_t archiveBytes)
        : m_limit(std::clamp<std::uint64_t>(
              archiveBytes * ZipContents::compressionRatioMax, ZipContents::ratioExemptBytes, ZipContents::bytesMax))
    {
    }

    Status spend(std::uint64_t bytes)
    {
        if (bytes > m_limit - m_spent)
            return extractManuallyError(ErrorKind::Limit,
                formatText(
                    I18n::tr("The files in this zip are larger than %1 MiB."), {std::to_string(m_limit >> 20U)}));
        m_spent += bytes;
        return {};
    }

private:
    std::uint64_t m_limit, m_spent = 0;
};

/// Returns the data of the extra field `id`, or an empty view.
std::string_view findExtraField(std::string_view fields, std::uint32_t id)
{
    for (; fields.size() >= 4; fields = bytesFrom(fields, 4 + readZipNumber(fields, 2, 2)))
        if (readZipNumber(fields, 0, 2) == id)
            return fields.substr(4, readZipNumber(fields, 2, 2));
    return {};
}

/// Converts a name to composed UTF-8; macOS stores accents decomposed. Many programs write UTF-8 without setting its
/// flag, so only other names are read as code page 437, the default of the format.
std::string decodeEntryName(std::string_view name, std::string_view extraFields = {})
{
    constexpr std::u16string_view upperCodePage437 =
        u"ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐"
        u"└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0";
    if (const auto field = findExtraField(extraFields, unicodePathFieldId);
        field.size() > 5 && readZipNumber(field, 1, 4) == crc32(name))
        name = field.substr(5);
    QString text;
    if (isValidUtf8(name))
        text = QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size()));
    else
        for (const unsigned char c : name)
            text += QChar(c < 0x80 ? char16_t{c} : upperCodePage437[c - 0x80U]);
    return text.normalized(QString::NormalizationForm_C).toStdString();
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
        return extractManuallyError(ErrorKind::Limit,
            formatText(I18n::tr("A path in this zip is too long. The limits are %1 bytes and %2 levels."),
                {std::to_string(ZipContents::pathBytesMax), std::to_string(ZipContents::depthMax)}));
    std::string path;
    for (const auto& part : parts)
        path += (path.empty() ? "" : "/") + part;
    return path;
}

/// Reads the sizes and the offset of an entry, from the zip64 field if the header refers to it.
Result<CentralDirectoryEntry> readDirectoryEntry(
    std::string path, std::string_view header, std::string_view extraFields)
{
    CentralDirectoryEntry entry{.path = std::move(path),
        .header = header,
        .size = readZipNumber(header, 24, 4),
        .compressedSize = readZipNumber(header, 20, 4),
        .offset = readZipNumber(header, 42, 4)};
    auto field = findExtraField(extraFields, zip64FieldId);
    for (auto* value : {&entry.size, &entry.compressedSize, &entry.offset}) {
        if (*value != zip64Marker)
            continue;
        if (field.size() < 8)
            return damagedZipError();
        *value = readZip64Number(field, 0);
        field.remove_prefix(8);
    }
    return entry;
}

/// Returns the entries of the central directory, excluding folders and macOS metadata.
Result<std::vector<CentralDirectoryEntry>> readCentralDirectory(std::string_view archive)
{
    const auto endAt = archive.size() < endRecordBytes ? std::string_view::npos
                                                       : archive.rfind(endRecordMagic, archive.size() - endRecordBytes);
    if (endAt == std::string_view::npos)
        return damagedZipError();
    const auto end = archive.substr(endAt);
    std::uint64_t part = readZipNumber(end, 4, 2), count = readZipNumber(end, 10, 2), start = readZipNumber(end, 16, 4);
    if (endAt >= zip64LocatorBytes && archive.substr(endAt - zip64LocatorBytes).starts_with(zip64LocatorMagic)) {
        const auto end64 = bytesFrom(archive, readZip64Number(archive, endAt - zip64LocatorBytes + 8));
        if (end64.size() < zip64EndBytes || !end64.starts_with(zip64EndMagic))
            return damagedZipError();
        part = readZipNumber(end64, 16, 4);
        count = readZip64Number(end64, 32);
        start = readZip64Number(end64, 48);
    }
    if (part != 0)
        return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip has several parts."));
    std::vector<CentralDirectoryEntry> entries;
    auto rest = bytesFrom(archive, start);
    for (std::uint64_t i = 0; i < count; ++i) {
        if (rest.size() < centralHeaderBytes || !rest.starts_with(centralHeaderMagic))
            return damagedZipError();
        const auto header = rest.substr(0, centralHeaderBytes),
                   name = rest.substr(centralHeaderBytes, readZipNumber(header, 28, 2));
        const auto extraFields = rest.substr(centralHeaderBytes + name.size(), readZipNumber(header, 30, 2));
        rest = bytesFrom(rest, centralHeaderBytes + name.size() + extraFields.size() + readZipNumber(header, 32, 2));
        const auto decoded = decodeEntryName(name, extraFields);
        if (decoded.ends_with("Icon\r")) // The icon of a macOS folder.
            continue;
        auto path = normalizeEntryPath(decoded);
        HALAB_TRY(path);
        const bool isFolder = path->empty() || decoded.ends_with('/') || decoded.ends_with('\\');
        if (isFolder || path->starts_with("__MACOSX/") || *path == ".DS_Store" || path->starts_with("._"))
            continue;
        if (entries.size() == ZipContents::entriesMax)
            return tooManyFilesError();
        auto entry = readDirectoryEntry(std::move(*path), header, extraFields);
        HALAB_TRY(entry);
        entries.push_back(std::move(*entry));
    }
    return entries;
}

/// Rejects encrypted, unsupported and oversized archives before anything is extracted.
Status validateZipEntries(const std::vector<CentralDirectoryEntry>& entries, ExtractionBudget& budget)
{
    for (const auto& entry : entries) {
        const auto header = entry.header;
        if ((readZipNumber(header, 8, 2) & 1U) != 0)
            return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip is encrypted."));
        if (const auto method = readZipNumber(header, 10, 2); method != zipMethodStore && method != zipMethodDeflate)
            return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip is not compressed with deflate."));
        // Entries can share their compressed bytes.
        HALAB_TRY(budget.spend(std::max(entry.size, entry.compressedSize)));
    }
    return {};
}

Result<std::string> extractEntry(std::string_view archive, const CentralDirectoryEntry& entry)
{
    const auto header = entry.header;
    const auto local = bytesFrom(archive, entry.offset);
    if (local.size() < localHeaderBytes || !local.starts_with(localHeaderMagic))
        return damagedZipError();
    std::string bytes(bytesFrom(local, localHeaderBytes + readZipNumber(local, 26, 2) + readZipNumber(local, 28, 2))
                          .substr(0, static_cast<std::size_t>(entry.compressedSize)));
    const auto size = static_cast<std::size_t>(entry.size);
    // gzip is the same deflate stream between a header and a trailer with checksum and size.
    if (readZipNumber(header, 10, 2) == zipMethodDeflate) {
        const std::string gzipHeader{'\x1f', '\x8b', 8, 0, 0, 0, 0, 0, 0, 0};
        bytes.append(header.substr(16, 4));
        for (const unsigned shift : {0U, 8U, 16U, 24U})
            bytes += static_cast<char>(size >> shift);
        auto plain = gunzip(gzipHeader + bytes, size);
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

using ZipPathMap = std::map<std::string, std::string>;

/// Returns the paths in `entries` that are `path` itself or inside the folder `path`.
std::vector<std::string> findPathsUnder(const ZipPathMap& entries, const std::string& path)
{
    if (entries.contains(path))
        return {path};
    std::vector<std::string> paths;
    const auto prefix = path + '/';
    for (auto entry = entries.lower_bound(prefix); entry != entries.end() && entry->first.starts_with(prefix); ++entry)
        paths.push_back(entry->first);
    return paths;
}

/// Replaces links by copies of the files or folders that they point to. `links` maps each link to its target, and keeps
/// those that dangle, loop or leave the archive.
Status resolveSymlinks(ZipPathMap& files, ZipPathMap& links, ExtractionBudget& budget)
{
    constexpr int chainLengthMax = 8;
    for (int pass = 0; pass < chainLengthMax; ++pass) {
        for (const auto& [link, target] : ZipPathMap(links)) {
            const auto inner = links.lower_bound(target + '/');
            if (inner != links.end() && inner->first.starts_with(target + '/'))
                continue; // The links inside a folder are resolved before it is copied.
            for (const auto& source : findPathsUnder(files, target)) {
                const auto copy = normalizeEntryPath(link + source.substr(target.size()));
                HALAB_TRY(copy);
                HALAB_TRY(budget.spend(copy->size() + files.at(source).size()));
                if (files.size() >= ZipContents::entriesMax)
                    return tooManyFilesError();
                files.emplace(*copy, files.at(source));
                links.erase(link);
            }
        }
    }
    return {};
}

} // namespace

Result<ZipContents> unzip(std::string_view archive)
{
    const auto entries = readCentralDirectory(archive);
    HALAB_TRY(entries);
    ExtractionBudget budget(archive.size());
    HALAB_TRY(validateZipEntries(*entries, budget));
    ZipPathMap links;
    ZipContents out{.rootFolder = commonRootFolder(*entries), .files = {}, .symlinks = {}};
    for (const auto& entry : *entries) {
        const auto path = entry.path.substr(out.rootFolder.empty() ? 0 : out.rootFolder.size() + 1);
        if (out.files.contains(path) || links.contains(path))
            return fail(ErrorKind::InvalidInput, formatText(I18n::tr("This zip has %1 twice."), {path}));
        auto bytes = extractEntry(archive, entry);
        HALAB_TRY(bytes);
        if (isSymlinkEntry(entry))
            links[path] = joinPath("./" + folderOf(path), decodeEntryName(bytes->substr(0, ZipContents::pathBytesMax)));
        else
            out.files[path] = std::move(*bytes);
    }
    HALAB_TRY(resolveSymlinks(out.files, links, budget));
    for (const auto& [path, target] : links)
        out.symlinks.insert(path);
    return out;
}

bool hasZipExtension(std::string_view path) { return lowerAscii(std::string(path)).ends_with(".zip"); }

} // namespace halab
