#include "drill/scheduled_actions.h"

#include "base/json.h"
#include "base/rfc3339.h"
#include "cluster/nodes/faults.h"
#include "drill/failure_effects.h"
#include "host/world.h"

#include <algorithm>

namespace halab::drill {

namespace {

constexpr Duration initialSilenceTime = std::chrono::seconds{20};
/// How long after the start of the injected failures the drill silences one of its test alerts (the alert with the role
/// SilencedLater).
constexpr Duration laterSilenceDelay = std::chrono::minutes{1};
constexpr int failingReceiverStatus = 503;

std::string makeSilenceJson(std::size_t alertIndex)
{
    const Time start = SimulatedOptions().start;
    json::Writer out;
    out.beginObject().key("matchers").beginArray().beginObject();
    out.field("name", alertIndexLabel).field("value", std::to_string(alertIndex)).field("isRegex", false);
    out.endObject().endArray();
    out.field("startsAt", formatRfc3339Milli(start))
        .field("endsAt", formatRfc3339Milli(start + std::chrono::hours{24}));
    out.field("createdBy", "halab drill").field("comment", std::to_string(alertIndex)).endObject();
    return out.take();
}

/// Returns the lab commands that inject `failure`.
std::vector<lab::LabCommand> faultCommands(const DrillCluster& cluster, const DrillFailure& failure)
{
    using Kind = DrillFailure::Kind;
    const std::string& name = failure.names.front();
    const auto command = [](std::string fault, const std::string& node, const std::string& other = {}) {
        return lab::LabCommand{.fault = std::move(fault), .node = node, .otherNode = other};
    };
    std::vector<lab::LabCommand> out;
    switch (failure.kind) {
    case Kind::Kill:
    case Kind::Stop:
    case Kind::Pause:
        return {command(std::string(keywordOf(failure.kind)), name)};
    case Kind::Restart:
    case Kind::RollingRestart:
        for (const std::string& node : failure.names)
            out.push_back({.fault = "restart.slow", .node = node, .otherNode = {}, .duration = restartDuration});
        break;
    case Kind::MachineOff:
        return {{.fault = "machine.off", .node = {}, .otherNode = {}, .machineOrZone = name}};
    case Kind::ZoneOff:
        return {{.fault = "zone.off", .node = {}, .otherNode = {}, .machineOrZone = name}};
    case Kind::MachinePartition:
    case Kind::ZonePartition:
    case Kind::Cut:
        for (const auto& [node, other] : FailureEffects(cluster, {failure}).cutLinks)
            out.push_back(command("partition", node, other));
        break;
    case Kind::BlockUdp:
        for (const std::string& node : failure.names)
            for (const std::string& other : failure.names)
                if (node < other)
                    out.push_back(command("block.udp", node, other));
        break;
    case Kind::SlowReceiver:
        return {{.fault = "receiver.slow", .node = name, .otherNode = {}, .duration = failure.delay}};
    case Kind::FailingReceiver:
        return {{.fault = "receiver.fail", .node = name, .otherNode = {}, .number = failingReceiverStatus}};
    }
    return out;
}

/// Schedules the silences of the test alerts. Each is posted to a single Alertmanager, as a user would do.
void addSilences(const Scenario& scenario, const DrillRun& run, std::vector<ScheduledAction>& out)
{
    for (std::size_t i = 0; i < scenario.alerts.size(); ++i) {
        const bool isLater = scenario.alerts[i].role == DrillTestAlert::Role::SilencedLater;
        if (!isLater && scenario.alerts[i].role != DrillTestAlert::Role::Silenced)
            continue;
        DrillNodeNames nodes = nodesOf(scenario.cluster, lab::NodeKind::Alertmanager);
        const FailureEffects effects(scenario.cluster, run.failures);
        std::erase_if(nodes, [&](const std::string& node) {
            return (isLater && effects.down.contains(node)) ||
                std::ranges::contains(scenario.unrelatedAlertmanagers, node);
        });
        if (!nodes.empty())
            out.push_back({.at = isLater ? run.failureStart + laterSilenceDelay : initialSilenceTime,
                .command = {.fault = {}, .node = nodes.front(), .otherNode = {}},
                .silenceJson = makeSilenceJson(i)});
    }
}

} // namespace

std::vector<ScheduledAction> scheduleActions(const Scenario& scenario, const DrillRun& run)
{
    std::vector<ScheduledAction> out;
    addSilences(scenario, run, out);
    for (const DrillFailure& failure : run.failures) {
        Duration at = run.failureStart;
        for (lab::LabCommand& command : faultCommands(scenario.cluster, failure)) {
            out.push_back({.at = at, .command = command});
            at += failure.kind == DrillFailure::Kind::RollingRestart ? failure.delay : Duration{};
            command.fault = lab::faultNamed(command.fault)->undoKeyword;
            if (run.end > run.failureEnd && !command.fault.empty())
                out.push_back({.at = run.failureEnd, .command = command});
        }
    }
    std::ranges::stable_sort(out, {}, &ScheduledAction::at);
    return out;
}

} // namespace halab::drill
