#pragma once

// What a lab may read of the disk that it lies on. Exercises are files that people pass on, and their nodes can send
// away what they read.

#include "host/disk.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class LabFiles {
public:
    /// `folder` holds lab.yaml. The lab reads what lies in it, and in the folder `conf` beside the folder `labs` that
    /// it lies in. Links are followed, and judged by where they lead.
    LabFiles(const Disk& disk, std::string folder);

    /// A text that is no lab's but ours: a plain file of a size that texts have.
    static Result<std::string> readPlain(const Disk& disk, const std::string& path);

    /// lab.yaml itself.
    Result<std::string> readExercise() const;
    /// A file as lab.yaml names it. The error is a sentence that goes on after the file's name.
    Result<std::string> read(const std::string& source);
    /// All that was read so, by its name.
    const std::map<std::string, std::string>& taken() const { return m_taken; }

private:
    static constexpr std::uint64_t fileBytesMax = 4ULL * 1024 * 1024;
    static constexpr std::uint64_t allBytesMax = 64ULL * 1024 * 1024; ///< of all that the nodes are given

    void allow(const std::string& folder);
    bool isInside(const std::string& path) const;
    static Status checkPlain(const RealFile& file);

    const Disk& m_disk;
    std::string m_folder;
    std::vector<std::string> m_allowed; ///< real folders
    std::uint64_t m_bytes = 0;
    std::map<std::string, std::string> m_taken;
};

} // namespace halab::lab
