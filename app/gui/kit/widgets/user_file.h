#pragma once

// Reads files that the user has chosen or dropped, with a size limit.

#include "base/result.h"

#include <QString>

#include <cstdint>
#include <string>

namespace halab::app {

/// Reads and decodes a text file. Returns an error if it is not a regular file, is larger than `bytesMax`, or is
/// binary.
Result<std::string> readUserFile(const QString& path, std::uint64_t bytesMax);
/// Reads a text or binary file. Returns an error if it is not a regular file or is larger than `bytesMax`.
Result<std::string> readUserBytes(const QString& path, std::uint64_t bytesMax);

} // namespace halab::app
