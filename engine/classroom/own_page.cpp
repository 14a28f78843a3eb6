#include "classroom/own_page.h"

#include "base/ascii.h"
#include "host/address.h"

namespace halab::classroom {

namespace own_page_detail {

/// Strips the port: "Name:7410" → "name", "[::1]:7410" → "::1".
std::string hostIn(const std::string& authority)
{
    if (authority.starts_with('['))
        return authority.substr(1, authority.find(']') - 1);
    return lowerAscii(authority.substr(0, authority.find(':')));
}

bool isOwnName(const std::string& place, const std::string& machine)
{
    return IpAddress::parse(place) || place == "localhost" || place == lowerAscii(machine) ||
        place == lowerAscii(machine) + ".local";
}

} // namespace own_page_detail

bool isFromStudent(const http::Request& request, const std::string& machine)
{
    using namespace own_page_detail;
    const auto* origin = request.headers.find("Origin");
    const auto* site = request.headers.find("Sec-Fetch-Site"); // browsers omit this header without TLS
    if (!origin && !site)
        return true;
    const auto host = request.headers.value("Host");
    return (!site || *site == "same-origin") && (!origin || equalIgnoringCase(*origin, "http://" + host)) &&
        isOwnName(hostIn(host), machine);
}

} // namespace halab::classroom
