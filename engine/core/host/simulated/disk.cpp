#include "host/simulated/disk.h"

#include "base/text.h"

#include <algorithm>
#include <vector>

namespace halab::simulated {

namespace {

constexpr std::size_t fileBytesMax = 64 * 1024 * 1024;

std::unexpected<Error> diskError(ErrorKind kind, std::string_view verb, const std::string& path, std::string_view why)
{
    Error error;
    error.kind = kind;
    error.message = std::string(verb) + " " + path + ": " + std::string(why);
    return std::unexpected(std::move(error));
}

} // namespace

std::string canonicalPath(const std::string& path)
{
    std::vector<std::string_view> parts;
    const std::string_view whole = path;
    for (std::size_t from = 0; from <= whole.size();) {
        const auto slash = std::min(whole.find('/', from), whole.size());
        const auto part = whole.substr(from, slash - from);
        if (part == ".." && !parts.empty())
            parts.pop_back();
        else if (!part.empty() && part != "." && part != "..")
            parts.push_back(part);
        from = slash + 1;
    }
    return joined(parts, "/");
}

MemoryDisk::File MemoryDisk::File::syncedWith(std::string_view content)
{
    File out{.bytes = {}, .synced = content.size()};
    out.bytes.append(content);
    return out;
}

MemoryDisk::MemoryDisk(const std::map<std::string, std::string>& mounted)
{
    for (const auto& [path, bytes] : mounted) {
        m_files[canonicalPath(path)] = File::syncedWith(bytes);
        m_mounted.insert(canonicalPath(path));
    }
}

bool MemoryDisk::isFolder(const std::string& name) const
{
    if (name.empty())
        return true;
    const auto found = m_files.lower_bound(name + "/");
    return found != m_files.end() && found->first.starts_with(name + "/");
}

Result<std::string> MemoryDisk::read(const std::string& path) const
{
    const auto name = canonicalPath(path);
    const auto found = m_files.find(name);
    if (found == m_files.end())
        return isFolder(name) ? diskError(ErrorKind::Io, "read", path, "is a directory")
                              : diskError(ErrorKind::NotFound, "open", path, "no such file or directory");
    if (found->second.bytes.size() > fileBytesMax)
        return diskError(ErrorKind::Limit, "read", path, "file too large");
    return found->second.bytes.read(0, fileBytesMax);
}

bool MemoryDisk::exists(const std::string& path) const
{
    const auto name = canonicalPath(path);
    return m_files.contains(name) || isFolder(name);
}

Status MemoryDisk::replace(const std::string& path, std::string_view bytes)
{
    const auto name = canonicalPath(path);
    if (isFolder(name))
        return diskError(ErrorKind::Io, "open", path, "is a directory");
    m_files[name] = File::syncedWith(bytes);
    return {};
}

Status MemoryDisk::append(const std::string& path, std::string_view bytes)
{
    const auto name = canonicalPath(path);
    if (isFolder(name))
        return diskError(ErrorKind::Io, "open", path, "is a directory");
    m_files[name].bytes.append(bytes);
    return {};
}

class MemoryFile final : public AppendFile {
public:
    MemoryFile(MemoryDisk& disk, std::string name) : m_disk(disk), m_name(std::move(name)) { }

