#include "lab/live/real_evidence.h"

#include "base/i18n.h"
#include "exercise/incident.h"
#include "host/vocabulary.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

std::string describeProcessState(NodeState state)
{
    return state == NodeState::Paused ? I18n::tr("the process is frozen") : I18n::tr("the process is not running");
}

NodeView toPlannedNode(const NodeView& node, const Evidence& evidence, bool hasSockets)
{
    const auto& events = evidence.events();
    NodeView out;
    out.name = node.name;
    out.kind = node.kind;
    out.state = NodeState::Running;
    out.address = node.address;
    if (const auto* spec = evidence.exercise().node(node.name)) {
        out.stateText = formatText(I18n::tr("port %1"), {std::to_string(spec->webPort)});
        // A process that is down has no socket, and another form of address would give that away.
        if (hasSockets && node.webUrl.empty() && spec->publish.contains(spec->webPort))
            out.address = "127.0.0.1:" + std::to_string(spec->publish.at(spec->webPort));
    }
    out.ownAddress = node.ownAddress;
    out.addressNote = node.addressNote;
    out.machine = node.machine;
    out.webUrl = hasSockets ? "http://" + out.address + '/' : ""; // also for a process that is down
    out.isGuest = node.isGuest;
    out.isPlanOnly = true;
    const auto& ready = events.of(kind::labReady);
    if (ready.empty() || node.state == NodeState::Running || node.state == NodeState::Settling)
        return out;
    const auto inspectsNode = [&](const Event& event) { return event.fieldText("what").starts_with(node.name + '/'); };
    const bool isNew = node.stateSince >= ready.front().at || node.state == NodeState::Starting;
    if (isNew || events.last(kind::uiOpened, inspectsNode) != nullptr) {
        out.state = node.state;
        out.stateText = isNew ? node.stateText : describeProcessState(node.state);
    }
    return out;
}

} // namespace

bool isRealEvidence(const Event& event)
{
    static constexpr auto kinds =
        std::to_array<std::string_view>({kind::log, kind::labReady, kind::labPace, kind::stepStarted, kind::stepPassed,
            kind::checkChanged, kind::uiOpened, kind::configReloaded, kind::nodeReady, kind::nodeFailed});
    const auto actor = field::actor(event);
    return actor == "student" || actor == "solve" || std::ranges::contains(kinds, event.kind);
}

void reduceToPlan(Snapshot& snapshot, const Evidence& evidence)
{
    for (auto& node : snapshot.nodes)
        node = toPlannedNode(node, evidence, snapshot.runtime != "simulated");
    auto links = evidence.exercise().incident->plannedLinks;
    for (auto& link : links) {
        for (const auto& actual : snapshot.links) { // these lack the faults of the setup
            if (actual.from != link.from || actual.to != link.to || actual.layer != link.layer)
                continue;
            link.cut = actual.cut;
            link.degraded = actual.degraded;
            link.fault = actual.fault;
        }
    }
    snapshot.links = std::move(links);
    auto& guide = snapshot.guide;
    const auto plan = evidence.exercise().controls == Controls::Terminal
        ? ""
        : I18n::tr("This is the plan of the system. It does not show what works.");
    guide.narration = guide.playing ? I18n::tr("The lab repeats the outage. A change ends the drill.") : plan;
    guide.narrationNumber = guide.playing ? 2 : 1;
    for (auto& step : guide.steps) {
        step.trialRuns.reset();
        for (auto& hint : step.hints)
            hint.due = hint.due && !guide.playing && std::ranges::none_of(step.checks, &CheckView::running);
    }
}

} // namespace halab::lab
