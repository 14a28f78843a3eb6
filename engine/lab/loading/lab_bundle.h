#pragma once

// A lab as a bounded set of files that needs nothing beside them: what a class sends, a packed page holds, and a folder
// of one's own labs is given.

#include "base/result.h"
#include "host/disk.h"

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

namespace halab::lab {

/// Always one that can be read in each of its timings, within the bounds, and with paths that stay in its folder.
class LabBundle {
public:
    /// By their paths from the lab's folder: "lab.yaml", "conf/course/rules.yml".
    using Files = std::map<std::string, std::string>;

    static constexpr std::size_t filesMax = 200, pathBytesMax = 200, timingsMax = 20;
    static constexpr std::size_t bytesMax = 4UL * 1024 * 1024; ///< of all files together
    static constexpr std::size_t packedBytesMax = bytesMax + 128UL * 1024; ///< of bytes()

    /// lab.yaml, the files that it names, its translations and notes.md, and nothing else of the folder. A file from
    /// "../../conf" becomes one in "conf", and lab.yaml names it so. The error says which file is in the way.
    static Result<LabBundle> read(const Disk& disk, const std::string& folder);
    /// Of files or bytes that come from outside.
    static Result<LabBundle> of(Files files);
    static Result<LabBundle> fromBytes(std::string_view bytes);

    /// Compressed. The same files give the same bytes.
    std::string bytes() const;
    /// SHA-256 of its files and their paths, in 64 hexadecimal digits.
    std::string digest() const;
    const Files& files() const { return m_files; }
    const std::string& id() const { return m_id; } ///< as lab.yaml says
    /// For students: notes.md is the teacher's.
    LabBundle withoutNotes() const;

    /// Writes its files, so that `folder` holds lab.yaml. Refuses a folder that is not empty.
    Status layOut(Disk& disk, const std::string& folder) const;
    /// The same over an earlier version. Other files in the folder stay.
    Status writeOver(Disk& disk, const std::string& folder) const;

private:
    LabBundle() = default;
    std::string plainBytes() const;

    Files m_files;
    std::string m_id;
};

} // namespace halab::lab
