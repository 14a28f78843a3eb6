#include "gui/views/evidence/pod_history.h"

#include "exercise/vocabulary.h"
#include "gui/kit/widgets/text/display_text.h"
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

LaneItem podBand(ContainerPhase phase, bool isReady)
{
    const auto bar = [](const char* color, const QString& text) {
        return LaneItem{.shape = LaneItem::Shape::Bar, .colorName = QLatin1String(color), .labels = {text}};
    };
    switch (phase) {
    case ContainerPhase::Down:
        return bar("", PodHistory::tr("down"));
    case ContainerPhase::Starting:
        return bar("pending", PodHistory::tr("starting"));
    case ContainerPhase::Paused:
        return bar("pending", PodHistory::tr("hangs"));
    case ContainerPhase::Serving:
        break;
    }
    return isReady ? bar("ok", PodHistory::tr("ready")) : bar("", PodHistory::tr("not ready"));
}

} // namespace

void PodHistory::add(const Event& event)
{
    constexpr std::size_t eventsMax = 4096;
    constexpr std::array<std::string_view, 6> podKinds{kind::machineCordoned, kind::evictionRefused, kind::podReady,
        kind::podUnready, kind::probeFailed, kind::statefulSetStatus};
    if (containerPhaseAfter(event) || std::ranges::contains(podKinds, event.kind))
        m_events.push_back(event);
    if (m_events.size() > eventsMax)
        m_events.pop_front();
}

Lane PodHistory::podLane(const lab::NodeView& node, const lab::PodView& pod, Time now) const
{
    Lane lane{.cells = {sanitizeLine(node.name), QStringLiteral("%1/1").arg(int(pod.isReady)), sanitizeLine(pod.status),
                  QString::number(pod.restarts),
                  node.machine.empty() ? QStringLiteral("<none>") : sanitizeLine(node.machine)},
        .node = node.name};
    auto phase = ContainerPhase::Down;
    bool isReady = false;
    std::vector<LaneItem> refusals;
    for (const auto& event : m_events) {
        if (event.node != node.name || event.at > now)
            continue;
        if (event.kind == kind::evictionRefused)
            refusals.push_back({.from = event.at,
                .colorName = QStringLiteral("pending"),
                .icon = Symbol::Warning,
                .labels = {tr("eviction refused"), tr("refused", "an eviction")},
                .isDecisive = true});
        if (event.kind == kind::probeFailed && event.fieldText("probe") != "readinessProbe")
            lane.samples.push_back({.at = event.at, .style = LaneSample::Style::Failure});
        phase = containerPhaseAfter(event).value_or(phase);
        isReady = event.kind == kind::podReady || (isReady && event.kind != kind::podUnready);
        auto band = podBand(phase, isReady);
        if (!lane.items.empty() && lane.items.back().labels == band.labels)
            continue;
        if (!lane.items.empty())
            lane.items.back().to = event.at;
        band.from = event.at;
        band.to = now;
        lane.items.push_back(std::move(band));
    }
    lane.items.append_range(refusals);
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
            lane.items.push_back({.shape = LaneItem::Shape::Bar,
                .from = event.at,
                .to = now,
                .colorName = QStringLiteral("alert"),
                .style = LaneItem::Style::Outlined});
        else if (!wasAvailable && isAvailable && !lane.items.empty())
            lane.items.back().to = event.at;
        wasAvailable = isAvailable;
    }
    for (auto& band : lane.items) {
        const auto length = tr("%1 s").arg(qRound(seconds(band.to - band.from)));
        band.labels = QStringList{tr("outage: %1").arg(length), tr("outage"), length};
    }
    return lane;
}

Lanes PodHistory::lanes(const lab::Snapshot& snapshot) const
{
    using namespace std::chrono_literals;
    Lanes out{.labStart = snapshot.startedAt,
        .headings = QStringLiteral("NAME READY STATUS RESTARTS NODE").split(u' '),
        .legend = {{LaneSample::Style::Failure, tr("failed probe")}}};
    std::set<std::string> statefulSets;
    Time lastChange = snapshot.startedAt;
    for (const auto& node : snapshot.nodes) {
        if (!node.pod)
            continue;
        statefulSets.insert(node.pod->statefulSet);
        const auto& lane = out.rows.emplace_back(podLane(node, *node.pod, snapshot.now));
        if (!lane.items.empty())
            lastChange = std::max(lastChange, lane.items.back().from);
    }
    for (const auto& event : m_events)
        if (event.kind == kind::machineCordoned && event.at <= snapshot.now)
            out.dividers.emplace_back(event.at, QStringLiteral("drain"));
    for (const auto& name : statefulSets)
        out.rows.push_back(statefulSetLane(name, snapshot.now));
    // Keep the minute before the latest change in view while the student reads, for up to five minutes.
    out.to = std::max<Time>(snapshot.now, snapshot.startedAt + 30s);
    out.from = std::max<Time>({snapshot.startedAt, lastChange - 1min, out.to - 5min});
    return out;
}

} // namespace halab::app
