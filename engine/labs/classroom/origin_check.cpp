#include "classroom/origin_check.h"

#include "base/ascii.h"
#include "host/address.h"

namespace halab::classroom {

namespace {

/// Strips the port: "Name:7410" → "name", "[::1]:7410" → "::1".
std::string hostOfAuthority(const std::string& authority)
{
    if (authority.starts_with('['))
        return authority.substr(1, authority.find(']') - 1);
    return lowerAscii(authority.substr(0, authority.find(':')));
}

bool isIpOrOwnHostName(const std::string& host, const std::string& machine)
{
    return IpAddress::parse(host) || host == "localhost" || host == lowerAscii(machine) ||
        host == lowerAscii(machine) + ".local";
}

} // namespace

bool hasTrustedOrigin(const http::Request& request, const std::string& machineName)
{
    const auto* origin = request.headers.find("Origin");
    const auto* site = request.headers.find("Sec-Fetch-Site"); // browsers omit this header without TLS
    if (!origin && !site)
        return true;
    const auto host = request.headers.value("Host");
    return (!site || *site == "same-origin") && (!origin || equalIgnoringCase(*origin, "http://" + host)) &&
        isIpOrOwnHostName(hostOfAuthority(host), machineName);
}

} // namespace halab::classroom
