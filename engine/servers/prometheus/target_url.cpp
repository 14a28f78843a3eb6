#include "prometheus/target_url.h"

#include "base/gotext.h"
#include "base/url_text.h"
#include "host/http/error_text.h"

#include <algorithm>
#include <limits>

namespace halab::prometheus {

namespace {

/// Returns the digits after the last colon, or an empty string if the address does not end in a port.
std::string_view portSuffix(std::string_view address)
{
    const auto colon = address.rfind(':');
    const auto port = colon == std::string_view::npos ? std::string_view{} : address.substr(colon + 1);
    return std::ranges::all_of(port, [](char c) { return c >= '0' && c <= '9'; }) ? port : std::string_view{};
}

/// Returns Go's dial error for a port that is valid in a URL but cannot be connected to (0 or above 65535). Returns an
/// empty string for a usable port.
std::string portDialError(std::string_view address, std::string_view port)
{
    port.remove_prefix(std::min(port.find_first_not_of('0'), port.size()));
    constexpr std::size_t digitsMax = 5;
    const bool isTooLarge = port.size() > digitsMax ||
        (!port.empty() && std::stoul(std::string(port)) > std::numeric_limits<std::uint16_t>::max());
    if (isTooLarge)
        return "dial tcp: address " + std::string(port) + ": invalid port";
    return port.empty() ? "dial tcp " + std::string(address) + ": connect: connection refused" : "";
}

} // namespace

TargetUrl makeTargetUrl(
    std::string_view method, std::string_view scheme, std::string_view address, std::string path, std::string query)
{
    const auto formatWithHost = [&](std::string_view host) {
        return std::string(scheme) + "://" + escapeHost(host) + path + (query.empty() ? "" : "?" + query);
    };
    TargetUrl out;
    out.text = formatWithHost(address);
    if (address.ends_with(':')) // requests omit an empty port
        address.remove_suffix(1);
    out.textInErrors = formatWithHost(address);
    const auto port = portSuffix(address);
    const auto host = port.empty() ? address : address.substr(0, address.size() - port.size() - 1);
    // Go treats everything before the last colon as the host, even if that is invalid: "127.0.0.1:9100:9200".
    const bool hasColons = !host.starts_with('[') && host.contains(':') && !port.empty();
    std::string name(host);
    if (hasColons)
        std::erase(name, ':');
    const auto urlWithoutPort = formatWithHost(name);
    auto url = parseUrl(urlWithoutPort);
    const auto parseError = [&](std::string_view reason) {
        return "parse " + goQuote(out.textInErrors) + ": " + std::string(reason);
    };
    if (!url)
        out.error = parseError(
            std::string_view(url.error().message).substr(("parse " + goQuote(urlWithoutPort) + ": ").size()));
    else if (host.find('[', 1) != std::string_view::npos)
        out.error = parseError("invalid IP-literal");
    else if (const auto dialError = port.empty() ? "" : portDialError(address, port); !dialError.empty())
        out.error = http::requestErrorText(std::string(method), out.textInErrors, dialError);
    if (!out.error.empty()) {
        out.url = {.scheme = std::string(scheme),
            .userInfo = {},
            .host = std::string(address),
            .port = 0,
            .path = std::move(path),
            .query = std::move(query),
            .fragment = {}};
        return out;
    }
    out.url = std::move(*url);
    if (!port.empty())
        out.url.port = static_cast<std::uint16_t>(std::stoul(std::string(port)));
    if (hasColons)
        out.url.host = host;
    else if (out.url.host.empty())
        out.url.host = "localhost"; // ":9100" means a port on this machine
    return out;
}

} // namespace halab::prometheus
