#pragma once

// Decompresses input files and converts text with a byte order mark to UTF-8.

#include "base/result.h"

#include <cstddef>
#include <string>

namespace halab::explain {

struct DecodedFile {
    std::string bytes;
    bool isUnchanged = true; ///< No decoding was needed, so `bytes` equals the file on disk.
};

/// Decompresses gzip and Zstandard, and decodes text that has a byte order mark. Returns a Limit error with
/// `tooLargeMessage` if the decompressed data exceeds `bytesMax`. An implausible compression ratio is also a Limit
/// error. Returns InvalidInput for a corrupt file or an unsupported format.
Result<DecodedFile> decodeFile(std::string file, std::size_t bytesMax, const std::string& tooLargeMessage);

} // namespace halab::explain
