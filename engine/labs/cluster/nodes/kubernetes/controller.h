#pragma once

// Models how Kubernetes manages the pods of a lab: the kubelet's probes and restarts (controller_pods.cpp), rolling
// updates, scheduling and drains (controller.cpp), and network policies (controller_network.cpp). It polls the fleet
// five times a second. Each decision is recorded as an event and logged by the `kubernetes` node.
//
// While that node is down, only probes, restarts and policies keep working, as in a real cluster.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kubernetes/objects.h"
#include "cluster/nodes/link_fault_controller.h"
#include "host/http/client.h"
#include "kubernetes/scheduler.h"

#include <array>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab::kubernetes {

class ClusterController {
public:
    /// Creates the simulated Kubernetes control plane. It sends pod probes from the host `student`, which link faults
    /// do not affect.
    ClusterController(
        World& world, Host& student, const Exercise& exercise, Fleet& fleet, LinkFaultController& linkController);

    /// Starts the control loop if the lab has a `kubernetes` node and the loop is not running yet.
    void startIfNeeded();

    /// Drains the machine like `kubectl drain`. If `isUpgrade` is true, the drain waits until earlier upgrades have
    /// finished, and the machine is uncordoned afterwards.
    Status drain(const std::string& machine, bool isUpgrade);
    Status uncordon(const std::string& machine);
    /// Deletes a pod as `kubectl delete pod` does, regardless of disruption budgets.
    Status deletePodNamed(const std::string& name);
    bool isCordoned(const std::string& machine) const;
    /// Returns true if the lab node is a Kubernetes pod that has not been scheduled onto a machine. Such a pod cannot
    /// be started.
    bool isPending(const std::string& node) const;
    /// Adds the Kubernetes status of a node to its state text and badge.
    void annotateNodeView(NodeView& view) const;

private:
    enum ProbeKind : std::size_t { Startup, Liveness, Readiness };

    struct ProbeState {
        Time nextRunAt = zeroTime;
        /// How many times in a row the probe has failed, and how many times in a row it has succeeded.
        int failures = 0, successes = 0;
        Call pendingRequest;
    };

    /// The state of one run of a pod's container.
    struct ContainerState {
        EventId startedEvent = 0;
        /// True once the startup probe has passed, or if there is none.
        bool hasStartedUp = false;
        std::array<ProbeState, 3> probes;
        std::optional<Time> killAt; ///< the end of the grace period; set once the container has received SIGTERM
    };

    struct ManagedPod : LabPod {
        enum class Phase { Scheduled, Terminating, Pending };

        std::string statefulSetName;
        Phase phase = Phase::Scheduled;
        ContainerState container;
        Time startedAt = zeroTime;
        Duration backOff{}; ///< the delay before the next restart
        std::optional<Time> restartAt;
        int containerStarts = 0; ///< Number of containers started since the pod was created.
        std::string blockedReason; ///< why the last scheduling or eviction attempt failed
    };
    using Phase = ManagedPod::Phase;

    /// A requested drain of a machine. It exists until the machine is uncordoned.
    struct Drain {
        std::string machine;
        bool isUpgrade = false, hasBegun = false, isComplete = false;
        /// When to retry evicting the machine's pods. Once a drain for an upgrade is complete, this is instead the time
        /// at which the upgrade ends.
        Time nextActionAt = zeroTime;
    };

    void tick();
    const Fleet::NodeSlot* apiNodeSlot() const;
    void syncAppliedObjects();
    const ManagedPod* podNamed(const std::string& name) const;
    const StatefulSet& statefulSetOf(const ManagedPod& pod) const;
    /// Returns the machines and the placed pods, as the scheduler sees them.
    k8s::ClusterState clusterState() const;
    void deletePod(ManagedPod& pod, std::string_view reason);
    void advanceRollingUpdate(const StatefulSet& set);
    void schedulePod(ManagedPod& pod);
    /// Returns an error unless the `kubernetes` node is running and the machine exists.
    Status checkMachineManageable(const std::string& machine) const;
    void advanceDrain(Drain& drain);
    void tryEvict(ManagedPod& pod);
    void recordStatusIfChanged(const StatefulSet& set);
    /// Records an event at `node`, and also writes `message` to the log of the `kubernetes` node. `message` should use
    /// Kubernetes' own wording.
    EventId recordAndLog(const std::string& node, std::string_view kind, std::string_view reason, Fields fields,
        const std::string& message);

    /// Does the kubelet's periodic work for one pod: probes, termination and restarts.
    void syncPod(ManagedPod& pod);
    void handleStoppedContainer(ManagedPod& pod);
    void terminate(ManagedPod& pod);
    void setReady(ManagedPod& pod, bool isReady);
    static const std::optional<ContainerProbe>& probeOf(const LabPod& pod, ProbeKind probeKind);
    void runProbeIfDue(ManagedPod& pod, ProbeKind probeKind);
    void onProbeResult(ManagedPod& pod, ProbeKind probeKind, const std::string& error);

    void evaluateNetworkPolicies(Actor by);
    void enforceNetworkPolicies(Actor by);

    World& m_world;
    Host& m_studentHost;
    const Exercise& m_exercise;
    Fleet& m_fleet;
    LinkFaultController& m_linkController;
    http::Client m_client;
    std::string m_apiNodeName;
    std::shared_ptr<const ManifestObjects> m_objects;
    std::list<ManagedPod> m_pods; ///< The pods that this controller manages, ordered by StatefulSet and ordinal.
    std::vector<Drain> m_drains;
    std::map<std::string, Fields> m_reportedStatus; ///< the last recorded status, by StatefulSet name
    using LinkEnds = std::pair<std::string, std::string>;
    /// The ports that the NetworkPolicies leave open from a lab node to a pod, as last recorded in the event trace.
    /// Keyed by source node and pod.
    std::map<LinkEnds, std::string> m_reportedOpenPorts;
    /// The link faults that simulate the NetworkPolicies, keyed by the link's two nodes. Covers only traffic that the
    /// nodes actually send.
    std::map<LinkEnds, LinkFaults> m_policyFaults;
    Timer m_tickTimer;
};

} // namespace halab::lab::kubernetes
