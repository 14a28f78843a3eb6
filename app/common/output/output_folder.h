#pragma once

// Writes generated files into a folder whose files the user may edit afterwards, such as an export or a pack.

#include "base/result.h"
#include "common/output/output_merge.h"
#include "host/disk.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::app {

inline constexpr std::string_view outputBackupName = ".halab-backup";

/// What has become of the user's edits. Paths are relative to the folder.
struct PreservedEdits {
    std::vector<std::string> kept; ///< The files in which edits have survived.
    std::vector<std::string> overruled; ///< Those that have lost edits in a conflict.
    std::string backupFolder; ///< Has the previous version of each changed file that had edits. Empty if none had.
    std::map<std::string, std::string> formerNames; ///< Of the machines whose files have moved, by their new names.
};

/// Returns the files of which writeMergedFolder() keeps a backup: all that it changes and that have the user's work.
std::vector<std::string> listBackedUpFiles(const MergedFolder& folder);
/// Makes all pending changes or none. Fails if one of these files has changed meanwhile, and rather than write through
/// a symbolic link to a folder.
Result<PreservedEdits> writeMergedFolder(const MergedFolder& folder);

/// Writes `files`, whose paths are relative to `folder`. A file that only the user has changed stays as it is.
Result<PreservedEdits> writeOutputFolder(const std::string& folder, const FileChanges& files);

/// Ends a write that a killed process has left in `folder`, and returns true if it was taken back. Call it before
/// reading a folder in order to write to it. Fails once if the user must compare a file that they have edited since.
Result<bool> recoverInterruptedWrite(const std::string& folder);

/// Writes `files` into a new backup below `folder`, and returns its path. All paths are relative to `folder`.
/// `newFiles` did not exist before the change, and are listed in a file beside the backup.
Result<std::string> writeBackup(const std::string& folder, const std::map<std::string, std::string>& files,
    const std::vector<std::string>& newFiles = {});

/// Returns true if `path`, relative to the folder, is one of our records or a part of a backup.
bool isOutputMetadata(std::string_view path);

/// Returns the lines that tell the user where their edits are. The list is empty if there were no edits.
std::vector<std::string> describePreservedEdits(const PreservedEdits& edits, const std::string& folder);

} // namespace halab::app
