// Collects the user's files that may describe a deployment, from files, folders and ZIP archives.

#include "base/ascii.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "base/text_file.h"
#include "base/unzip.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "deploy/sources/rendering.h"
#include "deploy/sources/source.h"
#include "host/standard_input.h"

#include <algorithm>
#include <array>
#include <fnmatch.h>
#include <map>
#include <set>
#include <utility>

namespace halab::deploy {

namespace {

/// The maximum number of files and folders visited while collecting the input. Skipped entries count too.
constexpr std::size_t scannedEntriesMax = 50'000;
/// Maximum size of one input file. It equals the general limit for YAML files.
constexpr std::size_t fileBytesMax = 16 * 1024 * 1024;
constexpr std::size_t totalBytesMax = 256 * 1024 * 1024;
constexpr std::size_t folderDepthMax = 32;
constexpr int hiddenReferenceDepthMax = 2; ///< A Compose file names a configuration, which names its rules.

/// The extensions of files to skip: source code, images and archives. Such files are numerous and irrelevant to a
/// deployment. Sorted for binary search.
constexpr std::array<std::string_view, 41> ignoredExtensions{"7z", "a", "bz2", "c", "cc", "class", "cpp", "css", "deb",
    "gif", "go", "gz", "h", "htm", "html", "ico", "jar", "java", "jpeg", "jpg", "js", "jsx", "lock", "map", "md", "o",
    "pdf", "png", "pyc", "rpm", "rs", "rst", "so", "sum", "svg", "tar", "tgz", "ts", "tsx", "xz", "zip"};

bool isRelevantFile(std::string_view name)
{
    if (hasPairFileName(name))
        return true;
    if (name.starts_with('.') && !name.starts_with(".env"))
        return false;
    const auto dot = name.rfind('.');
    return dot == std::string_view::npos ||
        !std::ranges::binary_search(ignoredExtensions, std::string_view(lowerAscii(std::string(name.substr(dot + 1)))));
}

bool isRelevantFolder(std::string_view name) { return !name.starts_with('.') && name != "node_modules"; }

bool isBinary(std::string_view bytes)
{
    const bool isUtf16 = bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff");
    return !isUtf16 && bytes.substr(0, 8192).contains('\0');
}

bool isWithin(const std::string& root, const std::string& path)
{
    return path == root || !relativeToFolder(root, path).empty();
}

/// Returns the hidden configuration files that the YAML files in `texts` name, as patterns that start with the hidden
/// component: ".rules.yml" for "/etc/prometheus/.rules.yml", or ".alerts/*.yml".
std::set<std::string> findHiddenReferences(const std::map<std::string, std::string>& texts)
{
    constexpr std::size_t patternsMax = 200;
    static const Regex mayRefer = *Regex::compile("rule_files|receivers|prometheus|alertmanager");
    static const Regex hiddenFile = *Regex::compileAnchored(R"(\.\w.*(\.(ya?ml|json|rules?|tmpl)|/\*)|\.rules)");
    std::set<std::string> out;
    for (const auto& [name, text] : texts) {
        if ((!name.ends_with(".yml") && !name.ends_with(".yaml")) || !mayRefer.matches(text))
            continue;
        for (auto at = text.find('.', 1); at != std::string::npos && out.size() < patternsMax;
             at = text.find('.', at + 1)) {
            if (!std::string_view(" /'\"[,=").contains(text[at - 1]))
                continue;
            std::string_view word = std::string_view(text).substr(at, 255);
            word = word.substr(0, word.find_first_of(" \n'\"]},:"));
            if (hiddenFile.matches(word) && !word.contains(".."))
                out.emplace(word);
        }
    }
    return out;
}

class FileCollector {
public:
    explicit FileCollector(const Disk& disk)
        : m_disk(disk)
    {
    }

    Status add(const std::string& path)
    {
        const bool isStandardInput = path == "-";
        const auto name = isStandardInput ? standardInputName : normalizePath(path);
        const auto real = m_disk.follow(pathOrDot(name));
        if (real ? !real->isRegular : isFolder(name)) {
            m_requestedPath = name;
            m_resolvedRoot = real ? real->path : name;
            HALAB_TRY(scanFolder(name, {m_resolvedRoot}));
            return addHiddenFiles(std::exchange(m_hiddenEntries, {}));
        }
        // A shell pipe such as "<(helm template …)" has no real path but is readable.
        auto bytes = m_disk.read(isStandardInput ? standardInputPath : pathOrDot(name));
        HALAB_TRY(bytes);
        if (hasZipExtension(name))
            return addZip(name, *bytes);
        if (bytes->size() > fileBytesMax)
            return fail(ErrorKind::Limit, name + " is larger than 16 MiB");
        m_files.individualFiles.insert(name);
        HALAB_TRY(storeText(name, *bytes));
        return isStandardInput ? Status() : addPairFiles(folderOf(name));
    }

    InputFiles files() && { return std::move(m_files); }

private:
    static std::string pathOrDot(const std::string& name) { return name.empty() ? "." : name; }
    bool isFolder(const std::string& name) const { return !m_disk.list(pathOrDot(name)).empty(); }

    Status scanFolder(const std::string& name, const std::vector<std::string>& ancestors)
    {
        for (std::string entry : m_disk.list(pathOrDot(name))) {
            if (++m_entryCount > scannedEntriesMax)
                return fail(ErrorKind::Limit,
                    "there are more than 50,000 files in " + pathOrDot(m_requestedPath) +
                        ": name only the folder with the configuration");
            const bool isFolder = entry.ends_with('/');
            if (isFolder)
                entry.pop_back();
            const auto path = resolvePath(name, entry);
            if (!isFolder && isRelevantFile(entry))
                HALAB_TRY(addFile(path));
            else if (isFolder && isRelevantFolder(entry))
                HALAB_TRY(scanSubfolder(path, ancestors));
            else if (entry.starts_with('.'))
                m_hiddenEntries.push_back(path);
        }
        return {};
    }

