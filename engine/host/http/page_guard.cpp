#include "host/http/page_guard.h"

#include "base/letters.h"
#include "base/url.h"

namespace halab::http {

namespace {

constexpr char howToOpen[] =
    " To allow all pages, as the real programs do, start “halab run” or the window with --open-to-pages.\n";

Response forbidden(const std::string& sentence)
{
    Response response;
    response.status = 403;
    response.headers = {{"Content-Type", "text/plain; charset=utf-8"}, {"X-Content-Type-Options", "nosniff"}};
    response.body = sentence + howToOpen;
    return response;
}

/// Returns the normalized host: "Name.:9093" → "name", "[::1]:9093" → "::1".
std::string placeOf(const std::string& authority)
{
    auto place = lowerCase(authority);
    if (place.starts_with('['))
        return place.substr(1, place.find(']') - 1);
    place = place.substr(0, place.find(':'));
    return place.ends_with('.') ? place.substr(0, place.size() - 1) : place;
}

/// Returns whether the Sec-Fetch-* headers mark the request as cross-site, other than a followed link.
bool isPartOfForeignPage(const Request& request)
{
    const auto& fields = request.headers;
    const bool isLink = fields.value("Sec-Fetch-Mode") == "navigate" && fields.value("Sec-Fetch-Dest") == "document" &&
        (request.method == "GET" || request.method == "HEAD");
    return fields.value("Sec-Fetch-Site") == "cross-site" && !isLink;
}

} // namespace

bool PageGuard::isForeignHost(const std::string& authority) const
{
    // An IP address cannot be rebound. A missing Host header means HTTP/1.0, which no browser uses.
    const auto place = placeOf(authority);
    return !authority.empty() && !IpAddress::parse(place) && !m_network.answersPagesOf(place);
}

bool PageGuard::isForeignPage(const std::string& url, const std::string& authority) const
{
    const auto parsed = parseUrl(url);
    if (!parsed || (parsed->scheme != "http" && parsed->scheme != "https"))
        return true; // "null": a local file, or a page that hides its origin
    return lowerCase(parsed->authority()) != lowerCase(authority) &&
        !m_network.answersPagesOf(placeOf(parsed->authority()));
}

/// Requests from the address of a lab node never come from a browser.
bool PageGuard::isOfThisLab(const SocketAddress& peer) const { return m_network.nameOf(peer) != peer.toString(); }

std::optional<Response> PageGuard::refusalOf(const Request& request) const
{
    if (m_isOpen || isOfThisLab(request.peer))
        return std::nullopt;
    const auto authority = request.headers.value("Host");
    if (isForeignHost(authority))
        return forbidden("This lab accepts only addresses, localhost and the names of its nodes in the Host header, "
                         "not the name in this request.");
    const auto origin = request.headers.value("Origin");
    const auto page = origin.empty() ? request.headers.value("Referer") : origin;
    if ((!origin.empty() || isPartOfForeignPage(request)) && isForeignPage(page, authority))
        return forbidden("This lab does not answer requests from web pages of other sites.");
    return std::nullopt;
}

std::string PageGuard::readerOf(const Request& request) const
{
    if (m_isOpen)
        return {};
    const auto origin = request.headers.value("Origin");
    return origin.empty() ? "http://" + request.headers.value("Host") : origin;
}

void PageGuard::limitTo(const std::string& reader, Response& response)
{
    static constexpr char field[] = "Access-Control-Allow-Origin";
    if (reader.empty() || response.headers.value(field) != "*")
        return;
    response.headers.set(field, reader);
    if (response.headers.value("Vary").find("Origin") == std::string::npos)
        response.headers.add("Vary", "Origin");
}

} // namespace halab::http
