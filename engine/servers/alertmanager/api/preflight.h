#pragma once

// Responds to CORS preflight requests, with which a browser asks whether a page from another origin may call the API.

#include "alertmanager/traits.h"
#include "host/http/message.h"

#include <string_view>

namespace halab::alertmanager::api {

/// Returns true for the methods that cross-origin pages may use: GET, POST and HEAD, in upper case.
bool isSimpleMethod(std::string_view method);

bool isPreflight(const http::Request& request);

http::Response preflightResponse(const http::Request& request, const Traits& traits);

} // namespace halab::alertmanager::api
