#include "base/unzip.h"

#include "base/ascii.h"
#include "base/file_path.h"
#include "base/i18n.h"
#include "base/text.h"

#include <QString>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>
#include <zip.h>

namespace halab {

namespace {

using ZipArchiveHandle = std::unique_ptr<zip_t, decltype(&zip_discard)>;

/// A file of the archive, with its normalized path.
struct CentralDirectoryEntry {
    std::string path;
    zip_stat_t info;
};

std::unexpected<Error> damagedZipError()
{
    return fail(ErrorKind::InvalidInput, I18n::tr("This is no zip, or it is damaged or incomplete."));
}

/// Returns an error with `reason` and the advice to extract the archive manually.
std::unexpected<Error> extractManuallyError(ErrorKind kind, const std::string& reason)
{
    return fail(kind, reason + ' ' + I18n::tr("Unpack it yourself, and open the folder."));
}

std::unexpected<Error> tooManyFilesError()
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

/// Composes the accents of a UTF-8 name, which macOS stores decomposed.
std::string composeEntryName(const std::string& name)
{
    return QString::fromStdString(name).normalized(QString::NormalizationForm_C).toStdString();
}

/// Normalizes and validates an entry's name. Returns an empty path for the archive's root. Accepts the backslashes that
/// some Windows programs write.
Result<std::string> normalizeEntryPath(std::string name)
{
    std::ranges::replace(name, '\\', '/');
    auto parts = splitAt(name, '/');
    std::erase_if(parts, [](const std::string& part) { return part.empty() || part == "."; });
    const bool isOutside =
        name.starts_with('/') || (name.size() > 1 && name[1] == ':') || std::ranges::contains(parts, "..");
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

/// Limits the size of the central directory, which libzip loads completely before it reports the number of entries.
Status checkZipDirectorySize(std::string_view bytes)
{
    constexpr std::string_view entrySignature = "PK\1\2";
    constexpr std::size_t signaturesMax = 5 * ZipContents::entriesMax; // Allows for folders and macOS metadata.
    std::size_t count = 0;
    for (auto at = bytes.find(entrySignature); at != std::string_view::npos; at = bytes.find(entrySignature, at + 1))
        if (++count > signaturesMax)
            return tooManyFilesError();
    return {};
}

/// Opens `bytes`, which must outlive the result.
Result<ZipArchiveHandle> openZipArchive(std::string_view bytes)
{
    if (bytes.empty()) // libzip would take it for a new archive.
        return damagedZipError();
    HALAB_TRY(checkZipDirectorySize(bytes));
    zip_error_t error;
    zip_error_init(&error);
    auto* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, &error);
    auto* archive = zip_open_from_source(source, ZIP_RDONLY, &error);
    const int code = zip_error_code_zip(&error);
    zip_error_fini(&error);
    if (archive)
        return ZipArchiveHandle(archive, &zip_discard); // It owns the source.
    zip_source_free(source);
    if (code == ZIP_ER_MULTIDISK)
        return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip has several parts."));
    return damagedZipError();
}

/// Returns the entries of the central directory, excluding folders and macOS metadata.
Result<std::vector<CentralDirectoryEntry>> readCentralDirectory(zip_t* archive)
{
    std::vector<CentralDirectoryEntry> entries;
    const auto count = static_cast<zip_uint64_t>(zip_get_num_entries(archive, 0));
    for (zip_uint64_t i = 0; i < count; ++i) {
        zip_stat_t info;
        // Many programs write UTF-8 without setting its flag, so only other names are read as code page 437.
        if (zip_stat_index(archive, i, ZIP_FL_ENC_GUESS, &info) != 0)
            return damagedZipError();
        const auto decoded = composeEntryName(info.name);
        if (decoded.ends_with("Icon\r")) // The icon of a macOS folder.
            continue;
        auto path = normalizeEntryPath(decoded);
        HALAB_TRY(path);
        const bool isFolder = path->empty() || decoded.ends_with('/') || decoded.ends_with('\\');
        if (isFolder || path->starts_with("__MACOSX/") || *path == ".DS_Store" || path->starts_with("._"))
            continue;
        if (entries.size() == ZipContents::entriesMax)
            return tooManyFilesError();
        entries.push_back({.path = std::move(*path), .info = info});
    }
    return entries;
}

/// Rejects encrypted, unsupported and oversized archives before anything is extracted.
Status validateZipEntries(const std::vector<CentralDirectoryEntry>& entries, ExtractionBudget& budget)
{
    for (const auto& entry : entries) {
        if (entry.info.encryption_method != ZIP_EM_NONE)
            return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip is encrypted."));
        if (entry.info.comp_method != ZIP_CM_STORE && entry.info.comp_method != ZIP_CM_DEFLATE)
            return extractManuallyError(ErrorKind::Unsupported, I18n::tr("This zip is not compressed with deflate."));
        if (entry.info.size == ZIP_UINT32_MAX) // The zip64 field is missing, which libzip 1.11 tolerates.
            return damagedZipError();
        // Entries can share their compressed bytes.
        HALAB_TRY(budget.spend(std::max(entry.info.size, entry.info.comp_size)));
    }
    return {};
}

Result<std::string> extractEntry(zip_t* archive, const CentralDirectoryEntry& entry)
{
    const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(
        zip_fopen_index(archive, entry.info.index, 0), &zip_fclose);
    std::string bytes(static_cast<std::size_t>(entry.info.size), '\0');
    char excess = 0; // libzip verifies the checksum when a read reaches the end.
    if (!file || std::cmp_not_equal(zip_fread(file.get(), bytes.data(), bytes.size()), bytes.size()) ||
        zip_fread(file.get(), &excess, 1) != 0)
        return damagedZipError();
    return bytes;
}

bool isSymlinkEntry(zip_t* archive, const CentralDirectoryEntry& entry)
{
    // Unix stores the mode in the upper half of the external attributes.
    constexpr std::uint32_t fileTypeMask = 0170000, symlinkType = 0120000;
    zip_uint32_t attributes = 0;
    zip_file_get_external_attributes(archive, entry.info.index, 0, nullptr, &attributes);
    return (attributes >> 16U & fileTypeMask) == symlinkType;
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
    const auto handle = openZipArchive(archive);
    HALAB_TRY(handle);
    const auto entries = readCentralDirectory(handle->get());
    HALAB_TRY(entries);
    ExtractionBudget budget(archive.size());
    HALAB_TRY(validateZipEntries(*entries, budget));
    ZipPathMap links;
    ZipContents out{.rootFolder = commonRootFolder(*entries), .files = {}, .symlinks = {}};
    for (const auto& entry : *entries) {
        const auto path = entry.path.substr(out.rootFolder.empty() ? 0 : out.rootFolder.size() + 1);
        if (out.files.contains(path) || links.contains(path))
            return fail(ErrorKind::InvalidInput, formatText(I18n::tr("This zip has %1 twice."), {path}));
        auto bytes = extractEntry(handle->get(), entry);
        HALAB_TRY(bytes);
        if (isSymlinkEntry(handle->get(), entry))
            links[path] =
                joinPath("./" + folderOf(path), composeEntryName(bytes->substr(0, ZipContents::pathBytesMax)));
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
