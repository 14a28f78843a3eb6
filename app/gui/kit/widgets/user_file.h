#pragma once

#include "base/result.h"

#include <QString>

#include <cstdint>
#include <string>

namespace halab::app {

/// The text of a file that somebody chose or dropped; at most `bytesMax` of it are taken.
Result<std::string> readUserFile(const QString& path, std::uint64_t bytesMax);
/// The same for one that need not be a text.
Result<std::string> readUserBytes(const QString& path, std::uint64_t bytesMax);

} // namespace halab::app
