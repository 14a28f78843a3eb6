#include "cluster/nodes/names.h"

#include "base/url.h"
#include "cluster/nodes/kinds.h"
#include "host/address.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <optional>

namespace halab::lab {

namespace names_detail {

tl::unexpected<Error> refusal(const std::string& name)
{
    return fail(ErrorKind::InvalidInput,
        "“" + name +
            "” is not a valid name: write a name or an address, if needed with the port that others use and the node's "
            "own port, such as “192.0.2.11:9095:9093”");
}

std::optional<std::uint16_t> portOf(std::string_view text)
{
    std::uint16_t port = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), port);
    return error == std::errc{} && end == text.data() + text.size() && port > 0 ? std::optional(port) : std::nullopt;
}

bool isHostName(std::string_view name)
{
    if (name.ends_with(kernel::Aliases::onMachine))
        name.remove_suffix(kernel::Aliases::onMachine.size());
    const auto isPlain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.'; };
    return !name.empty() && name.size() <= 253 && std::ranges::all_of(name, isPlain);
}

} // namespace names_detail

Result<HostAlias> readAlias(const std::string& name)
{
    using namespace names_detail;
    if (IpAddress::parse(name))
        return HostAlias{.name = name};
    const bool isBracketed = name.starts_with('[');
    const auto end = isBracketed ? name.find(']') : name.find(':');
    HostAlias out{.name = name.substr(isBracketed ? 1 : 0, isBracketed ? end - 1 : end)};
    if (isBracketed ? end == std::string::npos || !IpAddress::parse(out.name) : !isHostName(out.name))
        return refusal(name);
    std::string_view rest(name);
    rest.remove_prefix(end == std::string::npos ? rest.size() : end + (isBracketed ? 1 : 0));
    if (rest.empty())
        return out;
    const auto colon = rest.find(':', 1);
    const auto port = rest.front() == ':' ? portOf(rest.substr(1, colon == std::string_view::npos ? colon : colon - 1))
                                          : std::nullopt;
    const auto inside =
        colon == std::string_view::npos ? std::optional(std::uint16_t{0}) : portOf(rest.substr(colon + 1));
    if (!port || !inside)
        return refusal(name);
    out.port = *port;
    out.inside = *inside;
    return out;
}

NodeNames::NodeNames(const std::vector<NodeSpec>& nodes)
{
    for (const NodeSpec& node : nodes) {
        m_nodes.insert(node.name);
        m_aliases.add({.name = node.name, .aliases = aliasesOf(node), .machine = localhostOf(node)});
    }
}

std::vector<std::string> NodeNames::at(const NodeSpec& asking, const Endpoint& place) const
{
    const bool isOwn = place.port == asking.webPort || place.port == kindOf(asking.kind).otherPort;
    if (isOwn && m_aliases.isItself(asking.name, localhostOf(asking), place))
        return {asking.name};
    std::vector<std::string> out;
    for (const Endpoint& one : m_aliases.find(localhostOf(asking), place))
        out.push_back(one.host);
    if (out.empty() && m_nodes.contains(place.host))
        out.push_back(place.host);
    return out;
}

std::vector<std::string> NodeNames::at(const NodeSpec& asking, const std::string& place) const
{
    const auto parts = splitHostPort(place);
    const auto port = parts ? names_detail::portOf(parts->second) : std::nullopt;
    return at(asking, Endpoint{.host = parts ? parts->first : place, .port = port.value_or(0)});
}

std::vector<HostAlias> aliasesOf(const NodeSpec& node)
{
    std::vector<std::uint16_t> own{node.webPort};
    if (const auto other = kindOf(node.kind).otherPort; other != 0)
        own.push_back(other);
    std::vector<HostAlias> out;
    for (const std::string& name : node.names) {
        auto alias = readAlias(name);
        if (!alias)
            continue; // the loader has already reported it
        if (alias->port == 0) {
            for (const auto port : own)
                out.push_back({.name = alias->name, .port = port, .inside = port});
        }
        if (alias->inside == 0)
            alias->inside = std::ranges::find(own, alias->port) != own.end() ? alias->port : node.webPort;
        out.push_back(*alias);
    }
    return out;
}

} // namespace halab::lab
