#pragma once

// Writes and removes files atomically on a real file system. This is the only implementation; most callers use it
// through Disk::apply().

#include "host/disk.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace halab::loopback {

struct FileError {
    std::string_view operation; ///< The operation that failed: "open", "write", "rename" or "remove".
    std::string path; ///< The path as given in FileChanges, before it is mapped to the real file system.
    int errorNumber = 0; ///< The errno.
};

/// Applies all changes or none. `resolve` maps each path to a path on the real file system. New content is first
/// written to temporary files next to the targets. The temporary files are then renamed. After an error, the previous
/// files are restored, and temporary files and new folders are removed. A fatal SIGINT, SIGTERM or SIGHUP is delayed
/// until the commit or rollback is done. After SIGKILL or a power failure, each single file is either old or new.
std::optional<FileError> applyFileChanges(
    const FileChanges& changes, const std::function<std::string(const std::string&)>& resolve);

/// Like applyFileChanges(), but overwrites existing files. They keep their owner, their hard links and their place in a
/// container that mounts them alone. A power failure can leave one half written, so the caller needs a backup.
std::optional<FileError> applyFileChangesInPlace(const FileChanges& changes);

} // namespace halab::loopback
