#pragma once

// Files as people keep them: compressed, or in the encoding of another system.

#include "base/result.h"

#include <cstddef>
#include <string>

namespace halab::explain {

struct Unpacked {
    std::string bytes;
    bool isAsSaved = true; ///< the file has the same bytes
};

/// What a file holds, of gzip and Zstandard, and text in UTF-8. Errors: Limit for more than `bytesMax`, in the words
/// of `tooMuch`, or for far more than a log of its size holds; InvalidInput for what is damaged or packed in another
/// way.
Result<Unpacked> unpacked(std::string file, std::size_t bytesMax, const std::string& tooMuch);

} // namespace halab::explain
