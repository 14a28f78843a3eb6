#pragma once

// HTTP/1.1 messages as bytes.

#include "base/time.h"
#include "host/http/message.h"

#include <string>
#include <vector>

namespace halab::http {

struct ResponseForm {
    bool toHead = false;   ///< the head only, as it would stand before the body
    bool close = false;    ///< the connection ends after this
    bool http10 = false;
    bool takesGzip = false;
    bool prefersPlain = false; ///< then only a body that would go in two pieces is compressed
    bool inPieces = false; ///< the head only: the body follows in chunks, or as it is in HTTP/1.0
    Time now = zeroTime;
};

/// The whole response. A body of 1 kB or more is compressed where the client takes it and the
/// handler has not encoded it.
/// In one piece, or in two where the body is so large that it is better not copied.
std::vector<std::string> serializeResponse(Response response, const ResponseForm& form);

/// A chunk of a body; an empty one ends it.
std::string serializeChunk(std::string_view bytes);

std::string serializeRequest(const std::string& method, const std::string& target, const std::string& host,
    const Headers& headers, const std::string& body);

/// What Go's server answers to what is no request to it; the connection ends with it. `status`: "400 Bad Request".
std::string serializeRefusal(std::string_view status, std::string_view body);

/// Whether an Accept-Encoding field takes gzip, as client_golang's promhttp reads it: qualities do not count.
bool takesGzip(std::string_view acceptEncoding);

/// "Sun, 06 Nov 1994 08:49:37 GMT".
std::string formatHttpDate(Time t);

} // namespace halab::http
