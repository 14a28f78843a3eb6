// Validates the user's answers to the export questions. The answers end up in shell scripts and configuration files.

#include "base/url.h"
#include "export/target.h"
#include "host/address.h"

namespace halab::deploy {

Status validateMachineAddress(const std::string& address)
{
    if (const auto ip = IpAddress::parse(address); ip && address.find(':') == std::string::npos)
        return {};
    return fail(ErrorKind::InvalidInput, "enter an IPv4 address, such as 192.0.2.11");
}

Status validateReceiverUrl(const std::string& url)
{
    const auto parsed = parseUrl(url);
    const bool isWeb = parsed && (parsed->scheme == "http" || parsed->scheme == "https") && !parsed->host.empty() &&
        url.find_first_of(" '\"\\\n\r\t") == std::string::npos;
    if (isWeb)
        return {};
    return fail(ErrorKind::InvalidInput, "enter a URL that starts with http:// or https://");
}

} // namespace halab::deploy
