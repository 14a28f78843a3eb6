#include "host/http/listen_address.h"

#include "base/url.h"
#include "host/loopback/names.h"

#include <algorithm>
#include <charconv>

namespace halab::http {

namespace {

/// In a lab a host has one address and one name.
Result<IpAddress> addressOf(Host& host, const std::string& name)
{
    const bool isInLab = !host.network().ownAddress().isUnspecified();
    if (isInLab && name == host.name())
        return host.network().ownAddress();
    if (isInLab && name == "localhost")
        return IpAddress::v4(127, 0, 0, 1);
    if (isInLab)
        return fail(ErrorKind::NotFound, "lookup " + name + ": no such host");
    const auto found = loopback::lookUp(name);
    HALAB_TRY(found);
    const auto v4 = std::ranges::find_if(*found, [](const IpAddress& ip) { return ip.isV4(); });
    return v4 == found->end() ? found->front() : *v4;
}

} // namespace

Result<SocketAddress> parseListenAddress(Host& host, std::string_view text)
{
    const auto parts = splitHostPort(text);
    HALAB_TRY(parts);
    const auto& [name, port] = *parts;

    SocketAddress address;
    const auto [end, problem] = std::from_chars(port.data(), port.data() + port.size(), address.port);
    if (!port.empty() && (problem != std::errc{} || end != port.data() + port.size()))
        return fail(ErrorKind::InvalidInput, "lookup tcp/" + port + ": unknown port");
    if (name.empty())
        return address;
    const auto ip = IpAddress::parse(name);
    const auto named = ip ? ip : addressOf(host, name);
    if (!named)
        return fail(named.error().kind, "listen tcp: " + named.error().message);
    address.ip = *named;
    return address;
}

} // namespace halab::http
