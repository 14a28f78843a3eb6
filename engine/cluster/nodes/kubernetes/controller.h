#pragma once

// A model of what Kubernetes does with the pods of a lab: the kubelet's probes and restarts (controller_pods.cpp),
// rolling updates, placement and drains (controller.cpp), and network policies (controller_network.cpp). It looks at
// the fleet five times a second. Each decision is an event, and a line in the log of the node `kubernetes`.
//
// While that node is away, probes, restarts and policies go on, as on real machines. Nothing else does.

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
    /// Probes come from the student's host, which no fault of a link affects.
    Controller(World& world, Host& student, const Exercise& exercise, Fleet& fleet, Wires& wires);

    /// Begins to work if the lab has a node `kubernetes`, and it has not begun yet.
    void wake();

    /// `kubectl drain`. An upgrade waits for those before it, and ends with `kubectl uncordon`.
    Status drain(const std::string& machine, bool isUpgrade);
    Status uncordon(const std::string& machine);
    bool isCordoned(const std::string& machine) const;
    /// It has no machine, so nobody can start it.
    bool isPending(const std::string& node) const;
    /// Adds what it knows about a node to its card.
    void describe(NodeView& view) const;

private:
    enum ProbeKind : std::size_t { Startup, Liveness, Readiness };

    struct Probing {
        Time next = zeroTime;
        int failures = 0, successes = 0; ///< in a row
        Call call;
    };

    /// One start of a pod's program.
    struct Container {
        EventId started = 0;
        bool hasStartedUp = false;
        std::array<Probing, 3> probes;
        std::optional<Time> killAt; ///< it was told to stop
    };

    struct RunningPod : Pod {
        enum class Phase { Placed, Terminating, Pending };

        std::string set;
        Phase phase = Phase::Placed;
        Container container;
        Time startedAt = zeroTime;
        Duration backOff{}; ///< before the next restart
        std::optional<Time> restartAt;
        std::string obstacle; ///< why it was last not placed, or not evicted
    };
    using Phase = RunningPod::Phase;

    struct Drain {
        std::string machine;
        bool isUpgrade = false, hasBegun = false, isOver = false;
        Time next = zeroTime; ///< of the next evictions, or the end of an upgrade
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
    Status canChange(const std::string& machine) const;
    void proceed(Drain& drain);
    void evict(RunningPod& pod);
    void report(const StatefulSet& set);
    /// The event at `node`, and Kubernetes' own words for it in the log.
    EventId tell(const std::string& node, std::string_view kind, std::string_view reason, Fields fields,
        const std::string& words);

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
    std::list<RunningPod> m_pods; ///< by StatefulSet and ordinal
    std::vector<Drain> m_drains;
    std::map<std::string, Fields> m_reported; ///< by StatefulSet
    using Ends = std::pair<std::string, std::string>;
    std::map<Ends, std::string> m_open; ///< what was last told of the ports that one node reaches at a pod
    std::map<Ends, LinkFaults> m_closed; ///< what the policies block of the traffic that the nodes have
    Timer m_tick;
};

} // namespace halab::lab::kubernetes