    /// Adds the files of `halab pair` that are in `folder`.
    Status addPairFiles(const std::string& folder)
    {
        const auto real = m_disk.follow(pathOrDot(folder));
        m_resolvedRoot = real ? real->path : folder;
        for (const std::string_view name : pairFileNames)
            if (const auto path = resolvePath(folder, name); !m_files.texts.contains(path) && m_disk.exists(path) &&
                (!name.ends_with(".sh") || m_disk.read(path).value_or("").starts_with(pairScriptHeader)))
                HALAB_TRY(addFile(path));
        return {};
    }

    /// Adds the files at or below the hidden `entries` that a configuration names.
    Status addHiddenFiles(const std::vector<std::string>& entries)
    {
        for (int depth = 0; depth < hiddenReferenceDepthMax && !entries.empty(); ++depth)
            for (const std::string& pattern : findHiddenReferences(m_files.texts))
                for (const std::string& entry : entries)
                    if (fileNameOf(entry) == pattern.substr(0, pattern.find('/')))
                        HALAB_TRY(addMatchingFiles(resolvePath(folderOf(entry), pattern)));
        return {};
    }

    Status addMatchingFiles(const std::string& pattern)
    {
        for (const std::string& path : glob(m_disk, pattern))
            if (!m_files.texts.contains(path))
                HALAB_TRY(addFile(path));
        return {};
    }

    /// Scans a subfolder unless it is too deep, outside the root, or a symlink back to one of `ancestors`.
    Status scanSubfolder(const std::string& path, std::vector<std::string> ancestors)
    {
        if (ancestors.size() >= folderDepthMax) {
            m_files.gaps.push_back({.reason = Gap::Reason::Truncated,
                .location = {.file = path},
                .text = formatText(I18n::tr("This folder was not read. HA Lab looks %1 folders deep."),
                    {std::to_string(folderDepthMax)})});
            return {};
        }
        const auto real = m_disk.follow(path);
        const auto realPath = real ? real->path : path;
        if (!isWithin(m_resolvedRoot, realPath) || std::ranges::contains(ancestors, realPath)) {
            m_files.unread.insert(path);
            return {};
        }
        ancestors.push_back(realPath);
        return scanFolder(path, ancestors);
    }

    Status addFile(const std::string& path)
    {
        const auto real = m_disk.follow(path);
        if (!real || !real->isRegular || real->bytes > fileBytesMax || !isWithin(m_resolvedRoot, real->path)) {
            m_files.unread.insert(path);
            return {};
        }
        auto bytes = m_disk.read(path);
        if (bytes)
            return storeText(path, *bytes);
        m_files.unread.insert(path); // for example, permission denied
        return {};
    }

    /// Adds the archive as if it were a folder: "cluster.zip/compose.yaml".
    Status addZip(const std::string& name, const std::string& bytes)
    {
        const auto unzipped = unzip(bytes);
        if (!unzipped)
            return std::unexpected(
                Error{.kind = unzipped.error().kind, .message = unzipped.error().message, .file = name});
        m_requestedPath = name;
        const auto isRelevant = [](const std::string& path) {
            return isRelevantFile(fileNameOf(path)) &&
                std::ranges::all_of(splitAt(folderOf(path), '/'), isRelevantFolder);
        };
        for (const auto& path : unzipped->symlinks)
            if (isRelevant(path))
                m_files.unread.insert(resolvePath(name, path));
        for (int depth = 0; depth <= hiddenReferenceDepthMax; ++depth) {
            const auto patterns = findHiddenReferences(m_files.texts);
            for (const auto& file : unzipped->files) {
                const std::string path = resolvePath(name, file.first);
                const auto namesFile = [&](const std::string& pattern) {
                    return ::fnmatch(("*/" + pattern).c_str(), path.c_str(), 0) == 0;
                };
                if (m_files.texts.contains(path) ||
                    (!isRelevant(file.first) && std::ranges::none_of(patterns, namesFile)))
                    continue;
                if (file.second.size() > fileBytesMax)
                    m_files.unread.insert(path);
                else
                    HALAB_TRY(storeText(path, file.second));
            }
        }
        return {};
    }

    Status storeText(const std::string& name, const std::string& bytes)
    {
        if (isBinary(bytes)) {
            m_files.unread.insert(name);
            return {};
        }
        m_totalBytes += bytes.size();
        if (m_totalBytes > totalBytesMax)
            return fail(ErrorKind::Limit,
                "the files in " + pathOrDot(m_requestedPath) +
                    " are larger than 256 MiB: name only the folder with the configuration");
        m_files.texts[name] = decodeTextFile(bytes);
        return {};
    }

    const Disk& m_disk;
    InputFiles m_files;
    std::string m_requestedPath; ///< the folder or archive that the user named
    std::string m_resolvedRoot; ///< The folder that the user named, with symlinks resolved.
    std::vector<std::string> m_hiddenEntries; ///< The hidden files and folders that the current scan has skipped.
    std::size_t m_entryCount = 0, m_totalBytes = 0;
};

} // namespace

Result<InputFiles> collectFiles(const Disk& disk, const std::vector<std::string>& paths)
{
    FileCollector collector(disk);
    for (const std::string& path : paths)
        HALAB_TRY(collector.add(path));
    return std::move(collector).files();
}

} // namespace halab::deploy
