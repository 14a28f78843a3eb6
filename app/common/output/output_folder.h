#pragma once

// Writes generated files into a folder whose files the user may edit afterwards, such as an export or a pack. The
// folder records a checksum of each generated file, so that the next version can tell who has changed what.

#include "base/result.h"
#include "host/disk.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::app {

inline constexpr std::string_view outputChecksumsName = ".halab-checksums", outputBackupName = ".halab-backup";

/// The user's edits that writeOutputFolder() has found. Paths are relative to the folder.
struct PreservedEdits {
    std::vector<std::string> kept; ///< Changed only by the user, apart from the name of a machine.
    std::vector<std::string> backedUp; ///< Replaced or removed. The previous versions are in `backupFolder`.
    std::string backupFolder;
    std::map<std::string, std::string> formerNames =
        {}; ///< Of the machines whose files have moved, by their new names.
};

/// Whether top-level folders and .env files are named after machines. See renamed_outputs.h.
enum class OutputLayout { Plain, ByMachine };

/// Applies all of `files` or none. Their paths are relative to `folder`. The checksums of files below `secretsFolder`,
/// which must end with a slash, are stored in that folder, because a checksum allows guessing a secret. Fails
/// rather than write through a symbolic link to a folder.
Result<PreservedEdits> writeOutputFolder(const std::string& folder, const FileChanges& files,
    std::string_view secretsFolder = {}, OutputLayout layout = OutputLayout::Plain);

/// Ends a write that a killed process has left in `folder`, and returns true if it was taken back. Call it before
/// reading a folder in order to write to it. Fails once if the user must compare a file that they have edited since.
Result<bool> recoverInterruptedWrite(const std::string& folder);

/// Writes `files` into a new backup below `folder`, and returns its path. All paths are relative to `folder`.
/// `newFiles` did not exist before the change, and are listed in a file beside the backup.
Result<std::string> writeBackup(const std::string& folder, const std::map<std::string, std::string>& files,
    const std::vector<std::string>& newFiles = {});

/// Returns true if `path`, relative to the folder, is a list of checksums or a part of a backup.
bool isOutputMetadata(std::string_view path);

/// Returns the lines that tell the user where their edits are. The list is empty if there were no edits.
std::vector<std::string> describePreservedEdits(const PreservedEdits& edits, const std::string& folder);

} // namespace halab::app
