#include "host/outbound/proxy.h"

#include "base/letters.h"
#include "base/text.h"
#include "host/address.h"

#include <algorithm>
#include <charconv>

namespace halab::outbound {

namespace {

/// Returns whether `entry` is a CIDR range, such as 10.0.0.0/8, that contains `ip`.
bool isInNetwork(const IpAddress& ip, std::string_view entry)
{
    const auto slash = entry.find('/');
    const auto network = IpAddress::parse(entry.substr(0, slash));
    std::size_t bits = 0;
    const auto digits = slash == std::string_view::npos ? std::string_view{} : entry.substr(slash + 1);
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), bits);
    if (!network || digits.empty() || error != std::errc{} || end != digits.data() + digits.size())
        return false;
    const auto ipBytes = ip.bytes(), networkBytes = network->bytes();
    if (ipBytes.size() != networkBytes.size() || bits > ipBytes.size() * 8)
        return false;
    for (std::size_t i = 0; i < bits; ++i)
        if (((ipBytes[i / 8] ^ networkBytes[i / 8]) >> (7 - i % 8)) & 1)
            return false;
    return true;
}

/// Returns whether `host` is `domain` or a subdomain. A domain with a leading dot matches only subdomains.
bool matchesDomain(std::string_view host, std::string_view domain)
{
    if (domain.starts_with("*."))
        domain.remove_prefix(1);
    if (!domain.starts_with('.'))
        return host == domain || (host.ends_with(domain) && host[host.size() - domain.size() - 1] == '.');
    return host.ends_with(domain);
}

bool matchesNoProxyEntry(
    const std::string& host, const std::optional<IpAddress>& ip, std::uint16_t port, const std::string& entry)
{
    if (entry.empty() || entry == "*")
        return !entry.empty();
    if (ip && isInNetwork(*ip, entry))
        return true;
    const auto parts = splitHostPort(entry);
    const auto name = parts ? parts->first : entry;
    if (name.empty() || (parts && !parts->second.empty() && parts->second != std::to_string(port)))
        return false;
    if (const auto address = IpAddress::parse(name))
        return ip == *address;
    return matchesDomain(host, name);
}

bool isLoopbackHost(const std::string& host, const std::optional<IpAddress>& ip)
{
    return host == "localhost" || (ip && ip->isLoopback());
}

std::optional<IpAddress> tryParseIp(const std::string& host)
{
    const auto parsed = IpAddress::parse(host);
    return parsed ? std::optional(*parsed) : std::nullopt;
}

/// Parses a proxy URL. Returns std::nullopt if `text` is not a valid URL or has no host.
std::optional<Url> parseProxyUrl(const std::string& text)
{
    auto url = parseUrl(text);
    return url && !url->host.empty() ? std::optional(std::move(*url)) : std::nullopt;
}

} // namespace

ProxyEnvironment readProxyEnvironment(const std::map<std::string, std::string>& environment)
{
    const auto value = [&](const std::string& upper, const std::string& lower) {
        for (const auto& name : {upper, lower})
            if (const auto found = environment.find(name); found != environment.end() && !found->second.empty())
                return found->second;
        return std::string();
    };
    return {value("HTTP_PROXY", "http_proxy"), value("HTTPS_PROXY", "https_proxy"), value("NO_PROXY", "no_proxy")};
}

std::optional<Url> proxyFor(const ProxyConfig& config, const ProxyEnvironment& environment, const Url& url)
{
    if (!config.fromEnvironment)
        return bypassesProxy(url, config.noProxy) ? std::nullopt : parseProxyUrl(config.url);
    const auto host = lowerCase(url.host);
    if (isLoopbackHost(host, tryParseIp(host)) || bypassesProxy(url, environment.noProxy))
        return std::nullopt;
    const auto& text = url.scheme == "https" ? environment.https : environment.http;
    const auto proxy = parseProxyUrl(text);
    return proxy || text.empty() ? proxy : parseProxyUrl("http://" + text); // allow "proxy:3128" without a scheme
}

bool bypassesProxy(const Url& url, std::string_view list)
{
    if (list.empty())
        return false;
    const auto host = lowerCase(url.host);
    const auto ip = tryParseIp(host);
    if (isLoopbackHost(host, ip))
        return true;
    while (!list.empty()) {
        const auto comma = std::min(list.find(','), list.size());
        if (matchesNoProxyEntry(
                host, ip, url.portOrDefault(), lowerCase(trimSpace(std::string(list.substr(0, comma))))))
            return true;
        list.remove_prefix(std::min(comma + 1, list.size()));
    }
    return false;
}

} // namespace halab::outbound
