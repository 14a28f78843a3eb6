#pragma once

// Resolves URI references, such as the Location header of a redirect.

#include "base/result.h"
#include "base/url.h"

#include <string>
#include <string_view>

namespace halab::http {

/// Resolves an absolute or relative `reference` against `base`, like Go's URL.ResolveReference (RFC 3986, 5.2). Returns
/// an error if it is not a valid URI reference.
Result<Url> resolveReference(const Url& base, std::string_view reference);

/// Returns `path` as Go's client sends it: unchanged, or re-escaped if it contains invalid characters.
std::string wirePath(const std::string& path);

} // namespace halab::http
