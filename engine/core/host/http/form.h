#pragma once

// The values of a request, found as Go's http.Request finds them (1.19), which both originals ask.

#include "base/url.h"
#include "host/http/message.h"

#include <string>

namespace halab::http {

struct Form {
    QueryValues values; ///< of the body, then of the URL
    std::string fault; ///< the first thing wrong with either; what can be read is read in spite of it
};

/// Request.ParseForm: a body counts with POST, PUT and PATCH, if it is application/x-www-form-urlencoded.
Form parseForm(const Request& request);

/// What Request.ParseMultipartForm adds behind that: the values of a multipart/form-data body, with any method. Files
/// are left out. None at all if anything is wrong with the body.
QueryValues parseMultipartForm(const Request& request);

} // namespace halab::http
