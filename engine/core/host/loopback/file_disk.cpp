#include "host/loopback/file_disk.h"

#include "host/loopback/descriptor.h"
#include "host/loopback/file_transaction.h"
#include "host/simulated/disk.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

namespace halab::loopback {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t fileBytesMax = 64 * 1024 * 1024;

std::unexpected<Error> fileError(std::string_view verb, const std::string& path, int error)
{
    return std::unexpected(FileError{verb, path, error}.toError());
}

void makeFolderOf(const std::string& path)
{
    std::error_code ignored; // opening the file tells
    fs::create_directories(fs::path(path).parent_path(), ignored);
}

} // namespace

FileDisk::FileDisk(std::string root, const std::map<std::string, std::string>& mounted) : m_root(std::move(root))
{
    for (const auto& [path, bytes] : mounted) {
        m_mounted.insert(realPath(path));
        (void)replace(path, bytes); // one that cannot be written is missing, and its reader says so
    }
}

std::string FileDisk::realPath(const std::string& path) const
{
    return m_root.empty() ? path : m_root + "/" + simulated::canonicalPath(path);
}

Result<std::string> FileDisk::read(const std::string& path) const
{
    const Descriptor fd(::open(realPath(path).c_str(), O_RDONLY | O_CLOEXEC));
    if (!fd)
        return fileError("open", path, errno);
    std::string out;
    char chunk[65536];
    while (true) {
        const auto got = ::read(fd.get(), chunk, sizeof chunk);
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return fileError("read", path, errno);
        if (got == 0)
            return out;
        out.append(chunk, static_cast<std::size_t>(got));
        if (out.size() > fileBytesMax)
            return fail(ErrorKind::Limit, "read " + path + ": file too large (limit: " + std::to_string(fileBytesMax >> 20U) + " MiB)");
    }
}

bool FileDisk::exists(const std::string& path) const { return ::access(realPath(path).c_str(), F_OK) == 0; }

Status FileDisk::replace(const std::string& path, std::string_view bytes) { return apply({{{path, {bytes}}}}); }

Status FileDisk::apply(const FileChanges& changes)
{
    if (const auto error = applyFileChanges(changes, [this](const std::string& path) { return realPath(path); }))
        return std::unexpected(error->toError());
    for (const auto& [path, change] : changes.files)
        m_synced.erase(realPath(path));
    return {};
}

/// An open descriptor of a file that grows.
class OpenFile final : public AppendFile {
public:
    OpenFile(FileDisk& disk, std::string path, std::string real, Descriptor fd, std::uint64_t bytes)
        : m_disk(disk), m_path(std::move(path)), m_real(std::move(real)), m_fd(std::move(fd)), m_bytes(bytes)
    {
    }

    Status append(std::string_view bytes) override
    {
        m_disk.isLooseFrom(m_real, m_bytes);
        m_bytes += bytes.size(); // too many if it fails, which only matters to what is loose already
        if (!writeAll(m_fd.get(), bytes))
            return fileError("write", m_path, errno);
        return {};
    }

    Status sync() override
    {
        if (m_disk.m_root.empty() && ::fdatasync(m_fd.get()) != 0)
            return fileError("sync", m_path, errno);
        m_disk.m_synced.erase(m_real);
        return {};
    }

private:
    FileDisk& m_disk;
    std::string m_path, m_real;
    Descriptor m_fd;
    std::uint64_t m_bytes;
};

void FileDisk::isLooseFrom(const std::string& real, std::uint64_t bytes)
{
    if (!m_root.empty())
        m_synced.try_emplace(real, bytes);
}

Result<std::unique_ptr<AppendFile>> FileDisk::openAppend(const std::string& path)
{
    constexpr int flags = O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC;
    const auto real = realPath(path);
    Descriptor fd(::open(real.c_str(), flags, 0644));
    if (!fd && errno == ENOENT) {
        makeFolderOf(real);
        fd.reset(::open(real.c_str(), flags, 0644));
    }
    struct stat info{};
    if (!fd || ::fstat(fd.get(), &info) != 0)
        return fileError("open", path, errno);
    return std::make_unique<OpenFile>(*this, path, real, std::move(fd), static_cast<std::uint64_t>(info.st_size));
}

Status FileDisk::append(const std::string& path, std::string_view bytes)
{
    auto file = openAppend(path);
    return file ? (*file)->append(bytes) : std::unexpected(file.error());
}

Status FileDisk::sync(const std::string& path)
{
    if (!exists(path))
        return fileError("sync", path, ENOENT);
    auto file = openAppend(path);
    return file ? (*file)->sync() : std::unexpected(file.error());
}

Result<std::string> FileDisk::readRange(const std::string& path, std::uint64_t offset, std::size_t length) const
{
    const Descriptor fd(::open(realPath(path).c_str(), O_RDONLY | O_CLOEXEC));
    if (!fd)
        return fileError("open", path, errno);
    std::string out(length, '\0');
    std::size_t have = 0;
    while (have < length) {
        const auto got = ::pread(fd.get(), out.data() + have, length - have, static_cast<off_t>(offset + have));
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return fileError("read", path, errno);
        if (got == 0)
            break;
        have += static_cast<std::size_t>(got);
    }
    out.resize(have);
    return out;
}

