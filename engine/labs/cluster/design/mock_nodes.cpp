#include "cluster/design/mock_nodes.h"

#include "base/append_unique.h"
#include "base/ascii.h"
#include "base/i18n.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/kinds.h"
#include "host/kernel/aliases.h"

namespace halab::lab {

std::string claimNodeName(std::string_view preferred, std::set<std::string>& taken, std::size_t lengthMax)
{
    const auto isAllowed = [](char c) { return isAsciiWordCharacter(c) || c == '-' || c == '.'; };
    std::string stem;
    static constexpr std::size_t suffixLength = 20; // Pod names differ in their last characters.
    std::string shorter(preferred);
    if (shorter.size() > lengthMax)
        shorter.replace(lengthMax - suffixLength - 1, shorter.size() - lengthMax + 1, " ");
    for (const char c : shorter)
        if (isAllowed(c) || (!stem.empty() && stem.back() != '-'))
            stem += isAllowed(c) ? c : '-';
    stem.erase(0, stem.find_first_not_of("-_."));
    while (stem.ends_with('-') || stem.ends_with('.'))
        stem.pop_back();
    if (stem.empty() || IpAddress::parse(stem) || isRole(stem) || stem == "student" || stem == "localhost")
        stem = "node" + (stem.empty() ? stem : "-" + stem);
    std::string name = stem;
    for (int n = 2; !taken.insert(name).second; ++n)
        name = stem + "-" + std::to_string(n);
    return name;
}

std::string formatNodeAlias(const NodeSpec& node, const Endpoint& endpoint, std::uint16_t nodePort)
{
    std::string host = kernel::HostAliasTable::isLocalhost(endpoint.host) ? "localhost" : endpoint.host;
    if (endpoint.port == 0)
        return host;
    if (host.contains(':'))
        host = "[" + host + "]";
    const bool isNativePort = endpoint.port == node.webPort || endpoint.port == kindOf(node.kind).secondaryPort;
    const std::string name = host + ":" + std::to_string(endpoint.port);
    return nodePort == (isNativePort ? endpoint.port : node.webPort) ? name : name + ":" + std::to_string(nodePort);
}

void addNodeAlias(NodeSpec& node, const std::string& name) { appendUnique(node.names, name); }

NodeSpec makeMockNode(NodeKind kind, std::string_view name, std::set<std::string>& taken)
{
    NodeSpec node;
    node.kind = kind;
    node.webPort = kindOf(kind).webPort;
    node.name = claimNodeName(name, taken);
    return node;
}

void addServiceAlias(NodeSpec& receiver, const NotificationEndpoint& service)
{
    const auto nodePort = service.isMail() ? kindOf(NodeKind::Receiver).secondaryPort : receiver.webPort;
    if (service.endpoint.host != receiver.name || service.endpoint.port != nodePort)
        addNodeAlias(receiver, formatNodeAlias(receiver, service.endpoint, nodePort));
}

void addTargetAliases(NodeSpec& target, const std::vector<Endpoint>& endpoints)
{
    std::set<std::string> known(target.names.begin(), target.names.end());
    for (const Endpoint& endpoint : endpoints)
        if (endpoint.host != target.name || endpoint.port != target.webPort)
            if (auto alias = formatNodeAlias(target, endpoint, target.webPort); known.insert(alias).second)
                target.names.push_back(std::move(alias));
}

std::string formatTargetCount(std::size_t count)
{
    return I18n::tr("%n target|%n targets", nullptr, static_cast<int>(count));
}

std::string describeJobTargets(const std::string& job, const std::vector<Endpoint>& endpoints)
{
    return endpoints.size() == 1 ? endpoints.front().toString()
                                 : formatText(I18n::tr("%1 of the job %2"), {formatTargetCount(endpoints.size()), job});
}

} // namespace halab::lab
