#pragma once

// Builds the simple HTML pages that the class server and the reachability test show to browsers.

#include "host/http/message.h"

#include <string>
#include <string_view>

namespace halab::classroom {

/// Returns a mobile-friendly page without scripts. `title` and `text` are escaped. `markup` is appended unescaped.
http::Response plainPage(std::string_view title, std::string_view text, std::string_view markup = {});

} // namespace halab::classroom
