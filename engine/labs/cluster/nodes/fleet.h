#pragma once

// Runs the nodes of a lab on their hosts and manages their lifecycle. Records each change as an event (node.started,
// node.stopped …) together with the actor that requested it.

#include "exercise/cluster_view.h"
#include "exercise/exercise.h"
#include "host/node.h"
#include "host/world.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

namespace kubernetes {
class ClusterController;
}

std::string_view actorName(Actor actor); ///< Returns the actor's name as it appears in events, such as "student".

class Fleet {
public:
    /// Creates a host for each node. `onNodeDestroyed` is called when a node has lost its in-memory state. Changes to a
    /// node's files and flags are written to `exercise`.
    Fleet(World& world, Host& student, Exercise& exercise, std::function<void(const std::string&)> onNodeDestroyed);
    ~Fleet();
    Fleet(const Fleet&) = delete;
    Fleet& operator=(const Fleet&) = delete;

    // These fail with NotFound for an unknown node, and with a user-facing InvalidInput if its state does not allow the
    // action.
    /// Starts the node. If it is still stopping, the start waits until it has stopped.
    Status start(const std::string& node, Actor by);
    Status stop(const std::string& node, Actor by);
    Status kill(const std::string& node, Actor by);
    Status pause(const std::string& node, Actor by);
    Status resume(const std::string& node, Actor by);
    Status wipe(const std::string& node, Actor by); ///< erases the node's disk; deferred if the node is still stopping
    Status restart(const std::string& node, Actor by); ///< stops the node, and starts it as soon as it has stopped
    /// Sets the offset of the node's clock.
    Status skew(const std::string& node, Duration offset, Actor by);
    /// Makes the node reload its configuration, as SIGHUP does. A successful Status does not mean that the
    /// configuration was accepted; the config.reloaded event reports that.
    Status reload(const std::string& node, Actor by);
    /// Replaces a configuration file of the node with `text`, or only the value at `path` if that is not empty.
    Status configure(
        const std::string& node, const std::string& file, const std::string& path, const std::string& text, Actor by);
    /// Sets flags for the next start. Invalid flags fail with InvalidInput and the program's own message.
    Status setFlags(const std::string& node, const FlagValues& flags, Actor by);

    /// Restarts the node, or starts it if it is down. Its names resolve to the new address, and the old address stops
    /// working.
    Status restartWithNewAddress(const std::string& node, Actor by);
    /// Restarts the node, or starts it if it is down. Simulates a slow startup: the node's ports stay closed for
    /// `startupTime`.
    Status restartSlowly(const std::string& node, Duration startupTime, Actor by);
    /// Sets a receiver's response delay and HTTP status, which persist across restarts. std::nullopt leaves a setting
    /// unchanged, and zero restores normal behaviour.
    Status setReceiverResponse(
        const std::string& node, std::optional<Duration> delay, std::optional<int> status, Actor by);

    // Machines and zones (fleet_machines.cpp). `isZone` selects what `machineOrZone` names.

    /// Switches a machine or zone off or on. Switching off kills its nodes. Traffic to their addresses is then dropped,
    /// not refused. Switching on starts the nodes that were running before.
    Status setPower(bool isZone, const std::string& machineOrZone, bool isOn, Actor by);
    /// Isolates or reconnects a machine or zone. Isolated nodes reach only each other, but the student and external
    /// programs still reach them.
    Status setCutOff(bool isZone, const std::string& machineOrZone, bool isCutOff);
    SiteView site() const;
    bool isOff(const std::string& machine) const { return m_poweredOffMachines.contains(machine); }
    /// Returns the isolated machine or zone that separates two nodes, or an empty string.
    std::string cutOffBetween(const std::string& first, const std::string& second) const;
    /// Updates the simulated network after Exercise::site or a node's machine has changed. syncNodes() and applySpec()
    /// call it.
    void syncSite();

    // Changes to a running cluster (fleet_changes.cpp).

    /// Updates the per-node records (NodeSlot) to match the exercise's current nodes. A new node gets a host. A removed
    /// node keeps its record, in case the node is restored. `removedSpecs` must hold the spec of every removed node.
    void syncNodes(Exercise& exercise, std::map<std::string, NodeSpec>& removedSpecs);
    /// Applies the files, flags, machine and placement settings of `newSpec` to the node of that name, without a
    /// restart. A running node reloads changed files. A move fails while either machine is off.
    Status applySpec(const NodeSpec& newSpec, Actor by);
    /// Makes the aliases of `changedNodes` resolve, and those of the removed nodes not. Also blocks the links to
    /// `addedNodes` that NodeSpec::blocked lists.
    void syncAddresses(const std::set<std::string>& changedNodes, const std::set<std::string>& addedNodes);
    /// Gives the node the files of `newSpec` that it lacks, and takes away those that `newSpec` lacks.
    Status syncFileSet(const NodeSpec& newSpec);
    /// Starts the node. If its machine is off, the start is deferred until the machine is switched on.
    Status startWhenPowered(const std::string& node, Actor by);
    void recordNodeEvent(const std::string& node, std::string_view kind, Actor by);

    // Kubernetes pods.

    /// Sets the controller that manages the pods, or nullptr. It must stay alive while the fleet is used.
    void setController(kubernetes::ClusterController* controller) { m_controller = controller; }
    kubernetes::ClusterController* controller() const { return m_controller; }
    /// Moves a stopped node to another machine, or to none if `machine` is empty.
    void assignMachine(const std::string& node, const std::string& machine);

