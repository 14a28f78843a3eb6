// Models the kubelet, with restartPolicy: Always. See kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle.

#include "cluster/nodes/kinds.h"
#include "cluster/nodes/kubernetes/controller.h"
#include "exercise/vocabulary.h"

#include <algorithm>
#include <utility>

namespace halab::lab::kubernetes {

namespace {

constexpr Duration backOffFirst = std::chrono::seconds{10}, backOffMax = std::chrono::minutes{5};
constexpr Duration backOffEnds = std::chrono::minutes{10}; ///< a container that has run this long resets its back-off
constexpr std::array<const char*, 3> probeNames{"startupProbe", "livenessProbe", "readinessProbe"};

} // namespace

const std::optional<Probe>& Controller::probeOf(const Pod& pod, ProbeKind which)
{
    if (which == Startup)
        return pod.spec.startup;
    return which == Liveness ? pod.spec.liveness : pod.spec.readiness;
}

void Controller::look(RunningPod& pod)
{
    const Fleet::Slot& slot = *m_fleet.find(pod.name);
    const Time now = m_world.now();
    if (!slot.node || slot.startedEvent != pod.container.started) {
        setReady(pod, false);
        pod.container = {};
    }
    if (!slot.node)
        return restartSoon(pod);
    auto& container = pod.container;
    if (container.started == 0) {
        container.started = slot.startedEvent;
        container.hasStartedUp = !pod.spec.startup;
        pod.startedAt = now;
        pod.restartAt.reset();
        for (const auto which : {Startup, Liveness, Readiness})
            if (const auto& one = probeOf(pod, which))
                container.probes.at(which).next = now + one->timing.firstRun();
    }
    if (container.killAt && *container.killAt <= now)
        return (void)m_fleet.kill(pod.name, Actor::Kubernetes);
    if (container.killAt || pod.phase == Phase::Terminating)
        return terminate(pod);
    if (!container.hasStartedUp)
        return probe(pod, Startup);
    probe(pod, Liveness);
    probe(pod, Readiness);
    if (!pod.spec.readiness && !container.killAt)
        setReady(pod, true);
}

/// The first restart is immediate, and the delay then doubles each time. Nothing happens on a machine that is off: a
/// StatefulSet creates no new pod until it knows that the old one is gone.
void Controller::restartSoon(RunningPod& pod)
{
    const Time now = m_world.now();
    if (pod.phase == Phase::Pending || m_fleet.isOff(pod.machine))
        return;
    if (pod.phase == Phase::Terminating) {
        pod.phase = Phase::Pending;
        pod.spec = setOf(pod).pod;
        pod.machine.clear();
        pod.backOff = {};
        pod.restartAt.reset();
        m_fleet.place(pod.name, {});
        return readPolicies(Actor::Kubernetes); // the new pod may have different labels and ports
    }
    if (!pod.restartAt) {
        const auto wait = now - pod.startedAt >= backOffEnds ? Duration::zero() : pod.backOff;
        pod.restartAt = now + wait;
        pod.backOff = std::clamp(2 * wait, backOffFirst, backOffMax);
        if (wait > Duration::zero())
            tell(pod.name, kind::containerBackOff, "BackOff", {{"wait", seconds(wait)}},
                "Back-off restarting failed container " + pod.spec.container + " (CrashLoopBackOff)");
    }
    if (now < *pod.restartAt)
        return;
    pod.restartAt.reset();
    pod.startedAt = now;
    (void)m_fleet.start(pod.name, Actor::Kubernetes); // a failure shows up as an event and in the node's state
}

/// Sends SIGTERM and schedules SIGKILL for the end of the grace period. A paused program reacts only to SIGKILL.
void Controller::terminate(RunningPod& pod)
{
    setReady(pod, false);
    if (!pod.container.killAt)
        pod.container.killAt = m_world.now() + pod.spec.gracePeriod;
    if (m_fleet.isUp(pod.name))
        (void)m_fleet.stop(pod.name, Actor::Kubernetes);
}

void Controller::setReady(RunningPod& pod, bool isReady)
{
    if (std::exchange(pod.isReady, isReady) != isReady)
        tell(pod.name, isReady ? kind::podReady : kind::podUnready, "Ready", {},
            isReady ? "Ready is True" : "Ready is False");
}

void Controller::probe(RunningPod& pod, ProbeKind which)
{
    const auto& wanted = probeOf(pod, which);
    Probing& probing = pod.container.probes.at(which);
    if (!wanted || probing.call || probing.next > m_world.now())
        return;
    probing.next = std::max(probing.next + wanted->timing.period, m_world.now());
    const NodeSpec& spec = *m_fleet.find(pod.name)->spec;
    if (!wanted->path) { // the kernel accepts TCP connections even if the program hangs
        const bool isOpen = wanted->port == spec.webPort ||
            (spec.kind == NodeKind::Alertmanager && wanted->port == kindOf(spec.kind).otherPort);
        return takeResult(pod, which, isOpen ? "" : "connect: connection refused");
    }
    const auto question = std::min(wanted->path->find('?'), wanted->path->size());
    http::ClientRequest request;
    request.url.scheme = "http";
    request.url.host = pod.name;
    request.url.port = wanted->port;
    request.url.path = wanted->path->substr(0, question);
    request.url.query = wanted->path->substr(std::min(question + 1, wanted->path->size()));
    request.headers.add("Connection", "close");
    request.timeout = wanted->timeout;
    probing.call = m_client.send(std::move(request), [this, &pod, which](const Result<http::Response>& answer) {
        // keeps the call alive until this callback returns
        const auto call = std::exchange(pod.container.probes.at(which).call, {});
        if (!answer)
            return takeResult(pod, which, answer.error().message);
        const bool isGood = answer->status >= 200 && answer->status < 400;
        takeResult(pod, which, isGood ? "" : "HTTP probe failed with statuscode: " + std::to_string(answer->status));
    });
}

void Controller::takeResult(RunningPod& pod, ProbeKind which, const std::string& error)
{
    const auto* slot = m_fleet.find(pod.name);
    if (slot == nullptr || !slot->node || slot->startedEvent != pod.container.started || pod.container.killAt)
        return;
    const Probe& wanted = *probeOf(pod, which);
    Probing& probing = pod.container.probes.at(which);
    probing.failures = error.empty() ? 0 : probing.failures + 1;
    probing.successes = error.empty() ? probing.successes + 1 : 0;
    if (error.empty()) {
        if (which == Readiness && probing.successes >= wanted.successThreshold)
            setReady(pod, true);
        if (which != Startup)
            return;
        pod.container.hasStartedUp = true;
        for (const auto other : {Liveness, Readiness})
            if (const auto& one = probeOf(pod, other))
                pod.container.probes.at(other).next =
                    pod.startedAt + one->timing.firstRunAfterStartup(m_world.now() - pod.startedAt);
        return;
    }
    if (probing.failures > wanted.timing.failureThreshold)
        return; // the pod is still unready, which was already reported
    const std::string name = probeNames.at(which);
    const Fields fields{{"probe", name}, {"failures", std::int64_t{probing.failures}}, {"error", error}};
    const auto because =
        m_student.trace().because(tell(pod.name, kind::probeFailed, "Unhealthy", fields, name + " failed: " + error));
    if (probing.failures < wanted.timing.failureThreshold)
        return;
    if (which == Readiness)
        return setReady(pod, false);
    const auto killing = m_student.trace().because(tell(pod.name, kind::containerKilling, "Killing", fields,
        "Container " + pod.spec.container + " failed " + name + ", will be restarted"));
    terminate(pod);
}

} // namespace halab::lab::kubernetes
