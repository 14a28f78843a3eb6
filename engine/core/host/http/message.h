#pragma once

// HTTP messages as plain values.

#include "base/result.h"
#include "host/address.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::http {

/// Header fields in order; names compare without case.
class Headers {
public:
    Headers() = default;
    Headers(std::initializer_list<std::pair<std::string, std::string>> fields) : m_fields(fields) {}

    const std::string* find(std::string_view name) const;
    std::string value(std::string_view name) const; ///< empty if missing
    void set(std::string name, std::string value);  ///< replaces
    void add(std::string name, std::string value);
    const std::vector<std::pair<std::string, std::string>>& all() const { return m_fields; }

private:
    std::vector<std::pair<std::string, std::string>> m_fields;
};

struct Request {
    std::string method;
    std::string path;  ///< encoded, as sent
    std::string query; ///< encoded, without '?'
    Headers headers;
    std::string body;   ///< chunks joined; gunzipped only by who wants it
    SocketAddress peer; ///< who asks
};

/// Which answers are gzipped for a client that takes it.
enum class Compression {
    Large,  ///< those of 1 kB and more; Vary says that it was a choice
    Always, ///< all, without Vary, as client_golang answers /metrics
    Never,
};

struct Response {
    int status = 200;
    Headers headers; ///< Content-Length, Date and Connection are the server's business
    std::string body;
    Compression compression = Compression::Large;
    /// Of an answer that came: its status as the server wrote it, "503 Gone Fishing", and what ended its body too early.
    /// Who needs the body asks for the latter, in Go's words; a status counts without.
    std::string statusLine{};
    std::optional<Error> bodyError{};
};

inline Response plainTextResponse(int status, std::string text)
{
    return {.status = status, .headers = {{"Content-Type", "text/plain; charset=utf-8"}}, .body = std::move(text)};
}

/// Returns a plain text with the headers of Go's http.Error. Unlike that function, it appends no newline.
inline Response plainErrorResponse(int status, std::string text)
{
    auto response = plainTextResponse(status, std::move(text));
    response.headers.add("X-Content-Type-Options", "nosniff");
    return response;
}

/// "Not Found" for 404.
std::string_view statusText(int status);

} // namespace halab::http
