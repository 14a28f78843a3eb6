#include "cluster/nodes/names.h"

#include "base/text.h"
#include "base/url.h"
#include "cluster/nodes/kinds.h"
#include "host/address.h"

#include <algorithm>
#include <cctype>
#include <optional>

namespace halab::lab {

namespace {

std::unexpected<Error> invalidAliasError(const std::string& name)
{
    return fail(ErrorKind::InvalidInput,
        "“" + name +
            "” is not a valid name: write a name or an address, if needed with the port that others use and the node's "
            "own port, such as “192.0.2.11:9095:9093”");
}

std::optional<std::uint16_t> parsePortNumber(std::string_view text)
{
    const auto port = parseWholeNumber<std::uint16_t>(text);
    return port && *port > 0 ? port : std::nullopt;
}

bool isHostName(std::string_view name)
{
    if (name.ends_with(kernel::HostAliasTable::machineScopeSuffix))
        name.remove_suffix(kernel::HostAliasTable::machineScopeSuffix.size());
    const auto isPlain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.'; };
    return !name.empty() && name.size() <= 253 && std::ranges::all_of(name, isPlain);
}

} // namespace

Result<HostAlias> parseHostAlias(const std::string& name)
{
    if (IpAddress::parse(name))
        return HostAlias{.name = name};
    const bool isBracketed = name.starts_with('[');
    const auto end = isBracketed ? name.find(']') : name.find(':');
    HostAlias out{.name = name.substr(isBracketed ? 1 : 0, isBracketed ? end - 1 : end)};
    if (isBracketed ? end == std::string::npos || !IpAddress::parse(out.name) : !isHostName(out.name))
        return invalidAliasError(name);
    std::string_view rest(name);
    rest.remove_prefix(end == std::string::npos ? rest.size() : end + (isBracketed ? 1 : 0));
    if (rest.empty())
        return out;
    const auto colon = rest.find(':', 1);
    const auto port = rest.front() == ':'
        ? parsePortNumber(rest.substr(1, colon == std::string_view::npos ? colon : colon - 1))
        : std::nullopt;
    const auto nodePort =
        colon == std::string_view::npos ? std::optional(std::uint16_t{0}) : parsePortNumber(rest.substr(colon + 1));
    if (!port || !nodePort)
        return invalidAliasError(name);
    out.port = *port;
    out.inside = *nodePort;
    return out;
}

bool isPlainIpAddress(const std::string& text)
{
    return IpAddress::parse(text) && text.find_first_not_of("0123456789abcdefABCDEF.:") == std::string::npos;
}

NodeNameResolver::NodeNameResolver(const std::vector<NodeSpec>& nodes)
{
    for (const NodeSpec& node : nodes) {
        m_webPorts.emplace(node.name, node.webPort);
        m_aliases.add({.name = node.name, .aliases = aliasesOf(node), .machine = localhostOf(node)});
    }
}

std::vector<std::string> NodeNameResolver::resolve(const NodeSpec& from, const Endpoint& address) const
{
    const bool isOwnPort = address.port == from.webPort || address.port == kindOf(from.kind).secondaryPort;
    if (isOwnPort && m_aliases.refersToSelf(from.name, localhostOf(from), address))
        return {from.name};
    std::vector<std::string> out;
    for (const Endpoint& endpoint : m_aliases.resolve(localhostOf(from), address))
        out.push_back(endpoint.host);
    if (out.empty() && m_webPorts.contains(address.host))
        out.push_back(address.host);
    return out;
}

std::vector<std::string> NodeNameResolver::resolve(const NodeSpec& from, const std::string& address) const
{
    const auto parts = splitHostPort(address);
    const auto port = parts ? parsePortNumber(parts->second) : std::nullopt;
    return resolve(from, Endpoint{.host = parts ? parts->first : address, .port = port.value_or(0)});
}

std::uint16_t NodeNameResolver::findWrongWebPort(const NodeSpec& from, const std::string& address) const
{
    const auto parts = splitHostPort(address);
    const auto port = parts ? parsePortNumber(parts->second) : std::nullopt;
    const auto node = parts ? m_webPorts.find(parts->first) : m_webPorts.end();
    if (!port || node == m_webPorts.end() || *port == node->second)
        return 0;
    return m_aliases.resolve(localhostOf(from), Endpoint{.host = node->first, .port = *port}).empty() ? *port : 0;
}

std::vector<HostAlias> aliasesOf(const NodeSpec& node)
{
    std::vector<std::uint16_t> listenPorts{node.webPort};
    if (const auto other = kindOf(node.kind).secondaryPort; other != 0)
        listenPorts.push_back(other);
    std::vector<HostAlias> out;
    for (const std::string& name : node.names) {
        auto alias = parseHostAlias(name);
        if (!alias)
            continue; // the loader has already reported it
        if (alias->port == 0) {
            for (const auto port : listenPorts)
                out.push_back({.name = alias->name, .port = port, .inside = port});
        }
        if (alias->inside == 0)
            alias->inside = std::ranges::contains(listenPorts, alias->port) ? alias->port : node.webPort;
        out.push_back(*alias);
    }
    return out;
}

} // namespace halab::lab
