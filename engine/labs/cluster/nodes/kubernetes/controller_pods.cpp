// Models the kubelet, with restartPolicy: Always. See kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle.

#include "cluster/nodes/kinds.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "exercise/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::lab::kubernetes {

namespace {

constexpr Duration initialBackOff = std::chrono::seconds{10}, backOffMax = std::chrono::minutes{5};
/// A container's restart delay (CrashLoopBackOff) is reset once the container has run for this long.
constexpr Duration backOffResetAfter = std::chrono::minutes{10};
constexpr std::array<const char*, 3> probeNames{"startupProbe", "livenessProbe", "readinessProbe"};

} // namespace

const std::optional<ContainerProbe>& ClusterController::probeOf(const LabPod& pod, ProbeKind probeKind)
{
    if (probeKind == Startup)
        return pod.spec.startup;
    return probeKind == Liveness ? pod.spec.liveness : pod.spec.readiness;
}

void ClusterController::syncPod(ManagedPod& pod)
{
    const Fleet::NodeSlot& slot = *m_fleet.find(pod.name);
    const Time now = m_world.now();
    if (!slot.node || slot.startedEvent != pod.container.startedEvent) {
        setReady(pod, false);
        pod.container = {};
    }
    if (!slot.node)
        return handleStoppedContainer(pod);
    auto& container = pod.container;
    if (container.startedEvent == 0) {
        container.startedEvent = slot.startedEvent;
        ++pod.containerStarts;
        container.hasStartedUp = !pod.spec.startup;
        pod.startedAt = now;
        pod.restartAt.reset();
        for (const auto probeKind : {Startup, Liveness, Readiness})
            if (const auto& probeSpec = probeOf(pod, probeKind))
                container.probes.at(probeKind).nextRunAt = now +
                    (probeKind == Readiness ? probeSpec->timing.firstReadinessRun() : probeSpec->timing.firstRun());
    }
    if (container.killAt && *container.killAt <= now)
        return (void)m_fleet.kill(pod.name, Actor::Kubernetes);
    if (container.killAt || pod.phase == Phase::Terminating)
        return terminate(pod);
    if (!container.hasStartedUp)
        return runProbeIfDue(pod, Startup);
    runProbeIfDue(pod, Liveness);
    runProbeIfDue(pod, Readiness);
    if (!pod.spec.readiness && !container.killAt)
        setReady(pod, true);
}

/// Restarts a stopped container, or makes its pod pending again if the pod was deleted. The first restart is immediate.
/// Later restarts wait for a back-off that doubles up to backOffMax. Does nothing if the machine is off, because a
/// StatefulSet replaces a pod only when the old pod is known to be gone.
void ClusterController::handleStoppedContainer(ManagedPod& pod)
{
    const Time now = m_world.now();
    if (pod.phase == Phase::Pending || m_fleet.isOff(pod.machine))
        return;
    if (pod.phase == Phase::Terminating) {
        pod.phase = Phase::Pending;
        pod.spec = statefulSetOf(pod).podTemplate;
        pod.machine.clear();
        pod.backOff = {};
        pod.containerStarts = 0;
        pod.restartAt.reset();
        m_fleet.assignMachine(pod.name, {});
        return evaluateNetworkPolicies(Actor::Kubernetes); // the new pod may have different labels and ports
    }
    if (!pod.restartAt) {
        const auto wait = now - pod.startedAt >= backOffResetAfter ? Duration::zero() : pod.backOff;
        pod.restartAt = now + wait;
        pod.backOff = std::clamp(2 * wait, initialBackOff, backOffMax);
        if (wait > Duration::zero())
            recordAndLog(pod.name, kind::containerBackOff, "BackOff", {{"wait", seconds(wait)}},
                "Back-off restarting failed container " + pod.spec.containerName + " (CrashLoopBackOff)");
    }
    if (now < *pod.restartAt)
        return;
    pod.restartAt.reset();
    pod.startedAt = now;
    (void)m_fleet.start(pod.name, Actor::Kubernetes); // a failure shows up as an event and in the node's state
}

/// Sends SIGTERM and schedules SIGKILL for the end of the grace period. A paused program reacts only to SIGKILL.
void ClusterController::terminate(ManagedPod& pod)
{
    setReady(pod, false);
    if (!pod.container.killAt)
        pod.container.killAt = m_world.now() + pod.spec.gracePeriod;
    if (m_fleet.isUp(pod.name))
        (void)m_fleet.stop(pod.name, Actor::Kubernetes);
}

