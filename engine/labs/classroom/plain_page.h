#pragma once

// Builds the simple HTML page that the reachability test shows to browsers.

#include "host/http/message.h"

#include <string>
#include <string_view>

namespace halab::classroom {

/// Returns a mobile-friendly page without scripts. `title` and `text` are escaped.
http::Response plainPage(std::string_view title, std::string_view text);

} // namespace halab::classroom
