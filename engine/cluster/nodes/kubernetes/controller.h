#pragma once

// Models how Kubernetes manages the pods of a lab: the kubelet's probes and restarts (controller_pods.cpp), rolling
// updates, scheduling and drains (controller.cpp), and network policies (controller_network.cpp). It polls the fleet
// five times a second. Each decision is recorded as an event and logged by the `kubernetes` node.
//
// While that node is down, only probes, restarts and policies keep working, as in a real cluster.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/kubernetes/objects.h"
#include "cluster/nodes/wires.h"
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

class Controller {
public:
    /// Probes are sent from the student's host, which link faults do not affect.
    Controller(World& world, Host& student, const Exercise& exercise, Fleet& fleet, Wires& wires);

    /// Starts the control loop if the lab has a `kubernetes` node and the loop is not running yet.
    void wake();

    /// Acts like `kubectl drain`. An upgrade waits for earlier upgrades and ends with `kubectl uncordon`.
    Status drain(const std::string& machine, bool isUpgrade);
    Status uncordon(const std::string& machine);
    bool isCordoned(const std::string& machine) const;
    /// Returns true if the node is a pod without a machine, which cannot be started.
    bool isPending(const std::string& node) const;
    /// Adds the Kubernetes status of a node to its state text and badge.
    void describe(NodeView& view) const;

private:
    enum ProbeKind : std::size_t { Startup, Liveness, Readiness };

    struct Probing {
        Time next = zeroTime;
        int failures = 0, successes = 0; ///< consecutive results
        Call call;
    };

    /// The state of one run of a pod's container.
    struct Container {
        EventId started = 0;
        /// True once the startup probe has passed, or if there is none.
        bool hasStartedUp = false;
        std::array<Probing, 3> probes;
        std::optional<Time> killAt; ///< the end of the grace period; set once the container has received SIGTERM
    };

    struct RunningPod : Pod {
        enum class Phase { Placed, Terminating, Pending };

        std::string set;
        Phase phase = Phase::Placed;
        Container container;
        Time startedAt = zeroTime;
        Duration backOff{}; ///< the delay before the next restart
        std::optional<Time> restartAt;
        std::string obstacle; ///< why the last scheduling or eviction attempt failed
    };
    using Phase = RunningPod::Phase;

    /// A requested drain of a machine. It exists until the machine is uncordoned.
    struct Drain {
        std::string machine;
        bool isUpgrade = false, hasBegun = false, isOver = false;
        Time next = zeroTime; ///< when to retry evictions, or when the upgrade ends
    };

    void tick();
    const Fleet::Slot* api() const;
    void takeObjects();
    const RunningPod* podNamed(const std::string& name) const;
    const StatefulSet& setOf(const RunningPod& pod) const;
    /// Returns the machines and the placed pods, as the scheduler sees them.
    k8s::ClusterState clusterState() const;
    std::vector<std::string> machines() const;
    void remove(RunningPod& pod, std::string_view reason);
    void update(const StatefulSet& set);
    void place(RunningPod& pod);
    /// Returns an error unless the `kubernetes` node is running and the machine exists.
    Status canChange(const std::string& machine) const;
    void proceed(Drain& drain);
    void evict(RunningPod& pod);
    void report(const StatefulSet& set);
    /// Records an event at `node`, and logs `message`, in Kubernetes' wording, at the `kubernetes` node.
    EventId tell(const std::string& node, std::string_view kind, std::string_view reason, Fields fields,
        const std::string& words);

    /// Does the kubelet's periodic work for one pod: probes, termination and restarts.
    void look(RunningPod& pod);
    void restartSoon(RunningPod& pod);
    void terminate(RunningPod& pod);
    void setReady(RunningPod& pod, bool isReady);
    static const std::optional<Probe>& probeOf(const Pod& pod, ProbeKind which);
    void probe(RunningPod& pod, ProbeKind which);
    void takeResult(RunningPod& pod, ProbeKind which, const std::string& error);

    void readPolicies(Actor by);
    void enforce(Actor by);

    World& m_world;
    Host& m_student;
    const Exercise& m_exercise;
    Fleet& m_fleet;
    Wires& m_wires;
    http::Client m_client;
    std::string m_apiName;
    std::shared_ptr<const Objects> m_objects;
    std::list<RunningPod> m_pods; ///< ordered by StatefulSet and ordinal
    std::vector<Drain> m_drains;
    std::map<std::string, Fields> m_reported; ///< the last recorded status, by StatefulSet name
    using Ends = std::pair<std::string, std::string>;
    std::map<Ends, std::string> m_open; ///< the last recorded list of open ports, by source node and pod
    /// the link faults that implement the policies, for traffic that the nodes actually send
    std::map<Ends, LinkFaults> m_closed;
    Timer m_tick;
};

} // namespace halab::lab::kubernetes
