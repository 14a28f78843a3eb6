// Parses Docker's short syntax for published ports and volumes.

#include "base/text.h"
#include "deploy/sources/container.h"

#include <algorithm>
#include <utility>

namespace halab::deploy {

namespace {

/// The maximum number of ports in a container's published port range. A larger range is treated as "any port".
constexpr int portRangeSizeMax = 100;

struct PublishedRange {
    int first = 0, last = 0; ///< The first and last port of the range, inclusive. 0 if unknown.
};

/// Returns the port number, or 0 if `text` is not a valid port.
int parsePortNumber(std::string_view text) { return parseWholeNumber<std::uint16_t>(text).value_or(0); }

PublishedRange parsePortRange(std::string_view text)
{
    const auto dash = text.find('-');
    const int first = parsePortNumber(text.substr(0, dash));
    const int last = dash == std::string_view::npos ? first : parsePortNumber(text.substr(dash + 1));
    return last < first ? PublishedRange{} : PublishedRange{.first = first, .last = last};
}

/// Removes the last colon-separated field from `text` and returns it. Ignores colons in a bracketed IPv6 address.
std::string_view takeLastField(std::string_view& text)
{
    const auto colon = text.rfind(':');
    const auto bracket = text.rfind(']');
    if (colon == std::string_view::npos || (bracket != std::string_view::npos && bracket > colon))
        return std::exchange(text, {});
    const auto last = text.substr(colon + 1);
    text = text.substr(0, colon);
    return last;
}

/// Strips IPv6 brackets. Returns an empty string for a wildcard address.
std::string normalizeBindAddress(std::string_view address)
{
    if (address.starts_with('[') && address.ends_with(']'))
        address = address.substr(1, address.size() - 2);
    const bool isWildcard = address == "0.0.0.0" || address == "::";
    return std::string(isWildcard ? std::string_view{} : address);
}

} // namespace

void addPublishedPort(std::vector<PublishedPort>& ports, const PublishedPort& port)
{
    const auto existing = std::ranges::find_if(ports, [&](const PublishedPort& other) {
        return other.port == port.port && other.address == port.address && other.hostPort == port.hostPort;
    });
    if (existing == ports.end()) {
        ports.push_back(port);
        return;
    }
    existing->tcp = existing->tcp || port.tcp;
    existing->udp = existing->udp || port.udp;
}

void addPublishedPort(std::vector<PublishedPort>& ports, const SourceValue& spec)
{
    std::string_view rest = spec.value;
    const auto slash = rest.rfind('/');
    const auto protocol = slash == std::string_view::npos ? "tcp" : rest.substr(slash + 1);
    rest = rest.substr(0, slash);
    const PublishedRange containerPorts = parsePortRange(takeLastField(rest));
    const PublishedRange hostPorts = parsePortRange(takeLastField(rest));
    if ((containerPorts.first == 0 && !spec.known) ||
        containerPorts.last - containerPorts.first >= portRangeSizeMax) { // any port
        ports.push_back({.port = 0, .address = {}, .tcp = true, .udp = true, .location = spec.location});
        return;
    }
    if (containerPorts.first == 0)
        return;
    for (int port = containerPorts.first; port <= containerPorts.last; ++port) {
        const int hostPort = hostPorts.first == 0 ? 0 : hostPorts.first + port - containerPorts.first;
        addPublishedPort(ports,
            PublishedPort{.port = static_cast<std::uint16_t>(port),
                .address = normalizeBindAddress(rest),
                .hostPort = static_cast<std::uint16_t>(hostPort),
                .tcp = protocol == "tcp",
                .udp = protocol == "udp",
                .location = spec.location});
    }
}

ContainerVolume parseVolume(const SourceValue& spec)
{
    const std::string& text = spec.value;
    ContainerVolume out;
    out.location = spec.location;
    // "C:/conf:/etc/prometheus" starts with a Windows drive, but "d:/prometheus:ro" is a volume named "d".
    const auto secondColon = text.find(':', 2);
    const bool hasDrive = text.size() > 2 && text[1] == ':' && secondColon != std::string::npos &&
        text.substr(secondColon + 1).starts_with('/');
    const auto colon = text.find(':', hasDrive ? 2 : 0);
    if (colon == std::string::npos) {
        out.type = ContainerVolume::Type::Anonymous;
        out.target = text;
        return out;
    }
    const auto end = text.find(':', colon + 1);
    out.source = {.value = text.substr(0, colon), .location = spec.location};
    out.source.known = !hasDrive && !out.source.value.contains("${") && !out.source.value.contains("$(");
    out.target = text.substr(colon + 1, end == std::string::npos ? end : end - colon - 1);
    const bool isPath = out.source.value.find_first_of("./~") == 0 || !out.source.known;
    out.type = isPath ? ContainerVolume::Type::Bind : ContainerVolume::Type::Named;
    return out;
}

} // namespace halab::deploy
