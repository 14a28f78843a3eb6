#include "cluster/nodes/wires.h"

#include "cluster/nodes/fleet.h"
#include "host/vocabulary.h"

namespace halab::lab {

namespace wires_detail {

/// Returns the value of the event's `state` field, which exercises match on.
std::string stateOf(const LinkFaults& faults) { return faults.cut ? "cut" : faults.isHealthy() ? "healthy" : "bad"; }

} // namespace wires_detail

Status Wires::set(const std::string& from, const std::string& to, const LinkFaults& faults, Actor by)
{
    for (const auto& name : {from, to}) {
        if (!m_world.host(name))
            return fail(ErrorKind::NotFound, "there is no node “" + name + "” in this lab");
    }
    if (from == to)
        return fail(ErrorKind::InvalidInput, "a link needs two different nodes, not " + from + " twice");
    m_world.links().set(from, to, faults);
    m_world.linksChanged();
    if (by == Actor::Setup)
        m_secret.emplace(from, to);
    else
        m_secret.erase({from, to});
    m_student.trace().record(kind::linkChanged, linkFields(from, to, faults, by));
    return {};
}

Status Wires::setBoth(const std::string& one, const std::string& other, const LinkFaults& faults, Actor by)
{
    HALAB_TRY(set(one, other, faults, by));
    return set(other, one, faults, by);
}

Status Wires::block(const std::string& one, const std::string& other, std::optional<std::uint16_t> port, Actor by)
{
    constexpr std::size_t portsMax = 100;
    for (const auto& [from, to] : {std::pair{one, other}, std::pair{other, one}}) {
        auto faults = m_world.links().asSet(from, to);
        if (port)
            faults.blockedPorts.insert(*port);
        else
            faults.blocksUdp = true;
        if (faults.blockedPorts.size() > portsMax)
            return fail(ErrorKind::Limit, "too many ports of this link are blocked; restore it first");
        HALAB_TRY(set(from, to, faults, by));
    }
    return {};
}

LinkFaults Wires::shown(const std::string& from, const std::string& to) const
{
    return m_secret.contains({from, to}) ? LinkFaults{} : m_world.links().asSet(from, to);
}

std::string blockedIn(const LinkFaults& faults)
{
    std::string out = faults.blocksUdp ? "UDP" : "";
    for (const auto port : faults.blockedPorts)
        out += (out.empty() ? "port " : ", port ") + std::to_string(port);
    for (const auto port : faults.blockedTcpPorts)
        out += (out.empty() ? "TCP " : ", TCP ") + std::to_string(port);
    return out;
}

Fields linkFields(const std::string& from, const std::string& to, const LinkFaults& faults, Actor by)
{
    Fields out{{"from", from}, {"to", to}, {"state", wires_detail::stateOf(faults)}, {"cut", faults.cut},
        {"delay", seconds(faults.delay)}, {"jitter", seconds(faults.jitter)}, {"loss", faults.loss},
        {"duplication", faults.duplication}, {"by", std::string(actorName(by))}};
    if (auto blocked = blockedIn(faults); !blocked.empty())
        out.emplace_back("blocked", std::move(blocked));
    return out;
}

} // namespace halab::lab
