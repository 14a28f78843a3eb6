#pragma once

// A growing sequence of bytes that takes a constant amount of memory. The recording of a run is kept in one.

#include "base/result.h"

#include <cstddef>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>

namespace halab {

/// Moves its bytes to a temporary file that has no name, so that no other user can read it and no crash leaves it
/// behind. While that file cannot be written, the bytes stay in memory.
class SpillBuffer {
public:
    static constexpr std::size_t memoryBytes = 1024UL * 1024; ///< The bytes are moved in portions of this size.

    void append(std::string_view bytes);
    /// Returns all bytes, or an error if the temporary file cannot be read.
    Result<std::string> contents() const;

private:
    struct FileCloser {
        void operator()(std::FILE* file) const { (void)std::fclose(file); }
    };

    void spill();

    std::unique_ptr<std::FILE, FileCloser> m_file;
    std::size_t m_fileBytes = 0; ///< The number of valid bytes in the file. A failed write can leave more.
    std::string m_newest; ///< The bytes that follow those in the file.
};

} // namespace halab
