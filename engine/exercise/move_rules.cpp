#include "exercise/move_rules.h"

#include <algorithm>

namespace halab::lab {

bool MoveRules::allows(const LabCommand& command) const
{
    const auto has = [](const std::vector<std::string>& names, const std::string& name) {
        return std::ranges::count(names, name) > 0;
    };
    return (allowedMoves.empty() || has(allowedMoves, command.fault)) && !has(protectedNodes, command.node) &&
        !has(protectedNodes, command.otherNode) &&
        !has(command.fault.starts_with("zone.") ? protectedZones : protectedMachines, command.machineOrZone);
}

} // namespace halab::lab
