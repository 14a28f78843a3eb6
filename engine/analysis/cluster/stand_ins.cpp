#include "analysis/cluster/stand_ins.h"

#include "analysis/cluster/server_node.h"
#include "base/text.h"
#include "base/words.h"
#include "cluster/nodes/kinds.h"
#include "host/address.h"
#include "host/kernel/aliases.h"

#include <algorithm>

namespace halab::deploy {

namespace stand_ins_detail {

using lab::NodeKind, lab::NodeSpec;

constexpr std::size_t receiversMax = 8, targetNodesMax = 5;

NodeSpec make(NodeKind kind, std::string_view name, std::set<std::string>& taken)
{
    NodeSpec node;
    node.kind = kind;
    node.webPort = lab::kindOf(kind).webPort;
    node.name = nodeName(name, taken);
    return node;
}

/// Returns `host` if it is a simple name such as "webhook". Returns `fallback` for "localhost", addresses and dotted
/// names.
std::string wordFor(const std::string& host, const std::string& otherwise)
{
    const bool isWord =
        host.find('.') == std::string::npos && host.find(':') == std::string::npos && host != "localhost";
    return isWord ? host : otherwise;
}

bool isMail(const lab::ServicePlace& service) { return service.integration == "email"; }

/// Returns the distinct hosts of `services`, in order of first appearance.
std::vector<std::string> hostsOf(const std::vector<lab::ServicePlace>& services)
{
    std::vector<std::string> hosts;
    for (const lab::ServicePlace& service : services)
        if (std::ranges::find(hosts, service.place.host) == hosts.end())
            hosts.push_back(service.place.host);
    return hosts;
}

std::string counted(std::size_t count) { return Words::tr("%n target|%n targets", nullptr, static_cast<int>(count)); }

} // namespace stand_ins_detail

std::string nameWithPort(const lab::NodeSpec& node, const Endpoint& place, std::uint16_t inside)
{
    std::string host = kernel::Aliases::isLocalhost(place.host) ? "localhost" : place.host;
    if (place.port == 0)
        return host;
    if (host.find(':') != std::string::npos)
        host = "[" + host + "]";
    const bool isOwn = place.port == node.webPort || place.port == lab::kindOf(node.kind).otherPort;
    const std::string name = host + ":" + std::to_string(place.port);
    return inside == (isOwn ? place.port : node.webPort) ? name : name + ":" + std::to_string(inside);
}

void addName(lab::NodeSpec& node, const std::string& name)
{
    if (std::ranges::find(node.names, name) == node.names.end())
        node.names.push_back(name);
}

std::vector<lab::NodeSpec> receiversFor(
    const std::vector<lab::ServicePlace>& services, std::set<std::string>& taken, std::vector<std::string>& notes)
{
    using namespace stand_ins_detail;
    const auto hosts = hostsOf(services);
    // The remaining hosts share one node.
    const std::size_t own = hosts.size() > receiversMax ? receiversMax - 1 : hosts.size();
    std::vector<NodeSpec> out;
    bool speakPlainly = false;
    for (const lab::ServicePlace& service : services) {
        const std::string& host = service.place.host;
        const auto at = static_cast<std::size_t>(std::ranges::find(hosts, host) - hosts.begin());
        if (std::min(at, own) == out.size()) {
            const bool isShared = at == own;
            const auto word = isShared             ? std::string("other-services")
                : service.integration == "webhook" ? wordFor(host, "webhook")
                : isMail(service)                  ? std::string("mail")
                                                   : service.integration;
            out.push_back(make(NodeKind::Receiver, word, taken));
            out.back().plays = isShared ? std::to_string(hosts.size() - own) + " other services" : host;
            const std::vector<std::string> others(hosts.begin() + static_cast<std::ptrdiff_t>(own), hosts.end());
            notes.push_back(filled(Words::tr("%1 stands in for %2. It accepts everything, and nothing leaves this "
                                             "machine."),
                {out.back().name, isShared ? joined(others) : host}));
        }
        NodeSpec* const node = &out[std::min(at, own)];
        const auto inside = isMail(service) ? lab::kindOf(NodeKind::Receiver).otherPort : node->webPort;
        if (host != node->name || service.place.port != inside)
            addName(*node, nameWithPort(*node, service.place, inside));
        speakPlainly = speakPlainly || service.place.port == 443 || isMail(service);
    }
    if (speakPlainly)
        notes.push_back(Words::tr("Stand-ins have no certificates, so nodes connect to them without TLS."));
    return out;
}

std::vector<lab::NodeSpec> targetsFor(const std::map<std::string, std::vector<Endpoint>>& jobs,
    std::set<std::string>& taken, std::vector<std::string>& notes)
{
    using namespace stand_ins_detail;
    std::vector<NodeSpec> out;
    std::size_t others = 0;
    for (const auto& [job, places] : jobs) {
        const bool isOther = jobs.size() > targetNodesMax && out.size() + 1 >= targetNodesMax;
        if (!isOther || others == 0) {
            const std::string word = isOther ? "other-targets"
                : places.size() == 1         ? wordFor(places.front().host, job)
                                             : job;
            out.push_back(make(NodeKind::Target, word, taken));
            out.back().plays = places.size() == 1
                ? places.front().toString()
                : filled(Words::tr("%1 of the job %2"), {counted(places.size()), job});
        }
        NodeSpec& node = out.back();
        for (const Endpoint& place : places)
            if (place.host != node.name || place.port != node.webPort)
                addName(node, nameWithPort(node, place, node.webPort));
        others += isOther ? places.size() : 0;
        if (isOther)
            node.plays = filled(Words::tr("%1 of other jobs"), {counted(others)});
    }
    for (const NodeSpec& node : out)
        notes.push_back(
            filled(Words::tr("%1 stands in for %2. It answers scrapes until you stop it, without the real metrics."),
                {node.name, node.plays}));
    return out;
}

} // namespace halab::deploy
