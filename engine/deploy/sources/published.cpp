// Parses Docker's short syntax for published ports and volumes.

#include "deploy/sources/container.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <utility>

namespace halab::deploy {

namespace {

constexpr int rangeMax = 100; ///< A range with more ports than this is treated as "any port".

struct Range {
    int first = 0, last = 0; ///< Inclusive; 0 if unknown.
};

/// Returns the port number, or 0 if `text` is not a valid port.
int portOf(std::string_view text)
{
    int port = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
    const bool isPort = error == std::errc{} && end == text.data() + text.size() && port > 0 &&
        port <= std::numeric_limits<std::uint16_t>::max();
    return isPort ? port : 0;
}

Range rangeOf(std::string_view text)
{
    const auto dash = text.find('-');
    const int first = portOf(text.substr(0, dash));
    const int last = dash == std::string_view::npos ? first : portOf(text.substr(dash + 1));
    return last < first ? Range{} : Range{.first = first, .last = last};
}

/// Removes the last colon-separated field from `text` and returns it. Ignores colons in a bracketed IPv6 address.
std::string_view takeLast(std::string_view& text)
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
std::string withoutBrackets(std::string_view address)
{
    if (address.starts_with('[') && address.ends_with(']'))
        address = address.substr(1, address.size() - 2);
    const bool isEvery = address == "0.0.0.0" || address == "::";
    return std::string(isEvery ? std::string_view{} : address);
}

} // namespace

void addPublished(std::vector<Published>& ports, const Published& port)
{
    const auto same = std::ranges::find_if(ports, [&](const Published& one) {
        return one.port == port.port && one.address == port.address && one.outside == port.outside;
    });
    if (same == ports.end()) {
        ports.push_back(port);
        return;
    }
    same->tcp = same->tcp || port.tcp;
    same->udp = same->udp || port.udp;
}

void addPublished(std::vector<Published>& ports, const Text& written)
{
    std::string_view rest = written.value;
    const auto slash = rest.rfind('/');
    const auto protocol = slash == std::string_view::npos ? "tcp" : rest.substr(slash + 1);
    rest = rest.substr(0, slash);
    const Range inside = rangeOf(takeLast(rest));
    const Range outside = rangeOf(takeLast(rest));
    if ((inside.first == 0 && !written.known) || inside.last - inside.first >= rangeMax) { // any port
        ports.push_back({.port = 0, .address = {}, .tcp = true, .udp = true, .place = written.place});
        return;
    }
    if (inside.first == 0)
        return;
    for (int port = inside.first; port <= inside.last; ++port) {
        const int itsOutside = outside.first == 0 ? 0 : outside.first + port - inside.first;
        addPublished(ports,
            Published{.port = static_cast<std::uint16_t>(port),
                .address = withoutBrackets(rest),
                .outside = static_cast<std::uint16_t>(itsOutside),
                .tcp = protocol == "tcp",
                .udp = protocol == "udp",
                .place = written.place});
    }
}

Volume readVolume(const Text& written)
{
    const std::string& text = written.value;
    Volume out;
    out.place = written.place;
    // "C:/conf:/etc/prometheus" starts with a Windows drive, but "d:/prometheus:ro" is a volume named "d".
    const auto second = text.find(':', 2);
    const bool hasDrive =
        text.size() > 2 && text[1] == ':' && second != std::string::npos && text.substr(second + 1).starts_with('/');
    const auto colon = text.find(':', hasDrive ? 2 : 0);
    if (colon == std::string::npos) {
        out.type = Volume::Type::Anonymous;
        out.target = text;
        return out;
    }
    const auto end = text.find(':', colon + 1);
    out.source = {.value = text.substr(0, colon), .place = written.place};
    out.source.known = !hasDrive && out.source.value.find("${") == std::string::npos &&
        out.source.value.find("$(") == std::string::npos;
    out.target = text.substr(colon + 1, end == std::string::npos ? end : end - colon - 1);
    const bool isPath = out.source.value.find_first_of("./~") == 0 || !out.source.known;
    out.type = isPath ? Volume::Type::Folder : Volume::Type::Named;
    return out;
}

} // namespace halab::deploy
