#include "drill/cues.h"

#include "base/json.h"
#include "base/rfc3339.h"
#include "cluster/nodes/faults.h"
#include "drill/damage.h"
#include "host/world.h"

#include <algorithm>

namespace halab::lab::drill {

namespace cues_detail {

constexpr Duration firstSilence = std::chrono::seconds{20};
constexpr Duration laterSilence = std::chrono::minutes{1}; ///< Counted from the start of the failures.
constexpr int refusal = 503;

std::string silenceOf(std::size_t alert)
{
    const Time start = SimulatedOptions().start;
    json::Writer out;
    out.beginObject().key("matchers").beginArray().beginObject();
    out.field("name", numberLabel).field("value", std::to_string(alert)).field("isRegex", false);
    out.endObject().endArray();
    out.field("startsAt", formatRfc3339Milli(start))
        .field("endsAt", formatRfc3339Milli(start + std::chrono::hours{24}));
    out.field("createdBy", "halab drill").field("comment", std::to_string(alert)).endObject();
    return out.take();
}

/// Returns the lab commands that inject `failure`.
std::vector<LabCommand> commandsOf(const Cluster& cluster, const Failure& failure)
{
    using Kind = Failure::Kind;
    const std::string& name = failure.names.front();
    const auto command = [](std::string fault, const std::string& node, const std::string& other = {}) {
        return LabCommand{.fault = std::move(fault), .node = node, .other = other};
    };
    std::vector<LabCommand> out;
    switch (failure.kind) {
    case Kind::Kill:
    case Kind::Stop:
    case Kind::Pause:
        return {command(std::string(wordOf(failure.kind)), name)};
    case Kind::Restart:
    case Kind::RestartInTurn:
        for (const std::string& node : failure.names)
            out.push_back({.fault = "restart.slow", .node = node, .other = {}, .by = restartTakes});
        break;
    case Kind::MachineOff:
        return {{.fault = "machine.off", .node = {}, .other = {}, .place = name}};
    case Kind::ZoneOff:
        return {{.fault = "zone.off", .node = {}, .other = {}, .place = name}};
    case Kind::MachinesApart:
    case Kind::ZonesApart:
    case Kind::Cut:
        for (const auto& [one, other] : Damage(cluster, {failure}).cut)
            out.push_back(command("partition", one, other));
        break;
    case Kind::BlockUdp:
        for (const std::string& one : failure.names)
            for (const std::string& other : failure.names)
                if (one < other)
                    out.push_back(command("block.udp", one, other));
        break;
    case Kind::SlowReceiver:
        return {{.fault = "receiver.slow", .node = name, .other = {}, .by = failure.span}};
    case Kind::FailingReceiver:
        return {{.fault = "receiver.fail", .node = name, .other = {}, .number = refusal}};
    }
    return out;
}

/// Schedules the silences of the test alerts. Each is posted to a single Alertmanager, as a user would do.
void addSilences(const Scenario& scenario, const Run& run, std::vector<Cue>& out)
{
    for (std::size_t i = 0; i < scenario.alerts.size(); ++i) {
        const bool isLater = scenario.alerts[i].part == TestAlert::Part::SilencedLater;
        if (!isLater && scenario.alerts[i].part != TestAlert::Part::Silenced)
            continue;
        Names nodes = nodesOf(scenario.cluster, NodeKind::Alertmanager);
        const Damage damage(scenario.cluster, run.failures);
        std::erase_if(nodes, [&](const std::string& node) { return isLater && damage.gone.contains(node); });
        if (!nodes.empty())
            out.push_back({.at = isLater ? run.at + laterSilence : firstSilence,
                .command = {.fault = {}, .node = nodes.front(), .other = {}},
                .silence = silenceOf(i)});
    }
}

} // namespace cues_detail

std::vector<Cue> cuesOf(const Scenario& scenario, const Run& run)
{
    std::vector<Cue> out;
    cues_detail::addSilences(scenario, run, out);
    for (const Failure& failure : run.failures) {
        Duration at = run.at;
        for (LabCommand& command : cues_detail::commandsOf(scenario.cluster, failure)) {
            out.push_back({.at = at, .command = command});
            at += failure.kind == Failure::Kind::RestartInTurn ? failure.span : Duration{};
            command.fault = faultNamed(command.fault)->undo;
            if (run.end > run.until && !command.fault.empty())
                out.push_back({.at = run.until, .command = command});
        }
    }
    std::ranges::stable_sort(out, {}, &Cue::at);
    return out;
}

} // namespace halab::lab::drill
