#include "host/loopback/file_transaction.h"

#include "base/hash.h"
#include "base/text.h"
#include "host/loopback/descriptor.h"
#include "host/loopback/file_journal.h"
#include "host/loopback/file_operations.h"

#include <algorithm>
#include <atomic>
#include <cassert>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <mutex>
#include <set>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>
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
        const std::scoped_lock lock(mutex);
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

/// Creates `folder` and its parents, and calls `write`. Removes the new folders again if that fails.
std::optional<FileError> writeInFolder(
    const std::string& folder, const std::function<std::optional<FileError>()>& write)
{
    const SignalDelay delay;
    auto newFolders = findMissingFolders(folder);
    std::optional<FileError> error;
    for (const std::string& path : newFolders)
        if (!error && ::mkdir(path.c_str(), 0777) != 0 && errno != EEXIST)
            error = FileError{"open", path, errno};
    if (!error)
        error = write();
    for (; error && !newFolders.empty(); newFolders.pop_back())
        ::rmdir(newFolders.back().c_str());
    return error;
}

std::string toPathPrefix(const std::string& folder) { return folder.empty() || folder == "/" ? folder : folder + '/'; }

bool isFolderEntry(const std::string& path)
{
    struct stat status { };
    return ::lstat(path.c_str(), &status) == 0 && S_ISDIR(status.st_mode);
}

std::optional<FileError> applySingleChange(const std::string& path, const FileChange& change, bool syncs)
{
    if (isFolderEntry(path))
        return FileError{"open", path, EISDIR};
    if (change.content)
        return writeInFolder(folderOf(path), [&] { return replaceByRename(path, change, syncs); });
    if (::unlink(path.c_str()) != 0 && errno != ENOENT)
        return FileError{"remove", path, errno};
    if (syncs)
        syncFolderOf(path);
    return std::nullopt;
}

/// Lists the steps that `changes` need in `entries`. `prefix` starts each path.
std::optional<FileError> planJournalEntries(const std::string& prefix, const FileChanges& changes,
    const FolderWriteOptions& options, std::vector<JournalEntry>& entries)
{
    using enum JournalEntry::Action;
    std::set<std::string> newFolders;
    for (const auto& [path, change] : changes.files) {
        assert(path.starts_with(prefix));
        const std::string name = path.substr(prefix.size());
        const bool exists = hasDirectoryEntry(path);
        if (isFolderEntry(path))
            return FileError{"open", path, EISDIR};
        if (!change.content) {
            if (exists)
                entries.push_back({.action = Remove, .path = name});
        } else if (exists && options.overwritesInPlace) {
            auto before = readRegularFile(path);
            if (!before)
                return FileError{"open", path, errno};
            entries.push_back({.action = Overwrite,
                .path = name,
                .before = std::move(*before),
                .after = std::string(*change.content)});
        } else {
            for (const std::string& folder : findMissingFolders(folderOf(path)))
                if (newFolders.insert(folder).second)
                    entries.push_back({.action = CreateFolder, .path = folder.substr(prefix.size())});
            entries.push_back({.action = exists ? Replace : Add, .path = name, .checksum = sha256Hex(*change.content)});
        }
    }
    for (const auto& [destination, source] : options.mergedFolders)
        entries.push_back({.action = MoveFolder, .path = source, .destination = destination});
    std::ranges::stable_sort(entries, {}, &JournalEntry::action);
    return std::nullopt;
}

/// Creates the folders and the temporary files. Changes no file of the user's.
std::optional<FileError> stageJournalEntries(const FileJournal& journal, const FileChanges& changes)
{
    using enum JournalEntry::Action;
    for (const JournalEntry& entry : journal.entries()) {
        const std::string target = journal.targetOf(entry);
        if (entry.action == CreateFolder && ::mkdir(target.c_str(), 0777) != 0 && errno != EEXIST)
            return FileError{"open", target, errno};
        if (entry.action == Add || entry.action == Replace)
            if (auto error = stageFile(target, journal.temporaryOf(entry), changes.files.at(target), changes.syncs))
                return error;
        if (delayedSignal != 0)
            return FileError{"write", target, EINTR};
    }
    return std::nullopt;
}

std::optional<FileError> performJournalEntries(const FileJournal& journal)
{
    using enum JournalEntry::Action;
    for (const JournalEntry& entry : journal.entries()) {
        const std::string target = journal.targetOf(entry), backup = journal.backupOf(entry);
        if (entry.action == Overwrite && !overwriteInPlace(target, entry.after))
            return FileError{"write", target, errno};
        if (entry.action == Remove && std::rename(target.c_str(), backup.c_str()) != 0)
            return FileError{"remove", target, errno};
        // Prefer a hard link as the backup, so that the target never disappears.
        if (entry.action == Replace && ::link(target.c_str(), backup.c_str()) != 0 &&
            std::rename(target.c_str(), backup.c_str()) != 0)
            return FileError{"rename", target, errno};
        if ((entry.action == Add || entry.action == Replace) &&
            std::rename(journal.temporaryOf(entry).c_str(), target.c_str()) != 0)
            return FileError{"rename", target, errno};
    }
    return std::nullopt;
}

/// Returns the deepest folder that holds all files, of which there must be at least one.
std::string findCommonFolder(const FileChanges& changes)
{
    const std::string &first = changes.files.begin()->first, &last = changes.files.rbegin()->first;
    return folderOf(std::string(first.begin(), std::ranges::mismatch(first, last).in1));
}

} // namespace

Error FileError::toError() const
{
    return fail(errorNumber == ENOENT ? ErrorKind::NotFound : ErrorKind::Io,
        std::string(operation) + " " + path + ": " + errnoText(errorNumber))
        .error();
}

std::optional<FileError> applyFolderChanges(
    const std::string& folder, const FileChanges& changes, const FolderWriteOptions& options)
{
    return writeInFolder(folder, [&] {
        const std::string prefix = toPathPrefix(folder);
        FileJournal journal(prefix);
        auto error = journal.open(true);
        if (error)
            return error;
        std::vector<JournalEntry> entries;
        error = planJournalEntries(prefix, changes, options, entries);
        if (!error)
            error = journal.begin(std::move(entries), changes.syncs);
        if (!error)
            error = stageJournalEntries(journal, changes);
        if (!error)
            error = performJournalEntries(journal);
        if (!error)
            error = journal.commit();
        if (auto remaining = error ? journal.rollBack() : std::nullopt)
            return remaining;
        return error;
    });
}

std::optional<FileError> applyFileChanges(
    const FileChanges& changes, const std::function<std::string(const std::string&)>& resolve)
{
    FileChanges real{.files = {}, .syncs = changes.syncs};
    for (const auto& [path, change] : changes.files)
        real.files[resolve(path)] = change;
    if (real.files.empty())
        return std::nullopt;
    auto error = real.files.size() == 1
        ? applySingleChange(real.files.begin()->first, real.files.begin()->second, real.syncs)
        : applyFolderChanges(findCommonFolder(real), real);
    if (error)
        for (const auto& file : changes.files) // A folder that cannot be made is reported as its first file.
            if ((resolve(file.first) + '/').starts_with(error->path + '/'))
                return FileError{error->operation, file.first, error->errorNumber};
    return error;
}

Result<FolderRecovery> recoverFolder(const std::string& folder)
{
    const SignalDelay delay;
    FileJournal journal(toPathPrefix(folder));
    if (const auto error = journal.open(false))
        return std::unexpected(error->toError());
    return journal.recovery();
}

} // namespace halab::loopback
