#pragma once

// Serves the receiver's web page: the files in receiver/ui, which the build embeds, and the list that they show.

#include "host/host.h"
#include "host/http/message.h"
#include "receiver/inbox.h"

#include <optional>
#include <string_view>

namespace halab::receiver {

/// Returns the page or one of its parts, or std::nullopt if `path` is neither.
std::optional<http::Response> findPagePart(std::string_view path, Host& host, const Inbox& inbox);

} // namespace halab::receiver