void ClusterController::setReady(ManagedPod& pod, bool isReady)
{
    if (std::exchange(pod.isReady, isReady) != isReady)
        recordAndLog(pod.name, isReady ? kind::podReady : kind::podUnready, "Ready", {},
            isReady ? "Ready is True" : "Ready is False");
}

void ClusterController::runProbeIfDue(ManagedPod& pod, ProbeKind probeKind)
{
    const auto& probeSpec = probeOf(pod, probeKind);
    ProbeState& probeState = pod.container.probes.at(probeKind);
    if (!probeSpec || probeState.pendingRequest || probeState.nextRunAt > m_world.now())
        return;
    probeState.nextRunAt = std::max(probeState.nextRunAt + probeSpec->timing.period, m_world.now());
    const NodeSpec& spec = *m_fleet.find(pod.name)->spec;
    if (!probeSpec->path) { // the kernel accepts TCP connections even if the program hangs
        const bool isOpen = probeSpec->port == spec.webPort ||
            (spec.kind == NodeKind::Alertmanager && probeSpec->port == kindOf(spec.kind).secondaryPort);
        return onProbeResult(pod, probeKind, isOpen ? "" : "connect: connection refused");
    }
    const auto queryStart = std::min(probeSpec->path->find('?'), probeSpec->path->size());
    http::ClientRequest request;
    request.url.scheme = "http";
    request.url.host = pod.name;
    request.url.port = probeSpec->port;
    request.url.path = probeSpec->path->substr(0, queryStart);
    request.url.query = probeSpec->path->substr(std::min(queryStart + 1, probeSpec->path->size()));
    request.headers.add("Connection", "close");
    request.timeout = probeSpec->timeout;
    probeState.pendingRequest =
        m_client.send(std::move(request), [this, &pod, probeKind](const Result<http::Response>& response) {
            // keeps the call alive until this callback returns
            const auto call = std::exchange(pod.container.probes.at(probeKind).pendingRequest, {});
            if (!response)
                return onProbeResult(pod, probeKind, response.error().message);
            const bool isSuccess = response->status >= 200 && response->status < 400;
            onProbeResult(pod, probeKind,
                isSuccess ? "" : "HTTP probe failed with statuscode: " + std::to_string(response->status));
        });
}

void ClusterController::onProbeResult(ManagedPod& pod, ProbeKind probeKind, const std::string& error)
{
    const auto* slot = m_fleet.find(pod.name);
    if (slot == nullptr || !slot->node || slot->startedEvent != pod.container.startedEvent || pod.container.killAt)
        return;
    const ContainerProbe& probeSpec = *probeOf(pod, probeKind);
    ProbeState& probeState = pod.container.probes.at(probeKind);
    probeState.failures = error.empty() ? 0 : probeState.failures + 1;
    probeState.successes = error.empty() ? probeState.successes + 1 : 0;
    if (error.empty()) {
        if (probeKind == Readiness && probeState.successes >= probeSpec.successThreshold)
            setReady(pod, true);
        if (probeKind != Startup)
            return;
        pod.container.hasStartedUp = true;
        for (const auto other : {Liveness, Readiness})
            if (const auto& otherProbe = probeOf(pod, other))
                pod.container.probes.at(other).nextRunAt =
                    pod.startedAt + otherProbe->timing.firstRunAfterStartup(m_world.now() - pod.startedAt);
        return;
    }
    if (probeState.failures > probeSpec.timing.failureThreshold)
        return; // the pod is still unready, which was already reported
    const std::string name = probeNames.at(probeKind);
    const Fields fields{{"probe", name}, {"failures", std::int64_t{probeState.failures}}, {"error", error}};
    const auto causeScope = m_studentHost.trace().because(
        recordAndLog(pod.name, kind::probeFailed, "Unhealthy", fields, name + " failed: " + error));
    if (probeState.failures < probeSpec.timing.failureThreshold)
        return;
    if (probeKind == Readiness)
        return setReady(pod, false);
    const auto killing = m_studentHost.trace().because(recordAndLog(pod.name, kind::containerKilling, "Killing", fields,
        "Container " + pod.spec.containerName + " failed " + name + ", will be restarted"));
    terminate(pod);
}

} // namespace halab::lab::kubernetes
