#include "host/loopback/file_transaction.h"

#include "base/text.h"
#include "host/loopback/descriptor.h"

#include <atomic>
#include <cassert>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <deque>
#include <fcntl.h>
#include <mutex>
#include <set>
#include <sys/stat.h>
#include <tuple>
#include <unistd.h>
#include <vector>

namespace halab::loopback {

namespace {

std::atomic<int> delayedSignal = 0;

void delaySignal(int number) { delayedSignal = number; }

/// Delays SIGINT, SIGTERM and SIGHUP while any instance exists. Affects only signals that have the default action;
/// handlers that the program has installed are left in place.
class SignalDelay {
public:
    SignalDelay() { countInstances(+1); }
    ~SignalDelay() { countInstances(-1); }
    SignalDelay(const SignalDelay&) = delete;
    SignalDelay& operator=(const SignalDelay&) = delete;

private:
    static void countInstances(int change)
    {
        static std::mutex mutex;
        static int instances = 0;
        const std::lock_guard lock(mutex);
        instances += change;
        assert(instances >= 0);
        if (instances > 0)
            return replaceHandler(SIG_DFL, delaySignal);
        replaceHandler(delaySignal, SIG_DFL);
        if (const int number = delayedSignal.exchange(0); number != 0)
            std::raise(number);
    }

    static void replaceHandler(void (*from)(int), void (*to)(int))
    {
        for (const int number : {SIGINT, SIGTERM, SIGHUP})
            if (struct sigaction current{}; ::sigaction(number, nullptr, &current) == 0 && current.sa_handler == from)
                std::signal(number, to);
    }
};

/// Writes and removes several files as one transaction. The destructor undoes all changes unless commit() has
/// succeeded.
class FileTransaction {
public:
    explicit FileTransaction(bool syncs)
        : m_syncs(syncs)
    {
    }
    FileTransaction(const FileTransaction&) = delete;
    FileTransaction& operator=(const FileTransaction&) = delete;

    ~FileTransaction()
    {
        for (; !m_entries.empty(); m_entries.pop_back()) {
            const Entry& entry = m_entries.back();
            if (!entry.temporary.empty())
                ::unlink((entry.isApplied && entry.backup.empty() ? entry.target : entry.temporary).c_str());
            // Renaming does nothing if the backup is still a hard link to the target.
            if (!entry.backup.empty() && std::rename(entry.backup.c_str(), entry.target.c_str()) == 0)
                ::unlink(entry.backup.c_str());
        }
        for (; !m_newFolders.empty(); m_newFolders.pop_back())
            ::rmdir(m_newFolders.back().c_str());
    }

    /// Writes the new content to a temporary file, or records a removal. `target` is `path` on the real file system.
    std::optional<FileError> stage(const std::string& path, const std::string& target, const FileChange& change)
    {
        assert(!m_isCommitting);
        Entry& entry = m_entries.emplace_back(Entry{.path = path, .target = target});
        struct stat previous { };
        entry.exists = ::lstat(entry.target.c_str(), &previous) == 0;
        if (entry.exists && S_ISDIR(previous.st_mode))
            return FileError{"open", path, EISDIR};
        if (!change.content)
            return std::nullopt;
        if (!createFolder(folderOf(entry.target)))
            return FileError{"open", path, errno};
        auto permissions = change.permissions;
        if (!permissions && entry.exists && S_ISREG(previous.st_mode))
            permissions = previous.st_mode & 0777U;
        entry.temporary = unusedName(entry.target + ".tmp.");
        Descriptor file(
            ::open(entry.temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, permissions.value_or(0666)));
        if (!file)
            return FileError{"open", path, errno};
        if (entry.exists) // only root may give a file away
            std::ignore = ::fchown(file.get(), previous.st_uid, previous.st_gid);
        if (permissions) // overrides the umask; fails on file systems without permissions, such as FAT
            ::fchmod(file.get(), *permissions);
        // A network file system may report a full disk only when the file is closed.
        if (!writeAll(file.get(), *change.content) || (m_syncs && ::fsync(file.get()) != 0) ||
            ::close(file.release()) != 0)
            return FileError{"write", path, errno};
        return delayedSignal == 0 ? std::nullopt : std::optional(FileError{"write", path, EINTR});
    }

