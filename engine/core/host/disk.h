#pragma once

// Files as a node sees them. Paths are the ones that flags and configurations name; a lab's
// host keeps them in a folder (or a map) of its own.

#include "base/result.h"
#include "base/time.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab {

/// A file kept open for appending. Must not outlive its disk, nor be used after its file was renamed or removed.
class AppendFile {
public:
    virtual ~AppendFile() = default; ///< closes without syncing

    /// As Disk::append: a kill may lose it from any byte on, until sync().
    virtual Status append(std::string_view bytes) = 0;
    virtual Status sync() = 0;
};

/// Held until destroyed.
class FileLock {
public:
    virtual ~FileLock() = default;
};

/// Where a path really leads.
struct RealFile {
    std::string path;       ///< absolute, without symbolic links
    bool isRegular = false; ///< no folder, device or pipe
    std::uint64_t bytes = 0;
    Time modifiedAt = zeroTime; ///< zero where the disk does not know
};

struct FileChange {
    std::optional<std::string_view> content; ///< std::nullopt removes the file.
    std::optional<unsigned> permissions = {}; ///< By default those of the old file, or what the umask allows.
};

/// The input of Disk::apply(). It does not own the contents.
struct FileChanges {
    std::map<std::string, FileChange> files = {}; ///< By path.
    bool syncs = true; ///< If false, the files survive the end of the process, but maybe not a power failure.

    /// Returns changes that write `contents`, whose paths are relative to `folder`.
    static FileChanges inFolder(const std::string& folder, const std::map<std::string, std::string>& contents);
};

class Disk {
public:
    virtual ~Disk() = default;

    /// The whole file, at most 64 MiB. Error: Go's `open PATH: no such file or directory`.
    virtual Result<std::string> read(const std::string& path) const = 0;
    virtual bool exists(const std::string& path) const = 0;

    /// Replaces the file: temporary file beside it, fsync, rename. After it returns a kill loses nothing.
    /// Makes missing folders.
    virtual Status replace(const std::string& path, std::string_view bytes) = 0;
    /// Writes and removes several files. On a real file system, an error leaves all of them as they were.
    /// The default implementation, for disks in memory, applies the changes one by one.
    virtual Status apply(const FileChanges& changes);

    /// Appends without syncing: a kill may lose it from any byte on, until sync().
    virtual Status append(const std::string& path, std::string_view bytes) = 0;
    virtual Status sync(const std::string& path) = 0;

    /// Opens a file to append to, made if missing (its folders too).
    virtual Result<std::unique_ptr<AppendFile>> openAppend(const std::string& path) = 0;

    /// At most `length` bytes from `offset` on; fewer at the end of the file.
    virtual Result<std::string> readRange(const std::string& path, std::uint64_t offset, std::size_t length) const = 0;
    virtual Result<std::uint64_t> size(const std::string& path) const = 0;
    /// Follows symbolic links, and opens nothing. A disk without links has each file where its path says.
    virtual Result<RealFile> follow(const std::string& path) const;
    /// Cuts a file; what is left of it is synced.
    virtual Status truncate(const std::string& path, std::uint64_t bytes) = 0;

    /// A file or a whole folder; a file of the new name is replaced. After it returns a kill does not undo it.
    virtual Status rename(const std::string& from, const std::string& to) = 0;
    virtual Status remove(const std::string& path) = 0;
    /// A folder with all that is in it; one that is missing is no error.
    virtual Status removeAll(const std::string& folder) = 0;

    /// Makes the file if need be and locks it against other processes. Error: `resource temporarily unavailable`.
    virtual Result<std::unique_ptr<FileLock>> lock(const std::string& path) = 0;
    /// Names in a folder, sorted; empty for a missing one. With a trailing '/' for folders.
    virtual std::vector<std::string> list(const std::string& folder) const = 0;
};

/// Files that match a glob with `*`, `?` and `[]`, in folders' names too; sorted.
std::vector<std::string> glob(const Disk& disk, const std::string& pattern);

/// `path` as seen from the folder of `file`, unless absolute.
std::string relativeTo(const std::string& file, const std::string& path);

} // namespace halab