Result<std::uint64_t> FileDisk::size(const std::string& path) const
{
    struct stat info{};
    if (::stat(realPath(path).c_str(), &info) != 0)
        return fileError("stat", path, errno);
    return static_cast<std::uint64_t>(info.st_size);
}

Result<RealFile> FileDisk::follow(const std::string& path) const
{
    std::error_code error;
    auto real = fs::canonical(realPath(path), error).string();
    struct stat info{};
    if (error || ::stat(real.c_str(), &info) != 0)
        return fileError("open", path, error ? error.value() : errno);
    if (!m_root.empty()) {
        const auto root = fs::canonical(m_root, error).string();
        if (error || !(real + "/").starts_with(root + "/"))
            return fileError("open", path, EACCES); // a link that leads off the host's disk
        real = real.size() > root.size() ? real.substr(root.size()) : "/";
    }
    return RealFile{.path = real,
        .isRegular = S_ISREG(info.st_mode),
        .bytes = static_cast<std::uint64_t>(info.st_size),
        .modifiedAt = Time{std::chrono::seconds{info.st_mtim.tv_sec} + std::chrono::nanoseconds{info.st_mtim.tv_nsec}}};
}

Status FileDisk::truncate(const std::string& path, std::uint64_t bytes)
{
    const auto real = realPath(path);
    if (::truncate(real.c_str(), static_cast<off_t>(bytes)) != 0)
        return fileError("truncate", path, errno);
    return sync(path);
}

Status FileDisk::rename(const std::string& from, const std::string& to)
{
    const auto realFrom = realPath(from);
    const auto realTo = realPath(to);
    if (::rename(realFrom.c_str(), realTo.c_str()) != 0)
        return fileError("rename", from, errno);
    forget(realTo);
    std::map<std::string, std::uint64_t> moved;
    for (const auto& [real, bytes] : m_synced)
        if (real == realFrom || real.starts_with(realFrom + "/"))
            moved[realTo + real.substr(realFrom.size())] = bytes;
    forget(realFrom);
    m_synced.merge(moved);
    if (m_root.empty())
        syncFolderOf(realTo);
    return {};
}

void FileDisk::forget(const std::string& real)
{
    std::erase_if(m_synced, [&](const auto& entry) {
        return entry.first == real || entry.first.starts_with(real + "/");
    });
}

Status FileDisk::remove(const std::string& path)
{
    const auto real = realPath(path);
    if (::unlink(real.c_str()) != 0)
        return fileError("remove", path, errno);
    m_synced.erase(real);
    return {};
}

Status FileDisk::removeAll(const std::string& folder)
{
    const auto real = realPath(folder);
    std::error_code error;
    fs::remove_all(real, error);
    if (error)
        return fileError("remove", folder, error.value());
    forget(real);
    return {};
}

namespace {

class HeldLock final : public FileLock {
public:
    explicit HeldLock(Descriptor fd) : m_fd(std::move(fd)) { }

private:
    Descriptor m_fd; ///< closing it unlocks
};

} // namespace

Result<std::unique_ptr<FileLock>> FileDisk::lock(const std::string& path)
{
    const auto real = realPath(path);
    makeFolderOf(real);
    Descriptor fd(::open(real.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
    if (!fd)
        return fileError("open", path, errno);
    if (::flock(fd.get(), LOCK_EX | LOCK_NB) != 0)
        return fail(ErrorKind::Io, errnoText(errno));
    return std::make_unique<HeldLock>(std::move(fd));
}

std::vector<std::string> FileDisk::list(const std::string& folder) const
{
    std::vector<std::string> names;
    std::error_code error;
    for (fs::directory_iterator it(realPath(folder), error), end; !error && it != end; it.increment(error)) {
        std::error_code ignored;
        names.push_back(it->path().filename().string() + (it->is_directory(ignored) ? "/" : ""));
    }
    std::sort(names.begin(), names.end());
    return names;
}

void FileDisk::loseUnsynced()
{
    for (const auto& [real, bytes] : std::exchange(m_synced, {})) {
        std::error_code ignored;
        fs::resize_file(real, bytes, ignored);
    }
}

void FileDisk::wipe()
{
    if (m_root.empty())
        return; // the machine's own files are nobody's to wipe
    m_synced.clear();
    std::error_code error;
    std::vector<fs::path> files;
    std::vector<fs::path> folders;
    for (fs::recursive_directory_iterator it(m_root, error), end; !error && it != end; it.increment(error)) {
        std::error_code ignored;
        (it->is_directory(ignored) && !it->is_symlink(ignored) ? folders : files).push_back(it->path());
    }
    for (const auto& file : files)
        if (!m_mounted.contains(file.string()))
            fs::remove(file, error);
    for (auto folder = folders.rbegin(); folder != folders.rend(); ++folder)
        fs::remove(*folder, error); // those of mounted files stay: they are not empty
}

} // namespace halab::loopback
