// Collects the user's files that may describe a deployment, from files, folders and ZIP archives.

#include "base/ascii.h"
#include "base/letters.h"
#include "base/unzip.h"
#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/source.h"

#include <algorithm>
#include <array>
#include <utility>

namespace halab::deploy {

namespace {

constexpr std::size_t entriesMax = 50'000; ///< files and folders, including skipped ones
constexpr std::size_t fileBytesMax = 16 * 1024 * 1024; ///< the same limit as for any YAML file
constexpr std::size_t bytesMax = 256 * 1024 * 1024;
constexpr std::size_t depthMax = 32;

/// Source code, images and archives, which are numerous and irrelevant to a deployment. Sorted for binary search.
constexpr std::array<std::string_view, 41> others{"7z", "a", "bz2", "c", "cc", "class", "cpp", "css", "deb", "gif",
    "go", "gz", "h", "htm", "html", "ico", "jar", "java", "jpeg", "jpg", "js", "jsx", "lock", "map", "md", "o", "pdf",
    "png", "pyc", "rpm", "rs", "rst", "so", "sum", "svg", "tar", "tgz", "ts", "tsx", "xz", "zip"};

bool mayMatter(std::string_view name)
{
    if (name.starts_with('.') && !name.starts_with(".env"))
        return false;
    const auto dot = name.rfind('.');
    return dot == std::string_view::npos ||
        !std::ranges::binary_search(others, std::string_view(lowerAscii(std::string(name.substr(dot + 1)))));
}

bool folderMayMatter(std::string_view name) { return !name.starts_with('.') && name != "node_modules"; }

bool isBinary(std::string_view bytes)
{
    const bool isWide = bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff");
    return !isWide && bytes.substr(0, 8192).find('\0') != std::string_view::npos;
}

std::string withPlainLineEnds(std::string text)
{
    std::size_t to = 0;
    for (std::size_t from = 0; from < text.size(); ++from)
        if (text[from] != '\r' || from + 1 == text.size() || text[from + 1] != '\n')
            text[to++] = text[from];
    text.resize(to);
    return text;
}

bool isWithin(const std::string& root, const std::string& path) { return path == root || !below(root, path).empty(); }

class Collector {
public:
    explicit Collector(const Disk& disk)
        : m_disk(disk)
    {
    }

    Status add(const std::string& path)
    {
        const auto name = tidyPath(path);
        const auto real = m_disk.follow(spelled(name));
        if (real ? !real->isRegular : isFolder(name)) {
            m_top = name;
            m_root = real ? real->path : name;
            return folder(name, {m_root});
        }
        // A shell pipe such as "<(helm template …)" has no real path but is readable.
        auto bytes = m_disk.read(spelled(name));
        HALAB_TRY(bytes);
        if (isNamedLikeAZip(name))
            return zip(name, *bytes);
        if (bytes->size() > fileBytesMax)
            return fail(ErrorKind::Limit, name + " is larger than 16 MiB");
        m_files.alone.insert(name);
        return take(name, *bytes);
    }

    Files files() && { return std::move(m_files); }

private:
    static std::string spelled(const std::string& name) { return name.empty() ? "." : name; }
    bool isFolder(const std::string& name) const { return !m_disk.list(spelled(name)).empty(); }

    Status folder(const std::string& name, const std::vector<std::string>& open)
    {
        for (std::string entry : m_disk.list(spelled(name))) {
            if (++m_entries > entriesMax)
                return fail(ErrorKind::Limit,
                    "there are more than 50,000 files in " + spelled(m_top) +
                        ": name only the folder with the configuration");
            const bool isFolder = entry.ends_with('/');
            if (isFolder)
                entry.pop_back();
            const auto path = pathFrom(name, entry);
            if (!isFolder)
                HALAB_TRY(file(path));
            else if (folderMayMatter(entry))
                HALAB_TRY(folderBelow(path, open));
        }
        return {};
    }

    /// Scans a subfolder unless it is too deep, outside the root, or a symlink back to one of `ancestors`.
    Status folderBelow(const std::string& path, std::vector<std::string> open)
    {
        if (open.size() >= depthMax) {
            m_files.gaps.push_back({.why = Gap::Why::CutOff,
                .place = {.file = path},
                .text = filled(
                    Words::tr("This folder was not read. HA Lab looks %1 folders deep."), {std::to_string(depthMax)})});
            return {};
        }
        const auto real = m_disk.follow(path);
        const auto itself = real ? real->path : path;
        if (!isWithin(m_root, itself) || std::ranges::find(open, itself) != open.end()) {
            m_files.unread.insert(path);
            return {};
        }
        open.push_back(itself);
        return folder(path, open);
    }

    Status file(const std::string& path)
    {
        if (!mayMatter(fileNameOf(path)))
            return {};
        const auto real = m_disk.follow(path);
        if (!real || !real->isRegular || real->bytes > fileBytesMax || !isWithin(m_root, real->path)) {
            m_files.unread.insert(path);
            return {};
        }
        auto bytes = m_disk.read(path);
        if (bytes)
            return take(path, *bytes);
        m_files.unread.insert(path); // for example, permission denied
        return {};
    }

    /// Adds the archive as if it were a folder: "cluster.zip/compose.yaml".
    Status zip(const std::string& name, const std::string& bytes)
    {
        const auto unzipped = unzip(bytes);
        if (!unzipped)
            return tl::unexpected(
                Error{.kind = unzipped.error().kind, .message = unzipped.error().message, .file = name});
        m_top = name;
        const auto matters = [](const std::string& path) {
            return mayMatter(fileNameOf(path)) && std::ranges::all_of(splitAt(folderOf(path), '/'), folderMayMatter);
        };
        for (const auto& path : unzipped->links)
            if (matters(path))
                m_files.unread.insert(pathFrom(name, path));
        for (const auto& [path, content] : unzipped->files) {
            if (!matters(path))
                continue;
            if (content.size() > fileBytesMax)
                m_files.unread.insert(pathFrom(name, path));
            else
                HALAB_TRY(take(pathFrom(name, path), content));
        }
        return {};
    }

    Status take(const std::string& name, const std::string& bytes)
    {
        if (isBinary(bytes)) {
            m_files.unread.insert(name);
            return {};
        }
        m_bytes += bytes.size();
        if (m_bytes > bytesMax)
            return fail(ErrorKind::Limit,
                "the files in " + spelled(m_top) +
                    " are larger than 256 MiB: name only the folder with the configuration");
        m_files.texts[name] = withPlainLineEnds(toUtf8(bytes));
        return {};
    }

    const Disk& m_disk;
    Files m_files;
    std::string m_top; ///< the folder or archive that the user named
    std::string m_root; ///< that folder with symlinks resolved
    std::size_t m_entries = 0, m_bytes = 0;
};

} // namespace

Result<Files> collectFiles(const Disk& disk, const std::vector<std::string>& paths)
{
    Collector collector(disk);
    for (const std::string& path : paths)
        HALAB_TRY(collector.add(path));
    return std::move(collector).files();
}

} // namespace halab::deploy