    /// Changes the node's state from starting to running. Called when its HTTP API has responded.
    void markReady(const std::string& node);

    /// The actions to perform once a node has stopped. Each is optional. Their order is: wipe the disk, change the
    /// address, start again.
    struct AfterStopActions {
        bool wipesDisk = false, changesAddress = false, starts = false;
        Duration startupTime{};
    };

    /// The runtime state of one node. It persists across restarts, while `node` exists only as long as the program
    /// runs.
    struct NodeSlot {
        NodeSpec* spec = nullptr;
        Host* host = nullptr;
        /// A wrapper around the node's host that stores the node's data on another host's disk. If it is set, `host`
        /// points to it. nullptr if the node uses its own disk.
        std::unique_ptr<Host> sharedDiskHost;
        std::unique_ptr<Node> node;
        NodeState state = NodeState::Stopped;
        NodeState stateBeforePause = NodeState::Running;
        Time stateSince = zeroTime;
        EventId startedEvent = 0;
        /// The command-line flags with which the node was last started. `spec` holds the flags for the next start.
        std::vector<std::string> startArguments;
        std::string changedBy; ///< the name of the actor that caused the current state
        std::string error; ///< the reason for the state Failed
        AfterStopActions afterStop;
        /// True if the node is to start as soon as its powered-off machine is switched on.
        bool startsWithMachine = false;
        std::optional<Duration> responseDelay; ///< If set, overrides the response delay from a receiver's flags.
        /// If set, the HTTP status with which a receiver node responds. It overrides the status in the node's flags.
        std::optional<int> responseStatus;
        /// True if the lab's setup caused the receiver's fault, so that the student must not see it.
        bool isResponseFaultHidden = false;
        Duration skew{}; ///< The offset of the node's clock.
        bool hasData = false; ///< True if the node has run since its disk was last wiped.
        /// True while a starting Prometheus simulates the replay of its write-ahead log, which takes NodeSpec::replay.
        bool isReplayingWal = false;
        Timer launchTimer; ///< Launches the node's program once its simulated startup or WAL replay time has passed.
        Timer destroyTimer; ///< defers destroying a stopped node until its own callback has returned
    };

    const NodeSlot* find(const std::string& node) const;
    /// Returns true if the node has a process that is neither paused nor stopping.
    bool isUp(const std::string& node) const;
    /// Returns true if "address:port" belonged to a node before it got a new address.
    bool isFormerAddress(const std::string& address) const;
    /// Returns the runtime state of each node, in the order of the exercise's nodes.
    const std::vector<NodeSlot>& slots() const { return m_slots; }

private:
    Result<NodeSlot*> slot(const std::string& node);
    NodeSlot makeSlot(NodeSpec& spec);
    /// Creates HA Lab's own implementation of the node, or a wrapper for the real program.
    Result<std::unique_ptr<Node>> createNode(const NodeSlot& slot);
    void onNodeQuit(const std::string& node, const Status& exitStatus, Actor by);
    /// Returns another running node that shares this node's disk, or nullptr.
    const NodeSlot* findRunningDiskSharer(const NodeSlot& slot) const;
    void setState(NodeSlot& slot, NodeState state, Actor by);
    EventId record(NodeSlot& slot, std::string_view kind, Actor by, Fields extraFields = {});
    void destroyNode(NodeSlot& slot, bool killed);
    void crash(NodeSlot& slot, Actor by, Fields extraFields);
    /// Simulates replacing the container, which loses the data of a node without a volume.
    void wipeIfNoVolume(NodeSlot& slot);
    /// Stops the node and then performs the `afterStop` actions. If the node is already down, performs them at once.
    Status restartWith(const std::string& node, const AfterStopActions& afterStop, Actor by);
    Status runAfterStopActions(NodeSlot& slot, const AfterStopActions& afterStop, Actor by);
    /// Puts the node into the state Starting, and launches its program after a delay. The delay is `startupTime`. If
    /// that is zero, the delay is the duration of the node's simulated WAL replay, if any.
    Status beginStart(NodeSlot& slot, Duration startupTime, Actor by);
    /// Creates and starts the node's program.
    Status launch(NodeSlot& slot, Actor by);
    Status checkMachineAvailable(const NodeSlot& slot) const;
    Result<std::vector<std::string>> machinesOf(bool isZone, const std::string& machineOrZone) const;
    std::string zoneOf(const std::string& machine) const;
    void recordCutLinkChanges();

    World& m_world;
    const Exercise& m_exercise;
    std::set<std::string> m_poweredOffMachines, m_cutMachines, m_cutZones;
    /// The links already reported as cut because a machine or zone is isolated. Maps each (from, to) pair of nodes to
    /// that machine or zone.
    std::map<std::pair<std::string, std::string>, std::string> m_reportedCutLinks;
    Host& m_studentHost;
    std::function<void(const std::string&)> m_onNodeDestroyed;
    /// The runtime state of the current nodes and of the removed nodes. A removed node's state is kept in case the node
    /// is restored.
    std::vector<NodeSlot> m_slots, m_removedSlots;
    std::set<std::string> m_formerAddresses;
    /// The name of the host whose disk stores the data of all nodes with NodeSpec::sharesDisk. Empty if no disk is
    /// shared.
    std::string m_sharedDiskHostName;
    /// True for a user's own cluster, false for an exercise.
    bool m_isCluster = false;
    kubernetes::ClusterController* m_controller = nullptr;
};

} // namespace halab::lab
