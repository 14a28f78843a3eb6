#pragma once

// Decodes text files as editors on any system save them. Used for deployments, scripts, links and progress files.

#include <string>
#include <string_view>

namespace halab {

/// Returns `bytes` as UTF-8 with LF line endings. Accepts a byte order mark, UTF-16 with such a mark, CRLF and CR.
std::string decodeTextFile(std::string_view bytes);

/// Returns true if `bytes` begin with the byte order mark of a Unicode encoding.
bool hasByteOrderMark(std::string_view bytes);

} // namespace halab
