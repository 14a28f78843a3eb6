#pragma once

// The page at / and what it loads: files of engine/servers/alertmanager/ui, embedded by the build.

#include "alertmanager/traits.h"
#include "host/host.h"
#include "host/http/message.h"

#include <array>
#include <string>

namespace halab::alertmanager::api {

inline constexpr std::array pageAssetPaths{"/", "/script.js", "/favicon.ico"};
/// Returns the file at one of pageAssetPaths.
http::Response pageAsset(std::string_view path, Host& host);
/// What is below /lib: `path` is "/style.css".
http::Response libraryAsset(const std::string& path, const Traits& traits);

} // namespace halab::alertmanager::api
