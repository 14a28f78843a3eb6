#pragma once

// Signs requests to Amazon Web Services with Signature Version 4.

#include "base/time.h"
#include "base/url.h"
#include "host/http/message.h"
#include "host/outbound/client_config.h"

#include <string>

namespace halab::outbound {

/// Returns the X-Amz-Date and Authorization headers that sign a request. `url` must have no query. The signature covers
/// `headers`, Host and Content-Length, so these must be sent unchanged.
http::Headers signForAws(const AwsKeys& keys, const std::string& method, const Url& url, const http::Headers& headers,
    const std::string& body, Time now);

} // namespace halab::outbound