    /// Must be called at most once, and only if every stage() has succeeded.
    std::optional<FileError> commit()
    {
        assert(!m_isCommitting);
        m_isCommitting = true;
        for (Entry& entry : m_entries) {
            const bool isRemoval = entry.temporary.empty();
            const bool needsBackup = entry.exists && &entry != &m_entries.back(); // nothing can fail after the last one
            entry.isApplied = (!needsBackup || backUp(entry)) &&
                (isRemoval ? ::unlink(entry.target.c_str()) == 0 || errno == ENOENT
                           : std::rename(entry.temporary.c_str(), entry.target.c_str()) == 0);
            if (!entry.isApplied)
                return FileError{isRemoval ? "remove" : "rename", entry.path, errno};
        }
        std::set<std::string> folders;
        for (const Entry& entry : m_entries) {
            if (!entry.backup.empty())
                ::unlink(entry.backup.c_str());
            if (m_syncs && folders.insert(folderOf(entry.target)).second)
                syncFolderOf(entry.target);
        }
        m_entries.clear();
        m_newFolders.clear();
        return std::nullopt;
    }

private:
    /// One staged change.
    struct Entry {
        std::string path, target;
        /// Path of the temporary file that holds the new content. Empty if the change removes the file.
        std::string temporary = {};
        std::string backup = {};
        bool exists = false, isApplied = false;
    };

    /// Returns `stem` followed by the process ID. Deletes any existing file with that name, because a killed process
    /// with the same ID may have left it behind.
    static std::string unusedName(const std::string& stem)
    {
        auto name = stem + std::to_string(::getpid());
        ::unlink(name.c_str());
        return name;
    }

    /// Backs up the entry's target. Prefers a hard link, so that the target never disappears.
    static bool backUp(Entry& entry)
    {
        assert(entry.exists && !entry.isApplied && entry.backup.empty());
        const auto backup = unusedName(entry.target + ".old.");
        if (::link(entry.target.c_str(), backup.c_str()) != 0 && std::rename(entry.target.c_str(), backup.c_str()) != 0)
            return false;
        entry.backup = backup;
        return true;
    }

    bool createFolder(const std::string& folder)
    {
        if (folder.empty() || folder == "/" || ::access(folder.c_str(), F_OK) == 0)
            return true;
        if (!createFolder(folderOf(folder)) || ::mkdir(folder.c_str(), 0777) != 0)
            return errno == EEXIST;
        m_newFolders.push_back(folder);
        return true;
    }

    /// Whether to fsync() the files and their folders.
    bool m_syncs;
    bool m_isCommitting = false;
    std::vector<Entry> m_entries;
    std::vector<std::string> m_newFolders;
};

/// An existing file that is open for overwriting.
struct OverwrittenFile {
    std::string path;
    Descriptor descriptor;
    std::string previous = {};

    bool readPrevious()
    {
        struct stat status { };
        if (!descriptor || ::fstat(descriptor.get(), &status) != 0)
            return false;
        previous.resize(std::size_t(status.st_size));
        return ::read(descriptor.get(), previous.data(), previous.size()) == std::ssize(previous);
    }

    bool overwrite(std::string_view content) const
    {
        const int file = descriptor.get();
        return ::lseek(file, 0, SEEK_SET) == 0 && writeAll(file, content) &&
            ::ftruncate(file, std::ssize(content)) == 0 && ::fsync(file) == 0;
    }
};

} // namespace

std::optional<FileError> applyFileChangesInPlace(const FileChanges& changes)
{
    const SignalDelay delay;
    FileTransaction others(changes.syncs);
    std::deque<OverwrittenFile> files;
    for (const auto& [path, change] : changes.files) {
        if (change.content && ::access(path.c_str(), F_OK) == 0) {
            files.push_back({path, Descriptor(::open(path.c_str(), O_RDWR | O_CLOEXEC))});
            if (!files.back().readPrevious())
                return FileError{"open", path, errno};
        } else if (auto error = others.stage(path, path, change)) {
            return error;
        }
    }
    std::optional<FileError> error;
    for (const OverwrittenFile& file : files)
        if (!error && !file.overwrite(changes.files.at(file.path).content.value_or("")))
            error = FileError{"write", file.path, errno};
    if (!error)
        error = others.commit();
    if (error)
        for (const OverwrittenFile& file : files)
            file.overwrite(file.previous);
    return error;
}

std::optional<FileError> applyFileChanges(
    const FileChanges& changes, const std::function<std::string(const std::string&)>& resolve)
{
    assert(resolve);
    const SignalDelay delay;
    FileTransaction transaction(changes.syncs);
    for (const auto& [path, change] : changes.files)
        if (auto error = transaction.stage(path, resolve(path), change))
            return error;
    return transaction.commit();
}

} // namespace halab::loopback
