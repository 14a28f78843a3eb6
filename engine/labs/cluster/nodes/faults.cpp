#include "cluster/nodes/faults.h"

#include "base/durations.h"
#include "base/i18n.h"
#include "base/ordinary_forms.h"
#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kinds.h"
#include "exercise/move_rules.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <charconv>

namespace halab::lab {

namespace {

Error invalidParameterError(const FaultDefinition& fault)
{
    const auto& value = fault.parameter;
    auto text = value.isDuration ? formatText(I18n::tr("The value must be a duration such as %1, of at most %2"),
                                       {value.defaultText, formatDuration(std::chrono::seconds{value.max})})
                                 : formatText(I18n::tr("The value must be a number such as %1, from %2 to %3"),
                                       {value.defaultText, std::to_string(value.min), std::to_string(value.max)});
    return {.kind = ErrorKind::InvalidInput, .message = std::move(text), .file = {}};
}

} // namespace

const FaultDefinition* faultNamed(std::string_view keyword)
{
    const auto definitions = faults();
    const auto found = std::ranges::find(definitions, keyword, &FaultDefinition::keyword);
    return found == definitions.end() ? nullptr : &*found;
}

bool changesConfiguration(const LabCommand& command)
{
    const auto* fault = faultNamed(command.fault);
    return fault && (fault->target == FaultDefinition::Target::File || fault->target == FaultDefinition::Target::Flags);
}

bool FaultDefinition::undoesAnother() const
{
    return std::ranges::contains(faults(), keyword, &FaultDefinition::undoKeyword);
}

FaultDefinition::Loads configurationLoadedBy(const LabCommand& command)
{
    const auto* fault = faultNamed(command.fault);
    return fault != nullptr ? fault->loads : FaultDefinition::Loads::Nothing;
}

bool isAllowedMove(const MoveRules& rules, const LabCommand& command)
{
    const auto* fault = faultNamed(command.fault);
    const bool isZone = fault != nullptr && fault->target == FaultDefinition::Target::Zone;
    return (rules.allowedMoves.empty() || std::ranges::contains(rules.allowedMoves, command.fault)) &&
        !std::ranges::contains(rules.protectedNodes, command.node) &&
        !std::ranges::contains(rules.protectedNodes, command.otherNode) &&
        !std::ranges::contains(isZone ? rules.protectedZones : rules.protectedMachines, command.machineOrZone);
}

bool isOffered(const FaultDefinition& fault, const Snapshot& lab, const LabCommand& command)
{
    if (fault.target == FaultDefinition::Target::Node || fault.target == FaultDefinition::Target::Clock) {
        const auto* node = lab.node(command.node);
        if (node == nullptr || !fault.isPossibleIn(node->state) ||
            (fault.requiredNodeKind && fault.requiredNodeKind != node->kind))
            return false;
        const auto machine = std::ranges::find(lab.site.machines, node->machine, &MachineView::name);
        if (machine != lab.site.machines.end() && machine->isOff && fault.records(kind::nodeStarted))
            return false;
    }
    return fault.wouldHaveEffect == nullptr || fault.wouldHaveEffect(lab, command);
}

Status validateNodeKind(const FaultDefinition& fault, const NodeSpec& node)
{
    if (!fault.requiredNodeKind || fault.requiredNodeKind == node.kind)
        return {};
    return fail(ErrorKind::InvalidInput,
        std::string(fault.keyword) + " needs a node of the kind " +
            std::string(kindOf(*fault.requiredNodeKind).keyword) + ", but " + node.name + " is of the kind " +
            std::string(kindOf(node.kind).keyword));
}

Status validateFaultParameter(const FaultDefinition& fault, const LabCommand& command)
{
    const double value = fault.parameter.isDuration ? seconds(command.duration) : command.number;
    if (fault.parameter.key.empty() || (value >= fault.parameter.min && value <= fault.parameter.max))
        return {};
    return std::unexpected(invalidParameterError(fault));
}

Status parseFaultParameter(const FaultDefinition& fault, std::string_view text, LabCommand& command)
{
    if (fault.parameter.isDuration) {
        const auto duration = parseAnyDuration(text);
        if (!duration)
            return std::unexpected(invalidParameterError(fault));
        command.duration = *duration;
    } else {
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), command.number);
        if (error != std::errc{} || end != text.data() + text.size())
            return std::unexpected(invalidParameterError(fault));
    }
    return validateFaultParameter(fault, command);
}

Fields faultEventFields(const LabCommand& command, Actor by)
{
    const FaultDefinition& fault = *faultNamed(command.fault);
    Fields out{{"fault", command.fault}, {"by", std::string(actorName(by))}};
    if (fault.targetsMachineOrZone())
        out.emplace_back("place", command.machineOrZone);
    else
        out.emplace_back("target", command.node);
    if (fault.target == FaultDefinition::Target::Pair || fault.target == FaultDefinition::Target::Link)
        out.emplace_back("other", command.otherNode);
    if (!fault.parameter.key.empty())
        out.emplace_back(
            "value", fault.parameter.isDuration ? formatDuration(command.duration) : std::to_string(command.number));
    return out;
}

LabCommand commandFromFaultEvent(const Event& event)
{
    return {.fault = event.fieldText("fault"),
        .node = event.fieldText("target"),
        .otherNode = event.fieldText("other"),
        .machineOrZone = event.fieldText("place")};
}

bool undoes(const Event& event, const Event& earlier)
{
    if (event.kind != kind::fault || earlier.kind != kind::fault)
        return false;
    const auto current = commandFromFaultEvent(event), before = commandFromFaultEvent(earlier);
    const auto* fault = faultNamed(before.fault);
    return fault && fault->undoKeyword == current.fault && current.machineOrZone == before.machineOrZone &&
        std::minmax(current.node, current.otherNode) == std::minmax(before.node, before.otherNode);
}

} // namespace halab::lab
