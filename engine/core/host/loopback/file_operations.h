#pragma once

// The single steps from which file_transaction.h and file_journal.h build their writes. A function that returns false
// has set errno.

#include "host/loopback/file_transaction.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::loopback {

/// Returns the rest of the content of `descriptor`, or std::nullopt if it is no regular file or cannot be read.
std::optional<std::string> readRegularFile(int descriptor);
/// Returns the content of `path`, or std::nullopt if it is no regular file or cannot be read. Follows no symbolic link.
std::optional<std::string> readRegularFile(const std::string& path);

/// Returns true if `path` exists, even as a broken symbolic link.
bool hasDirectoryEntry(const std::string& path);

/// Returns `folder` and those of its parents that do not exist, the outermost first.
std::vector<std::string> findMissingFolders(const std::string& folder);

/// Creates `temporary` with the content of `change`, and with the owner and the mode that `target` is to have.
std::optional<FileError> stageFile(
    const std::string& target, const std::string& temporary, const FileChange& change, bool syncs);

/// Replaces `target` by renaming a temporary file, so that it is either old or new at every moment.
std::optional<FileError> replaceByRename(const std::string& target, const FileChange& change, bool syncs);

/// Writes `content` into the existing file `path`, and syncs it.
bool overwriteInPlace(const std::string& path, std::string_view content);
/// Returns true if interrupted calls of overwriteInPlace() between `before` and `after` can leave `content`.
bool isPartialOverwrite(std::string_view content, std::string_view before, std::string_view after);

} // namespace halab::loopback
