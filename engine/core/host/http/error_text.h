#pragma once

// Formats request errors as Go's net/http client does.

#include "base/url.h"

#include <string>

namespace halab::http {

/// Returns the URL with its password replaced by "***" (compare net/url's Redacted).
std::string urlWithoutPassword(Url url);

/// Prefixes `text` with the method and URL: `Post "URL": …`.
std::string requestErrorText(const std::string& method, const std::string& url, const std::string& text);

} // namespace halab::http
