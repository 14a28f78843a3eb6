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
class Controller;
}

std::string_view actorName(Actor actor); ///< the name used in events, such as "student"

class Fleet {
public:
    /// Creates a host for each node. `onNodeDestroyed` is called when a node has lost its in-memory state. Changes to a
    /// node's files and flags are written to `exercise`.
    Fleet(World& world, Host& student, Exercise& exercise, std::function<void(const std::string&)> gone);
    ~Fleet();
    Fleet(const Fleet&) = delete;
    Fleet& operator=(const Fleet&) = delete;

    // These fail with NotFound for an unknown node, and with a user-facing InvalidInput if its state does not allow the
    // action.
    Status start(const std::string& node, Actor by); ///< if the node is stopping, starts it once it has stopped
    Status stop(const std::string& node, Actor by);
    Status kill(const std::string& node, Actor by);
    Status pause(const std::string& node, Actor by);
    Status resume(const std::string& node, Actor by);
    Status wipe(const std::string& node, Actor by); ///< erases the node's disk; deferred if the node is still stopping
    Status restart(const std::string& node, Actor by); ///< stops the node, and starts it as soon as it has stopped
    /// Sets the offset of the node's clock.
    Status skew(const std::string& node, Duration offset, Actor by);
    /// Acts like SIGHUP. The result does not show whether the configuration was accepted; the config.reloaded event
    /// does.
    Status reload(const std::string& node, Actor by);
    /// Replaces a configuration file of the node with `text`, or only the value at `path` if that is not empty.
    Status configure(
        const std::string& node, const std::string& file, const std::string& path, const std::string& text, Actor by);
    /// Sets flags for the next start. Invalid flags fail with InvalidInput and the program's own message.
    Status setFlags(const std::string& node, const FlagValues& flags, Actor by);

    /// Restarts the node, or starts it if it is down. Its names resolve to the new address, and the old address stops
    /// working.
    Status restartElsewhere(const std::string& node, Actor by);
    /// Restarts or starts the node. Nothing listens on its host for `startupTime`.
    Status restartSlowly(const std::string& node, Duration takes, Actor by);
    /// Sets a receiver's response delay and HTTP status, which persist across restarts. std::nullopt leaves a setting
    /// unchanged, and zero restores normal behaviour.
    Status setAnswers(const std::string& node, std::optional<Duration> delay, std::optional<int> status, Actor by);

    // Machines and zones (fleet_machines.cpp). `isZone` selects what `machineOrZone` names.

    /// Switching off kills the nodes, and their addresses drop all traffic without refusing it. Switching on starts the
    /// nodes that were running.
    Status setPower(bool isZone, const std::string& place, bool isOn, Actor by);
    /// Isolates or reconnects a machine or zone. Isolated nodes reach only each other, but the student and external
    /// programs still reach them.
    Status setCutOff(bool isZone, const std::string& place, bool isCutOff);
    SiteView site() const;
    bool isOff(const std::string& machine) const { return m_off.contains(machine); }
    /// Returns the isolated machine or zone that separates two nodes, or an empty string.
    std::string cutOffBetween(const std::string& one, const std::string& other) const;
    /// Updates the simulated network after Exercise::site or a node's machine has changed. syncNodes() and applySpec()
    /// call it.
    void followSite();

    // Changes to a running cluster (fleet_changes.cpp).

    /// Matches the slots to the exercise's current nodes. A new node gets a host. A removed node's slot is retained in
    /// case it is restored, and its spec must be in `removedSpecs`.
    void follow(Exercise& exercise, std::map<std::string, NodeSpec>& away);
    /// Applies the files, flags, machine and placement settings of `newSpec` to the node of that name, without a
    /// restart. A running node reloads changed files. A move fails while either machine is off.
    Status rearrange(const NodeSpec& wanted, Actor by);
    /// Starts the node now or, if its machine is off, when that is switched on.
    Status startSoon(const std::string& node, Actor by);
    void tell(const std::string& node, std::string_view kind, Actor by);

    // Kubernetes pods.

    /// Sets the controller that manages the pods, or nullptr. It must stay alive while the fleet is used.
    void setController(kubernetes::Controller* controller) { m_controller = controller; }
    kubernetes::Controller* controller() const { return m_controller; }
    /// Moves a stopped node to another machine, or to none if `machine` is empty.
    void place(const std::string& node, const std::string& machine);