    Status append(std::string_view bytes) override
    {
        m_disk.m_files[m_name].bytes.append(bytes);
        return {};
    }
    Status sync() override
    {
        auto& file = m_disk.m_files[m_name];
        file.synced = file.bytes.size();
        return {};
    }

private:
    MemoryDisk& m_disk;
    std::string m_name; ///< looked up each time: a wipe may have come in between
};

Result<std::unique_ptr<AppendFile>> MemoryDisk::openAppend(const std::string& path)
{
    const auto name = canonicalPath(path);
    if (isFolder(name))
        return diskError(ErrorKind::Io, "open", path, "is a directory");
    m_files[name];
    return std::make_unique<MemoryFile>(*this, name);
}

Result<std::string> MemoryDisk::readRange(const std::string& path, std::uint64_t offset, std::size_t length) const
{
    const auto found = m_files.find(canonicalPath(path));
    if (found == m_files.end())
        return diskError(ErrorKind::NotFound, "open", path, "no such file or directory");
    const auto& bytes = found->second.bytes;
    return offset >= bytes.size() ? std::string() : bytes.read(offset, length);
}

Result<std::uint64_t> MemoryDisk::size(const std::string& path) const
{
    const auto found = m_files.find(canonicalPath(path));
    if (found == m_files.end())
        return diskError(ErrorKind::NotFound, "stat", path, "no such file or directory");
    return found->second.bytes.size();
}

Result<RealFile> MemoryDisk::follow(const std::string& path) const
{
    const auto name = canonicalPath(path);
    const auto found = m_files.find(name);
    if (found == m_files.end() && !isFolder(name))
        return diskError(ErrorKind::NotFound, "open", path, "no such file or directory");
    const bool isRegular = found != m_files.end();
    return RealFile{.path = "/" + name, .isRegular = isRegular, .bytes = isRegular ? found->second.bytes.size() : 0};
}

Status MemoryDisk::truncate(const std::string& path, std::uint64_t bytes)
{
    const auto found = m_files.find(canonicalPath(path));
    if (found == m_files.end())
        return diskError(ErrorKind::NotFound, "truncate", path, "no such file or directory");
    found->second.bytes.resize(bytes);
    found->second.synced = bytes;
    return {};
}

Status MemoryDisk::rename(const std::string& from, const std::string& to)
{
    const auto source = canonicalPath(from);
    const auto target = canonicalPath(to);
    if (isFolder(target) || (isFolder(source) && m_files.contains(target)))
        return diskError(ErrorKind::Io, "rename", from, "file exists");
    if (auto file = m_files.extract(source)) {
        m_files.erase(target);
        file.key() = target;
        m_files.insert(std::move(file));
        return {};
    }
    if (!isFolder(source))
        return diskError(ErrorKind::NotFound, "rename", from, "no such file or directory");
    std::vector<std::string> names;
    for (auto it = m_files.lower_bound(source + "/"); it != m_files.end() && it->first.starts_with(source + "/"); ++it)
        names.push_back(it->first);
    for (const auto& name : names) {
        auto file = m_files.extract(name);
        file.key() = target + name.substr(source.size());
        m_files.insert(std::move(file));
    }
    return {};
}

Status MemoryDisk::removeAll(const std::string& folder)
{
    const auto prefix = canonicalPath(folder) + "/";
    std::erase_if(m_files, [&](const auto& entry) { return entry.first.starts_with(prefix); });
    return {};
}

class MemoryLock final : public FileLock {
public:
    MemoryLock(std::shared_ptr<std::set<std::string>> locked, std::string name)
        : m_locked(std::move(locked))
        , m_name(std::move(name))
    {
        m_locked->insert(m_name);
    }
    ~MemoryLock() override { m_locked->erase(m_name); }

private:
    std::shared_ptr<std::set<std::string>> m_locked;
    std::string m_name;
};

Result<std::unique_ptr<FileLock>> MemoryDisk::lock(const std::string& path)
{
    HALAB_TRY(append(path, {}));
    const auto name = canonicalPath(path);
    if (m_locked->contains(name))
        return fail(ErrorKind::Io, "resource temporarily unavailable");
    return std::make_unique<MemoryLock>(m_locked, name);
}

Status MemoryDisk::sync(const std::string& path)
{
    const auto found = m_files.find(canonicalPath(path));
    if (found == m_files.end())
        return diskError(ErrorKind::NotFound, "sync", path, "no such file or directory");
    found->second.synced = found->second.bytes.size();
    return {};
}

Status MemoryDisk::remove(const std::string& path)
{
    if (m_files.erase(canonicalPath(path)) == 0)
        return diskError(ErrorKind::NotFound, "remove", path, "no such file or directory");
    return {};
}

std::vector<std::string> MemoryDisk::list(const std::string& folder) const
{
    auto prefix = canonicalPath(folder);
    if (!prefix.empty())
        prefix += '/';
    std::set<std::string> names;
    for (auto it = m_files.lower_bound(prefix); it != m_files.end() && it->first.starts_with(prefix); ++it) {
        const auto rest = it->first.substr(prefix.size());
        const auto slash = rest.find('/');
        names.insert(slash == std::string::npos ? rest : rest.substr(0, slash + 1));
    }
    return {names.begin(), names.end()};
}

void MemoryDisk::loseUnsynced(Random& random)
{
    for (auto& [name, file] : m_files) {
        const auto loose = file.bytes.size() - file.synced;
        if (loose == 0)
            continue;
        file.bytes.resize(file.synced + random.below(loose));
        file.synced = file.bytes.size();
    }
}

void MemoryDisk::wipe()
{
    std::erase_if(m_files, [this](const auto& entry) { return !m_mounted.contains(entry.first); });
}

} // namespace halab::simulated
