#pragma once

// Restricts which files a lab can read. Exercises are shared between people, and their nodes could leak whatever they
// read.

#include "host/disk.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

/// Reads a lab's files, enforcing the allowed folders and size limits.
class LabFiles {
public:
    static constexpr std::uint64_t fileBytesMax = 4ULL * 1024 * 1024;

    /// Creates a reader for the lab whose lab.yaml is in `folder`. The lab may read the files under `folder`. A lab in
    /// "course/labs/NAME" may also read "course/conf". Symlinks are resolved before a path is checked.
    LabFiles(const Disk& disk, std::string folder);

    /// Reads the file at `path` after checking its type and size. The file may be in any folder, so use this only for
    /// paths that HA Lab itself chooses, never for paths from a lab.
    static Result<std::string> readRegularFile(const Disk& disk, const std::string& path);

    /// Reads lab.yaml.
    Result<std::string> readExercise() const;
    /// Reads a file that lab.yaml refers to. An error message has no subject ("cannot be read: …"), so the caller must
    /// prepend the file name.
    Result<std::string> read(const std::string& source);
    /// Returns the contents of all files loaded by read(), keyed by `source`.
    const std::map<std::string, std::string>& filesRead() const { return m_filesRead; }

private:
    static constexpr std::uint64_t totalBytesMax = 64ULL * 1024 * 1024; ///< Limit for the files of all nodes together.

    void allowFolder(const std::string& folder);
    bool isInAllowedFolder(const std::string& path) const;
    static Status checkTypeAndSize(const RealFile& file);

    const Disk& m_disk;
    std::string m_folder;
    /// The folders from which the lab may read files, with symlinks resolved.
    std::vector<std::string> m_allowedFolders;
    std::uint64_t m_bytesRead = 0;
    std::map<std::string, std::string> m_filesRead;
};

} // namespace halab::lab
