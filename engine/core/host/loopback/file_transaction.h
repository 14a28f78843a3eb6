#pragma once

// Writes and removes files atomically on a real file system. This is the only implementation; most callers use it
// through Disk::apply(). A fatal SIGINT, SIGTERM or SIGHUP is delayed until the write is complete or taken back.

#include "base/result.h"
#include "host/disk.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace halab::loopback {

/// Exists in a folder while several of its files are being written, and after the writer has been killed.
inline constexpr std::string_view journalFileName = ".halab-journal";

struct FileError {
    std::string_view operation; ///< The operation that failed: "open", "write", "rename", "remove" or "restore".
    std::string path;
    int errorNumber = 0; ///< The errno.

    /// Returns the error in Go's words: "open PATH: permission denied".
    Error toError() const;
};

struct FolderWriteOptions {
    /// If true, existing files keep their owner, their hard links and their place in a container that mounts them
    /// alone.
    bool overwritesInPlace = false;
    /// Subfolders whose remaining files move after the changes, by the subfolder that receives them.
    std::map<std::string, std::string> mergedFolders = {};
};

/// Applies all changes or none, and removes the subfolders that become empty. Each path must start with `folder` and a
/// slash, unless `folder` is empty. After SIGKILL or a power failure, recoverFolder() or the next write ends the job.
std::optional<FileError> applyFolderChanges(
    const std::string& folder, const FileChanges& changes, const FolderWriteOptions& options = {});

/// Like applyFolderChanges(), in the deepest folder that holds all files. A single file needs no journal. `resolve`
/// maps each path to a path on the real file system. An error names a file by its path in `changes`.
std::optional<FileError> applyFileChanges(
    const FileChanges& changes, const std::function<std::string(const std::string&)>& resolve);

struct FolderRecovery {
    bool isRolledBack = false; ///< False if no write was interrupted, or if it had changed all of its files.
    /// The files that were left alone, because they had been edited since. Each maps to a copy from before the write.
    std::map<std::string, std::string> editedFiles;
};

/// Completes the write that a killed process has left in `folder` if all files are changed, and otherwise takes it
/// back.
Result<FolderRecovery> recoverFolder(const std::string& folder);

} // namespace halab::loopback
