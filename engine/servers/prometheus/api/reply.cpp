#include "prometheus/api/reply.h"

#include "base/compression.h"
#include "base/html.h"
#include "base/text.h"

namespace halab::prometheus {

std::string acceptedCoding(const std::string& acceptEncoding)
{
    for (const std::string& item : splitAt(acceptEncoding, ','))
        if (const auto coding = trimmed(item); coding == "gzip" || coding == "deflate")
            return std::string(coding);
    return {};
}

void compress(http::Response& response, const std::string& coding)
{
    response.compression = http::Compression::Never;
    if (coding.empty())
        return;
    response.headers.set("Content-Encoding", coding);
    if (response.status != 204) // an empty text has a compressed form, too, and who reads it misses that
        response.body = coding == "gzip" ? gzip(response.body) : zlibDeflate(response.body);
}

http::Response movedTo(const std::string& method, int status, const std::string& location)
{
    http::Response response;
    response.status = status;
    response.compression = http::Compression::Never;
    if (method == "GET" || method == "HEAD")
        response.headers.set("Content-Type", "text/html; charset=utf-8");
    response.headers.set("Location", location);
    if (method == "GET")
        response.body = "<a href=\"" + escapeHtml(location) + "\">" + std::string(http::statusText(status)) + "</a>.\n\n";
    return response;
}

Result<AllowedOrigins> AllowedOrigins::make(const std::string& pattern, bool alwaysVaries)
{
    AllowedOrigins origins;
    origins.m_alwaysVaries = alwaysVaries;
    if (pattern == ".*")
        return origins;
    auto compiled = Regex::compileAnchored(pattern);
    HALAB_TRY(compiled);
    origins.m_pattern = std::move(*compiled);
    return origins;
}

void AllowedOrigins::allow(const http::Request& request, http::Response& response) const
{
    const std::string origin = request.headers.value("Origin");
    if (m_alwaysVaries || !origin.empty())
        response.headers.set("Vary", "Origin");
    if (origin.empty())
        return;
    response.headers.set("Access-Control-Allow-Headers", "Accept, Authorization, Content-Type, Origin");
    response.headers.set("Access-Control-Allow-Methods", "GET, POST, OPTIONS");
    response.headers.set("Access-Control-Expose-Headers", "Date");
    if (!m_pattern)
        response.headers.set("Access-Control-Allow-Origin", m_alwaysVaries ? origin : "*");
    else if (m_pattern->matches(origin))
        response.headers.set("Access-Control-Allow-Origin", origin);
}

} // namespace halab::prometheus
