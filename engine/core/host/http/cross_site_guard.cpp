#include "host/http/cross_site_guard.h"

#include "base/letters.h"
#include "base/url.h"

namespace halab::http {

namespace {

constexpr char openToPagesHint[] =
    " To allow all pages, as the real programs do, start “halab run” or the window with --open-to-pages.\n";

Response forbiddenResponse(const std::string& message) { return plainErrorResponse(403, message + openToPagesHint); }

/// Returns the normalized host: "Name.:9093" → "name", "[::1]:9093" → "::1".
std::string hostOfAuthority(const std::string& authority)
{
    auto host = lowerCase(authority);
    if (host.starts_with('['))
        return host.substr(1, host.find(']') - 1);
    host = host.substr(0, host.find(':'));
    return host.ends_with('.') ? host.substr(0, host.size() - 1) : host;
}

/// Returns true if the Sec-Fetch-* headers mark the request as cross-site. Following a link does not count.
bool isCrossSiteSubrequest(const Request& request)
{
    const auto& fields = request.headers;
    const bool isLink = fields.value("Sec-Fetch-Mode") == "navigate" && fields.value("Sec-Fetch-Dest") == "document" &&
        (request.method == "GET" || request.method == "HEAD");
    return fields.value("Sec-Fetch-Site") == "cross-site" && !isLink;
}

} // namespace

bool CrossSiteGuard::isForeignHost(const std::string& authority) const
{
    // An IP address cannot be rebound. A missing Host header means HTTP/1.0, which no browser uses.
    const auto host = hostOfAuthority(authority);
    return !authority.empty() && !IpAddress::parse(host) && !m_network.answersPagesOf(host);
}

bool CrossSiteGuard::isForeignOrigin(const std::string& url, const std::string& authority) const
{
    const auto parsed = parseUrl(url);
    if (!parsed || (parsed->scheme != "http" && parsed->scheme != "https"))
        return true; // "null": a local file, or a page that hides its origin
    return lowerCase(parsed->authority()) != lowerCase(authority) &&
        !m_network.answersPagesOf(hostOfAuthority(parsed->authority()));
}

/// Returns true if `peer` is the address of a lab node. Requests from such an address never come from a browser.
bool CrossSiteGuard::isLabNode(const SocketAddress& peer) const { return m_network.nameOf(peer) != peer.toString(); }

std::optional<Response> CrossSiteGuard::rejectIfCrossSite(const Request& request) const
{
    if (m_allowsAllOrigins || isLabNode(request.peer))
        return std::nullopt;
    const auto authority = request.headers.value("Host");
    if (isForeignHost(authority))
        return forbiddenResponse(
            "This lab accepts only addresses, localhost and the names of its nodes in the Host header, "
            "not the name in this request.");
    const auto origin = request.headers.value("Origin");
    const auto page = origin.empty() ? request.headers.value("Referer") : origin;
    if ((!origin.empty() || isCrossSiteSubrequest(request)) && isForeignOrigin(page, authority))
        return forbiddenResponse("This lab does not answer requests from web pages of other sites.");
    return std::nullopt;
}

std::string CrossSiteGuard::allowedOrigin(const Request& request) const
{
    if (m_allowsAllOrigins)
        return {};
    const auto origin = request.headers.value("Origin");
    return origin.empty() ? "http://" + request.headers.value("Host") : origin;
}

void CrossSiteGuard::restrictCors(const std::string& origin, Response& response)
{
    static constexpr char field[] = "Access-Control-Allow-Origin";
    if (origin.empty() || response.headers.value(field) != "*")
        return;
    response.headers.set(field, origin);
    if (!response.headers.value("Vary").contains("Origin"))
        response.headers.add("Vary", "Origin");
}

} // namespace halab::http
