#pragma once

// Formats URLs the way Go's net/url does.

#include <string>
#include <string_view>

namespace halab {

/// Percent-encodes all bytes except ASCII letters, digits, "-_.~" and the characters of `unescaped`.
std::string percentEncodeExcept(std::string_view text, const char* unescaped);

/// Returns `text` as Go prints it after parsing, for example with a lower-case scheme and escaped spaces in the path.
/// An invalid URL is returned unchanged.
std::string canonicalUrl(std::string_view text);

/// Escapes an unvalidated host and port like Go's URL.String: "${HOST}:80" → "$%7BHOST%7D:80".
std::string escapeHost(std::string_view hostAndPort);

/// Converts a host name to the ASCII form used in DNS: "m%C3%BCnchen" and "münchen" → "xn--mnchen-3ya".
std::string asciiHost(const std::string& host);

/// Replaces the password in `url` with xxxxx, like Go's URL.Redacted.
std::string withoutPassword(const std::string& url);

} // namespace halab
