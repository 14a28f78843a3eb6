#include "drill/damage.h"

#include <algorithm>

namespace halab::lab::drill {

Names nodesOf(const Cluster& cluster, NodeKind kind)
{
    Names out;
    for (const NodeSpec& node : cluster.nodes)
        if (node.start && node.kind == kind)
            out.push_back(node.name);
    return out;
}

Names nodesAt(const Cluster& cluster, bool isZone, const std::string& place)
{
    Names out;
    for (const NodeSpec& node : cluster.nodes) {
        const MachineSpec* machine = cluster.site.machine(node.machine);
        if (node.start && machine != nullptr && (isZone ? machine->zone : machine->name) == place)
            out.push_back(node.name);
    }
    return out;
}

const NodeSpec* nodeNamed(const Cluster& cluster, const std::string& name)
{
    const auto found = std::ranges::find(cluster.nodes, name, &NodeSpec::name);
    return found == cluster.nodes.end() ? nullptr : &*found;
}

Damage::Damage(const Cluster& cluster, const std::vector<Failure>& failures)
{
    using Kind = Failure::Kind;
    for (const Failure& failure : failures) {
        const bool isZone = failure.kind == Kind::ZoneOff || failure.kind == Kind::ZonesApart;
        const Names& names = failure.names;
        switch (failure.kind) {
        case Kind::Kill:
            killed.insert(names.front());
            break;
        case Kind::Stop:
        case Kind::Pause:
            gone.insert(names.front());
            break;
        case Kind::Restart:
            away.insert(names.front());
            break;
        case Kind::MachineOff:
        case Kind::ZoneOff:
            std::ranges::copy(nodesAt(cluster, isZone, names.front()), std::inserter(killed, killed.end()));
            break;
        case Kind::MachinesApart:
        case Kind::ZonesApart:
            for (const std::string& one : nodesAt(cluster, isZone, names.front()))
                for (const std::string& other : nodesAt(cluster, isZone, names.back()))
                    cut.insert(std::minmax(one, other));
            break;
        case Kind::Cut:
            cut.insert(std::minmax(names.front(), names.back()));
            break;
        case Kind::FailingReceiver:
            refusing.insert(names.front());
            break;
        case Kind::RestartInTurn: // one server is always up
        case Kind::BlockUdp:
        case Kind::SlowReceiver:
            break;
        }
    }
    gone.insert(killed.begin(), killed.end());
    away.insert(gone.begin(), gone.end());
}

} // namespace halab::lab::drill
