#include "base/durations.h"
#include "base/gotext.h"
#include "base/i18n.h"
#include "base/ordinary_forms.h"
#include "cli/console/shared_commands.h"
#include "cluster/nodes/faults.h"
#include "common/alert_labels.h"
#include "common/terminal.h"
#include "exercise/exercise.h"
#include "exercise/snapshot.h"
#include "lab/runner/posted_alerts.h"

#include <QByteArray>

#include <algorithm>

namespace halab::app {

namespace {

using FaultTarget = lab::FaultDefinition::Target;

bool hasKubernetes(const lab::Exercise& exercise)
{
    return std::ranges::contains(exercise.nodes, lab::NodeKind::Kubernetes, &lab::NodeSpec::kind);
}

bool acceptsSeveralNodes(const lab::FaultDefinition& fault)
{
    return fault.target == FaultTarget::Node && fault.parameter.key.empty();
}

/// Returns the syntax of a fault's arguments, such as "NODE NODE PORT".
std::string faultArguments(const lab::FaultDefinition& fault)
{
    std::string out = fault.target == FaultTarget::Pair ? "NODE NODE"
        : fault.target == FaultTarget::Zone             ? "ZONE"
        : fault.target == FaultTarget::Machine          ? "MACHINE"
                                                        : "NODE";
    if (fault.parameter.key.empty())
        return out;
    return out + " " +
        (fault.parameter.isDuration ? "DURATION" : QByteArray(fault.parameter.key.data()).toUpper().toStdString());
}

/// Returns an error with a suggestion unless the first `count` arguments name nodes.
Status requireNodeNames(const CommandCall& call, std::size_t count)
{
    // In a cluster, the session also knows the nodes that were removed, and says so.
    for (std::size_t i = 0; i < count && !call.session.exercise().isCluster(); ++i)
        HALAB_TRY(call.findNode(call.words[i]));
    return {};
}

CommandResponse runFaultCommand(const lab::FaultDefinition& fault, const CommandCall& call)
{
    const auto& words = call.words;
    const std::size_t targetCount = fault.target == FaultTarget::Pair ? 2
        : acceptsSeveralNodes(fault)                                  ? std::max<std::size_t>(words.size(), 1)
                                                                      : 1;
    if (words.size() != targetCount + (fault.parameter.key.empty() ? 0 : 1))
        return call.usageError();
    HALAB_TRY(requireNodeNames(call, fault.targetsMachineOrZone() ? 0 : targetCount));
    lab::LabCommand command{.fault = std::string(fault.keyword), .node = {}, .otherNode = {}};
    if (fault.target == FaultTarget::Pair)
        command.otherNode = words[1];
    if (!fault.parameter.key.empty())
        HALAB_TRY(toCommandResponse(lab::parseFaultParameter(fault, words.back(), command)));
    for (std::size_t i = 0; i < (acceptsSeveralNodes(fault) ? words.size() : 1); ++i) {
        (fault.targetsMachineOrZone() ? command.machineOrZone : command.node) = words[i];
        HALAB_TRY(call.perform(command));
    }
    return {};
}

/// Reads one setting of `link`, such as "delay=500ms". Returns false if it is invalid.
bool parseLinkSetting(const std::string& word, LinkFaults& link)
{
    constexpr Duration delayMax = std::chrono::hours{1};
    const auto equals = std::min(word.find('='), word.size());
    const auto name = word.substr(0, equals), value = word.substr(std::min(equals + 1, word.size()));
    if (name == "delay" || name == "jitter") {
        const auto duration = parseAnyDuration(value);
        (name == "delay" ? link.delay : link.jitter) = duration.value_or(Duration::zero());
        return duration && *duration >= Duration::zero() && *duration <= delayMax;
    }
    if (name == "loss" || name == "duplication") {
        auto& probability = name == "loss" ? link.loss : link.duplication;
        return goParseFloat(value, probability) && probability >= 0 && probability <= 1;
    }
    link.cut = true;
    return word == "cut";
}

CommandResponse runLinkCommand(const CommandCall& call)
{
    if (call.words.size() < 3)
        return call.usageError();
    HALAB_TRY(requireNodeNames(call, 2));
    lab::LabCommand command{.fault = "link", .node = call.words[0], .otherNode = call.words[1]};
    for (std::size_t i = 2; i < call.words.size(); ++i)
        if (!parseLinkSetting(call.words[i], command.link))
            return rejectCommand("“" + call.words[i] +
                "” is no setting of a link. Use cut, delay=500ms, jitter=100ms, loss=0.3 or duplication=0.3.");
    return call.perform(command);
}

/// Posts an alert to all Alertmanagers and keeps resending it, as a Prometheus would.
CommandResponse runFireCommand(const CommandCall& call)
{
    const auto labels = readNamedAlert(call.text);
    if (!labels)
        return rejectCommand(call.usageError().error().message + " In this line, " + labels.error().message + ".");
    const lab::PostedAlert alert{.nodes = call.command.nodeNames(call.session.exercise()), .labels = *labels};
    if (alert.nodes.empty())
        return rejectCommand("This lab has no Alertmanager that could take the alert.");
    const auto fired = call.session.fire(alert, [](const Status& status) {
        if (!status)
            terminal::lines("", status.error().message + ".");
    });
    return fired ? CommandResponse() : rejectCommand(fired.error().message + ".");
}

CommandResponse runResolveCommand(const CommandCall& call)
{
    if (call.words.size() != 1)
        return call.usageError();
    bool found = false;
    for (const auto& alert : call.session.snapshot().manualAlerts) {
        const auto name = alert.labels.find("alertname");
        if (name == alert.labels.end() || name->second != call.words.front())
            continue;
        HALAB_TRY(toCommandResponse(call.session.resolve(alert.id)));
        found = true;
    }
    return found ? CommandResponse()
                 : rejectCommand("No alert “" + call.words.front() + "” that you have fired is still firing.");
}

CommandResponse runApplyCommand(const CommandCall& call)
{
    const auto node = call.node();
    HALAB_TRY(node);
    return call.perform({.fault = "reload", .node = (*node)->name, .otherNode = {}});
}

} // namespace

void addFaultCommands(CommandSet& commands)
{
    using Command = ConsoleCommand;
    for (const auto& fault : lab::faults()) {
        if (fault.target == FaultTarget::File || fault.target == FaultTarget::Flags)
            continue; // `edit`, `set` and `flag` cause these
        const bool isLink = fault.target == FaultTarget::Link;
        const bool isPodFault = std::ranges::contains(lab::faults(), fault.keyword, &lab::FaultDefinition::podKeyword);
        commands.add({.name = std::string(fault.keyword),
            .arguments = isLink ? "FROM TO SETTING …" : faultArguments(fault),
            .summary = isLink
                ? "Changes one direction of a link: cut, delay=500ms, jitter=100ms, loss=0.3, duplication=0.3."
                : I18n::tr(fault.tooltip.data()),
            .group = Command::Group::Faults,
            .scope = isPodFault ? hasKubernetes : nullptr,
            .completion = fault.target == FaultTarget::Machine ? Command::Completion::Machines
                : fault.target == FaultTarget::Zone            ? Command::Completion::Zones
                                                               : Command::Completion::Nodes,
            .nodeKinds = fault.requiredNodeKind ? std::vector{*fault.requiredNodeKind} : std::vector<lab::NodeKind>(),
            .run = [&fault, isLink](const CommandCall& call) {
                return isLink ? runLinkCommand(call) : runFaultCommand(fault, call);
            }});
    }
    commands.add({.name = "fire",
        .arguments = "NAME [LABEL=VALUE …]",
        .summary = "Sends this alert to all Alertmanagers, and again each minute.",
        .group = Command::Group::Faults,
        .nodeKinds = {lab::NodeKind::Alertmanager},
        .run = runFireCommand});
    commands.add({.name = "resolve",
        .arguments = "NAME",
        .summary = "Ends the alerts of this name that you have fired.",
        .group = Command::Group::Faults,
        .nodeKinds = {lab::NodeKind::Alertmanager},
        .run = runResolveCommand});
    commands.add({.name = "apply",
        .summary = "Applies the changed manifests, as kubectl apply does.",
        .group = Command::Group::Configuration,
        .nodeKinds = {lab::NodeKind::Kubernetes},
        .run = runApplyCommand});
}

} // namespace halab::app
