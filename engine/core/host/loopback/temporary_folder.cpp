#include "host/loopback/temporary_folder.h"

#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <string_view>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <vector>

namespace halab::loopback {

namespace {

/// Name prefix of the temporary folders. Unlocked folders with this prefix are removed as orphans. Older HA Lab
/// releases do not lock their folders, so this prefix must differ from theirs.
constexpr std::string_view labFolderPrefix = "halab-lab-";

/// Locks a folder without waiting, and returns the descriptor that holds the lock. Returns -1 if `path` is already
/// locked, is not a folder, or belongs to another user.
int tryLockFolder(const std::string& path)
{
    const int folder = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    struct stat status { };
    if (folder >= 0 && ::fstat(folder, &status) == 0 && status.st_uid == ::geteuid() &&
        ::flock(folder, LOCK_EX | LOCK_NB) == 0)
        return folder;
    if (folder >= 0)
        ::close(folder);
    return -1;
}

void removeLockedFolder(const std::string& path, int lockFd)
{
    std::error_code ignored;
    std::filesystem::remove_all(path, ignored);
    ::close(lockFd); // unlock last, so that no other process starts removing it too
}

void removeOrphans(const std::filesystem::path& parent)
{
    std::error_code error;
    std::vector<std::string> found;
    for (std::filesystem::directory_iterator entry(parent, error), end; !error && entry != end; entry.increment(error))
        if (entry->path().filename().string().starts_with(labFolderPrefix))
            found.push_back(entry->path().string());
    for (const auto& path : found)
        if (const int folder = tryLockFolder(path); folder >= 0)
            removeLockedFolder(path, folder);
}

} // namespace

TemporaryFolder::TemporaryFolder()
{
    std::error_code ignored;
    auto parent = std::filesystem::temp_directory_path(ignored);
    if (parent.empty())
        parent = "/tmp"; // TMPDIR is not a folder
    removeOrphans(parent);
    // Another process may remove the new folder as an orphan before it is locked. If so, retry.
    while (m_path.empty()) {
        auto pattern = (parent / (std::string(labFolderPrefix) + "XXXXXX")).string();
        if (::mkdtemp(pattern.data()) == nullptr)
            return;
        m_lockFd = ::open(pattern.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        (void)::flock(m_lockFd, LOCK_EX); // waits for a concurrent removal; not all file systems support locks
        if (std::filesystem::exists(pattern, ignored))
            m_path = pattern;
        else
            ::close(m_lockFd);
    }
}

TemporaryFolder::~TemporaryFolder()
{
    if (!m_path.empty())
        removeLockedFolder(m_path, m_lockFd);
}

} // namespace halab::loopback
