#include "cluster/nodes/link_fault_controller.h"

#include "cluster/nodes/fleet.h"
#include "host/vocabulary.h"

namespace halab::lab {

namespace {

/// Returns "cut", "healthy" or "bad" for the `state` field of a link.changed event. Exercises match on that field.
std::string linkStateKeyword(const LinkFaults& faults)
{
    return faults.cut ? "cut" : faults.isHealthy() ? "healthy" : "bad";
}

} // namespace

Status LinkFaultController::set(const std::string& from, const std::string& to, const LinkFaults& faults, Actor by)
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
        m_linksWithHiddenFaults.emplace(from, to);
    else
        m_linksWithHiddenFaults.erase({from, to});
    m_studentHost.trace().record(kind::linkChanged, linkChangedFields(from, to, faults, by));
    return {};
}

Status LinkFaultController::setBothDirections(
    const std::string& first, const std::string& second, const LinkFaults& faults, Actor by)
{
    HALAB_TRY(set(first, second, faults, by));
    return set(second, first, faults, by);
}

Status LinkFaultController::block(
    const std::string& first, const std::string& second, std::optional<std::uint16_t> port, Actor by)
{
    constexpr std::size_t portsMax = 100;
    for (const auto& [from, to] : {std::pair{first, second}, std::pair{second, first}}) {
        auto faults = m_world.links().asSet(from, to);
        if (port)
            faults.blockedPorts.insert(*port);
        else
            faults.blocksUdp = true;
        if (faults.blockedPorts.size() > portsMax)
            return fail(ErrorKind::Limit,
                "too many ports of this link are blocked (limit: " + std::to_string(portsMax) + "); restore it first");
        HALAB_TRY(set(from, to, faults, by));
    }
    return {};
}

LinkFaults LinkFaultController::visibleFaults(const std::string& from, const std::string& to) const
{
    return m_linksWithHiddenFaults.contains({from, to}) ? LinkFaults{} : m_world.links().asSet(from, to);
}

std::string describeBlockedTraffic(const LinkFaults& faults)
{
    std::string out = faults.blocksUdp ? "UDP" : "";
    for (const auto port : faults.blockedPorts)
        out += (out.empty() ? "port " : ", port ") + std::to_string(port);
    for (const auto port : faults.blockedTcpPorts)
        out += (out.empty() ? "TCP " : ", TCP ") + std::to_string(port);
    return out;
}

Fields linkChangedFields(const std::string& from, const std::string& to, const LinkFaults& faults, Actor by)
{
    Fields out{{"from", from}, {"to", to}, {"state", linkStateKeyword(faults)}, {"cut", faults.cut},
        {"delay", seconds(faults.delay)}, {"jitter", seconds(faults.jitter)}, {"loss", faults.loss},
        {"duplication", faults.duplication}, {"by", std::string(actorName(by))}};
    if (auto blocked = describeBlockedTraffic(faults); !blocked.empty())
        out.emplace_back("blocked", std::move(blocked));
    return out;
}

} // namespace halab::lab
