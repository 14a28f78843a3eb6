#pragma once

// What every answer of the API goes through, as httputil of the original has it: the headers for pages of other
// origins, and compression, which takes the first of gzip and deflate that the client names, for any size.

#include "base/regex.h"
#include "host/http/message.h"

#include <optional>
#include <string>

namespace halab::prometheus {

/// The first of gzip and deflate in an Accept-Encoding field, spelled as it stands there; "" if none.
std::string acceptedCoding(const std::string& acceptEncoding);
/// Compresses the body and says so. For large bodies this takes time; it touches nothing else.
void compress(http::Response& response, const std::string& coding);

/// As Go's http.Redirect.
http::Response movedTo(const std::string& method, int status, const std::string& location);

/// --web.cors.origin
class AllowedOrigins {
public:
    /// Anchored here. Error: the regular expression's.
    /// `alwaysVaries`: as 3.5, which names each origin, and says in every answer that it depends on that.
    static Result<AllowedOrigins> make(const std::string& pattern, bool alwaysVaries = false);
    void allow(const http::Request& request, http::Response& response) const;

private:
    std::optional<Regex> m_pattern; ///< none: everybody
    bool m_alwaysVaries = false;
};

} // namespace halab::prometheus
