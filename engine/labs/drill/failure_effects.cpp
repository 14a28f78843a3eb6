#include "drill/failure_effects.h"

#include <algorithm>

namespace halab::drill {

DrillNodeNames nodesOf(const DrillCluster& cluster, lab::NodeKind kind)
{
    DrillNodeNames out;
    for (const lab::NodeSpec& node : cluster.nodes)
        if (node.start && node.kind == kind)
            out.push_back(node.name);
    return out;
}

DrillNodeNames nodesAt(const DrillCluster& cluster, bool isZone, const std::string& machineOrZone)
{
    DrillNodeNames out;
    for (const lab::NodeSpec& node : cluster.nodes) {
        const lab::MachineSpec* machine = cluster.site.machine(node.machine);
        if (node.start && machine != nullptr && (isZone ? machine->zone : machine->name) == machineOrZone)
            out.push_back(node.name);
    }
    return out;
}

const lab::NodeSpec* nodeNamed(const DrillCluster& cluster, const std::string& name)
{
    const auto found = std::ranges::find(cluster.nodes, name, &lab::NodeSpec::name);
    return found == cluster.nodes.end() ? nullptr : &*found;
}

bool restartsEveryPrometheus(const DrillCluster& cluster, const std::vector<DrillFailure>& failures)
{
    return std::ranges::all_of(nodesOf(cluster, lab::NodeKind::Prometheus), [&](const std::string& node) {
        return std::ranges::any_of(failures, [&](const DrillFailure& failure) {
            return (failure.kind == DrillFailure::Kind::Restart ||
                       failure.kind == DrillFailure::Kind::RollingRestart) &&
                std::ranges::contains(failure.names, node);
        });
    });
}

FailureEffects::FailureEffects(const DrillCluster& cluster, const std::vector<DrillFailure>& failures)
{
    using Kind = DrillFailure::Kind;
    for (const DrillFailure& failure : failures) {
        const bool isZone = failure.kind == Kind::ZoneOff || failure.kind == Kind::ZonePartition;
        const DrillNodeNames& names = failure.names;
        switch (failure.kind) {
        case Kind::Kill:
            killed.insert(names.front());
            break;
        case Kind::Stop:
        case Kind::Pause:
            down.insert(names.front());
            break;
        case Kind::Restart:
            interrupted.insert(names.front());
            break;
        case Kind::MachineOff:
        case Kind::ZoneOff:
            std::ranges::copy(nodesAt(cluster, isZone, names.front()), std::inserter(killed, killed.end()));
            break;
        case Kind::MachinePartition:
        case Kind::ZonePartition:
            for (const std::string& node : nodesAt(cluster, isZone, names.front()))
                for (const std::string& other : nodesAt(cluster, isZone, names.back()))
                    cutLinks.insert(std::minmax(node, other));
            break;
        case Kind::Cut:
            cutLinks.insert(std::minmax(names.front(), names.back()));
            break;
        case Kind::FailingReceiver:
            failingReceivers.insert(names.front());
            break;
        case Kind::RollingRestart: // one server is always up
        case Kind::BlockUdp:
        case Kind::SlowReceiver:
            break;
        }
    }
    down.insert(killed.begin(), killed.end());
    interrupted.insert(down.begin(), down.end());
}

bool FailureEffects::cutsGossip(const DrillCluster& cluster) const
{
    const DrillNodeNames alertmanagers = nodesOf(cluster, lab::NodeKind::Alertmanager);
    return std::ranges::any_of(cutLinks, [&](const auto& ends) {
        return std::ranges::contains(alertmanagers, ends.first) && std::ranges::contains(alertmanagers, ends.second);
    });
}

} // namespace halab::drill
