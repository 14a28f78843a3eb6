#pragma once

// Removes ANSI colour sequences from log lines.

#include <string>
#include <string_view>

namespace halab::explain {

/// Returns `line` without the escape sequences written by tools such as stern, kubetail and `grep --color`. The result
/// points into `buffer` if anything was removed.
std::string_view withoutColours(std::string_view line, std::string& buffer);

} // namespace halab::explain
