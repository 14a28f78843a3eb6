#pragma once

// A lab as a self-contained set of files of limited size. It is used to send a lab to a class, to embed it in a packed
// web page, and to copy it into the user's lab folder.

#include "base/result.h"
#include "host/disk.h"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// A validated set of lab files. The lab loads with each of its timing presets, stays within the size and count limits,
/// and has no path outside its folder.
class LabBundle {
public:
    /// File contents by path relative to the lab folder, e.g. "lab.yaml" or "conf/course/rules.yml".
    using Files = std::map<std::string, std::string>;

    static constexpr std::size_t filesMax = 200, pathBytesMax = 200, timingsMax = 20;
    static constexpr std::size_t bytesMax = 4UL * 1024 * 1024; ///< Limit for the total size of the files.
    /// The maximum size of a serialized bundle (see toBytes()), in bytes.
    static constexpr std::size_t packedBytesMax = bytesMax + 128UL * 1024;

    /// Bundles lab.yaml, the files that it references, its translations and notes.md, and nothing else from `folder`.
    /// Files from "../../conf" move to "conf", and lab.yaml is rewritten to match. An error names the offending file.
    static Result<LabBundle> read(const Disk& disk, const std::string& folder);
    /// Validates untrusted files and bundles them.
    static Result<LabBundle> fromFiles(Files files);
    /// Parses and validates untrusted output of toBytes().
    static Result<LabBundle> fromBytes(std::string_view bytes);

    /// Serializes and compresses the bundle. The same files always produce the same bytes.
    std::string toBytes() const;
    /// Returns the SHA-256 of the files and their paths as 64 hexadecimal digits.
    std::string digest() const;
    const Files& files() const { return m_files; }
    const std::string& id() const { return m_id; } ///< The lab id from lab.yaml.
    /// Returns the copy for a pack or a class: without the teacher's notes.md, and with mocks for its secrets. The
    /// comment "# halab: allow secret" in lab.yaml declares that they are made up, so that they stay. `removals`
    /// receives the place of each removed secret.
    Result<LabBundle> forStudents(std::vector<std::string>* removals = nullptr) const;

    /// Writes the bundle's files into `folder`, with lab.yaml at the top level. Returns an error if the folder is not
    /// empty.
    Status extractTo(Disk& disk, const std::string& folder) const;
    /// Writes the files over an earlier version in `folder`. Other files there are retained. Only the owner can
    /// read a new file.
    Status extractOver(Disk& disk, const std::string& folder) const;

private:
    LabBundle() = default;
    std::string uncompressedBytes() const;

    Files m_files;
    std::string m_id;
};

} // namespace halab::lab