    /// Changes the node's state from starting to running. Called when its HTTP API has responded.
    void markReady(const std::string& node);

    /// The actions to perform once a node has stopped, in declaration order.
    struct Then {
        bool wipes = false, moves = false, starts = false;
        Duration startTakes{};
    };

    /// The runtime state of one node. It persists across restarts, while `node` exists only as long as the program
    /// runs.
    struct Slot {
        NodeSpec* spec = nullptr;
        Host* host = nullptr;
        std::unique_ptr<Host> onCommonDisk; ///< wraps `host` if the node stores its data on another host's disk
        std::unique_ptr<Node> node;
        NodeState state = NodeState::Stopped;
        NodeState beforePause = NodeState::Running;
        Time since = zeroTime;
        EventId startedEvent = 0;
        std::string by; ///< the name of the actor that caused the current state
        std::string error; ///< the reason for the state Failed
        Then then;
        bool startsWithMachine = false; ///< the machine is off, and the node starts when it is switched on
        std::optional<Duration> answerDelay; ///< overrides a receiver's flag
        std::optional<int> answerStatus; ///< overrides a receiver's flag
        /// True if the lab's setup caused the receiver's fault, so that the student must not see it.
        bool areAnswersSecret = false;
        bool hasData = false; ///< its program has run since its disk was last wiped
        bool replays = false; ///< true while the node is starting and simulates NodeSpec::replay
        Timer launch; ///< ends a slow start
        Timer burial; ///< defers destroying a stopped node until its own callback has returned
    };

    const Slot* find(const std::string& node) const;
    /// Returns true if the node is starting, settling, running or stopping.
    bool isUp(const std::string& node) const;
    /// Returns true if "address:port" belonged to a node before it got a new address.
    bool isFormer(const std::string& address) const;
    /// Returns the slots in the order of the exercise's nodes.
    const std::vector<Slot>& slots() const { return m_slots; }

private:
    Result<Slot*> slot(const std::string& node);
    Slot makeSlot(NodeSpec& spec);
    /// Creates HA Lab's own implementation of the node, or a wrapper for the real program.
    Result<std::unique_ptr<Node>> make(const Slot& slot);
    void quit(const std::string& node, const Status& why, Actor by);
    /// Returns another running node that shares this node's disk, or nullptr.
    const Slot* neighbour(const Slot& slot) const;
    void enter(Slot& slot, NodeState state, Actor by);
    EventId record(Slot& slot, std::string_view kind, Actor by, Fields more = {});
    void bury(Slot& slot, bool killed);
    void crash(Slot& slot, Actor by, Fields more);
    /// Simulates replacing the container, which loses the data of a node without a volume.
    void loseData(Slot& slot);
    /// Performs the actions at once if the node is down, and otherwise stops it first.
    Status restartWith(const std::string& node, const Then& then, Actor by);
    Status carryOut(Slot& slot, const Then& then, Actor by);
    /// Enters the state Starting, and calls launch() after `startupTime` or a WAL replay.
    Status begin(Slot& slot, Duration takes, Actor by);
    /// Creates and starts the node's program.
    Status launch(Slot& slot, Actor by);
    Status checkPower(const Slot& slot) const;
    Result<std::vector<std::string>> machinesOf(bool isZone, const std::string& place) const;
    std::string zoneOf(const std::string& machine) const;
    void tellCutLinks();

    World& m_world;
    const Exercise& m_exercise;
    std::set<std::string> m_off, m_cutMachines, m_cutZones;
    /// maps each (from, to) link to the isolated machine or zone that cuts it
    std::map<std::pair<std::string, std::string>, std::string> m_toldCut;
    Host& m_student;
    std::function<void(const std::string&)> m_gone;
    std::vector<Slot> m_slots, m_aside; ///< removed nodes keep their slots in case they are restored
    std::set<std::string> m_formerAddresses;
    std::string m_commonHost; ///< the host whose disk is shared; empty if there is none
    /// True for a user's own cluster, false for an exercise.
    bool m_isCluster = false;
    kubernetes::Controller* m_controller = nullptr;
};

} // namespace halab::lab
