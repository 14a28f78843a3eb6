#pragma once

// Quotes words for the commands and scripts that HA Lab prints.

#include <string>
#include <string_view>

namespace halab {

/// Returns `text` for a POSIX shell, in single quotes if it has a special character. An empty text stays empty.
std::string quotedForShell(std::string_view text);

} // namespace halab
