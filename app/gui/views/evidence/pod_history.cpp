#include "gui/views/evidence/pod_history.h"

#include "exercise/vocabulary.h"
#include "gui/kit/widgets/display_text.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <set>

namespace halab::app {

namespace {

enum class ContainerPhase { Down, Starting, Serving, Paused };

/// Returns the phase that a container enters with `event`, or std::nullopt if the event does not change it.
std::optional<ContainerPhase> containerPhaseAfter(const Event& event)
{
    if (event.kind == kind::nodeStopped || event.kind == kind::nodeKilled)
        return ContainerPhase::Down;
    if (event.kind == kind::nodeStarted)
        return ContainerPhase::Starting;
    if (event.kind == kind::nodeReady || event.kind == kind::nodeResumed)
        return ContainerPhase::Serving;
    return event.kind == kind::nodePaused ? std::optional(ContainerPhase::Paused) : std::nullopt;
}

LaneBand podBand(ContainerPhase phase, bool isReady)
{
    using enum LaneBand::Tone;
    switch (phase) {
    case ContainerPhase::Down:
        return {.tone = Neutral, .text = PodHistory::tr("down")};
    case ContainerPhase::Starting:
        return {.tone = Warning, .text = PodHistory::tr("starting")};
    case ContainerPhase::Paused:
        return {.tone = Warning, .text = PodHistory::tr("hangs")};
    case ContainerPhase::Serving:
        break;
    }
    return {.tone = isReady ? Good : Neutral, .text = isReady ? PodHistory::tr("ready") : PodHistory::tr("not ready")};
}

} // namespace

void PodHistory::add(const Event& event)
{
    constexpr std::size_t eventsMax = 4096;
    constexpr std::array<std::string_view, 4> podKinds{
        kind::podReady, kind::podUnready, kind::probeFailed, kind::statefulSetStatus};
    if (containerPhaseAfter(event) || std::ranges::count(podKinds, event.kind) > 0)
        m_events.push_back(event);
    if (m_events.size() > eventsMax)
        m_events.pop_front();
}

Lane PodHistory::podLane(const lab::NodeView& node, const lab::PodView& pod, Time now) const
{
    Lane lane{.cells = {sanitizeLine(node.name), QStringLiteral("%1/1").arg(int(pod.isReady)), sanitizeLine(pod.status),
                  QString::number(pod.restarts),
                  node.machine.empty() ? QStringLiteral("<none>") : sanitizeLine(node.machine)}};
    auto phase = ContainerPhase::Down;
    bool isReady = false;
    for (const auto& event : m_events) {
        if (event.node != node.name || event.at > now)
            continue;
        if (event.kind == kind::probeFailed && event.fieldText("probe") != "readinessProbe")
            lane.marks.push_back({.at = event.at, .style = LaneMark::Style::Failure});
        phase = containerPhaseAfter(event).value_or(phase);
        isReady = event.kind == kind::podReady || (isReady && event.kind != kind::podUnready);
        auto band = podBand(phase, isReady);
        if (!lane.bands.empty() && lane.bands.back().text == band.text)
            continue;
        if (!lane.bands.empty())
            lane.bands.back().to = event.at;
        band.from = event.at;
        band.to = now;
        lane.bands.push_back(std::move(band));
    }
    return lane;
}

/// Returns the chart row of the StatefulSet `name`, with its ready count and its outages up to `now`. An outage lasts
/// while no replica is ready or no replica answers requests. Both are checked, because a wrong probe can report a
/// starting pod as ready.
Lane PodHistory::statefulSetLane(const std::string& name, Time now) const
{
    Lane lane{.cells = {QStringLiteral("sts/") + sanitizeLine(name), QString()}};
    bool wasAvailable = false;
    for (const auto& event : m_events) {
        if (event.kind != kind::statefulSetStatus || event.fieldText("statefulset") != name || event.at > now)
            continue;
        lane.cells[1] = QStringLiteral("%1/%2").arg(event.fieldInteger("ready")).arg(event.fieldInteger("replicas"));
        const bool isAvailable = event.fieldInteger("ready") > 0 && event.fieldInteger("serving") > 0;
        if (wasAvailable && !isAvailable)
            lane.bands.push_back({.from = event.at, .to = now, .tone = LaneBand::Tone::Bad, .text = {}});
        else if (!wasAvailable && isAvailable && !lane.bands.empty())
            lane.bands.back().to = event.at;
        wasAvailable = isAvailable;
    }
    for (auto& band : lane.bands) {
        band.shortText = tr("%1 s").arg(qRound(seconds(band.to - band.from)));
        band.text = tr("outage: %1").arg(band.shortText);
    }
    return lane;
}

Lanes PodHistory::lanes(const lab::Snapshot& snapshot) const
{
    using namespace std::chrono_literals;
    Lanes out{.labStart = snapshot.startedAt,
        .headings = QStringLiteral("NAME READY STATUS RESTARTS NODE").split(u' '),
        .legend = {{LaneMark::Style::Failure, tr("failed probe")}}};
    std::set<std::string> statefulSets;
    Time lastChange = snapshot.startedAt;
    for (const auto& node : snapshot.nodes) {
        if (!node.pod)
            continue;
        statefulSets.insert(node.pod->statefulSet);
        const auto& lane = out.rows.emplace_back(podLane(node, *node.pod, snapshot.now));
        if (!lane.bands.empty())
            lastChange = std::max(lastChange, lane.bands.back().from);
    }
    for (const auto& name : statefulSets)
        out.rows.push_back(statefulSetLane(name, snapshot.now));
    // Keep the minute before the latest change in view while the student reads, for up to five minutes.
    out.to = std::max<Time>(snapshot.now, snapshot.startedAt + 30s);
    out.from = std::max<Time>({snapshot.startedAt, lastChange - 1min, out.to - 5min});
    return out;
}

} // namespace halab::app
