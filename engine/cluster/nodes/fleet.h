#pragma once

// The nodes of a lab on their hosts, and what may be done to them. Writes the events of their
// lives (node.started, node.stopped …) with who asked.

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

std::string_view actorName(Actor actor); ///< "student"

class Fleet {
public:
    /// Makes a host for each node. `gone` is told when a node's memory is gone.
    /// What is changed about a node's files and flags is changed in the exercise's nodes.
    Fleet(World& world, Host& student, Exercise& exercise, std::function<void(const std::string&)> gone);
    ~Fleet();
    Fleet(const Fleet&) = delete;
    Fleet& operator=(const Fleet&) = delete;

    // Errors: NotFound for an unknown name, InvalidInput with a sentence for what cannot be done now.
    Status start(const std::string& node, Actor by); ///< where it is still stopping, as soon as it has stopped
    Status stop(const std::string& node, Actor by);
    Status kill(const std::string& node, Actor by);
    Status pause(const std::string& node, Actor by);
    Status resume(const std::string& node, Actor by);
    Status wipe(const std::string& node, Actor by); ///< where it is still stopping, as soon as it has stopped
    Status restart(const std::string& node, Actor by); ///< stops, and starts as soon as it has stopped
    Status skew(const std::string& node, Duration offset, Actor by);
    /// SIGHUP. Whoever sends it does not learn whether the configuration was taken: the event config.reloaded says it.
    Status reload(const std::string& node, Actor by);
    /// Writes a file that the node is given: all of it, or the one value at `path`.
    Status configure(
        const std::string& node, const std::string& file, const std::string& path, const std::string& text, Actor by);
    /// Flags for the next start. InvalidInput is what the program itself would say to them.
    Status setFlags(const std::string& node, const FlagValues& flags, Actor by);

    /// Restarts it, or starts it if it is down. Names lead to its new address, written addresses to nobody.
    Status restartElsewhere(const std::string& node, Actor by);
    /// Likewise, and for so long nothing listens on its host.
    Status restartSlowly(const std::string& node, Duration takes, Actor by);
    /// How a receiver answers from now on, also after a restart. Nothing = as before; 0 = at once, as the service does.
    Status setAnswers(const std::string& node, std::optional<Duration> delay, std::optional<int> status, Actor by);

    // Of machines and zones (fleet_machines.cpp). `isZone` says which of them `place` names.

    /// Off: its nodes are killed, and its addresses answer nothing, not even a refusal. On: those that ran start.
    Status setPower(bool isZone, const std::string& place, bool isOn, Actor by);
    /// Its nodes reach only each other. The student, and programs outside of the lab, still reach them.
    Status setCutOff(bool isZone, const std::string& place, bool isCutOff);
    SiteView site() const;
    bool isOff(const std::string& machine) const { return m_off.contains(machine); }
    /// The machine or zone that is cut off between two nodes; empty = none.
    std::string cutOffBetween(const std::string& one, const std::string& other) const;
    /// Call after Exercise::site, or a node's machine, was changed. follow() and rearrange() do.
    void followSite();

    // Of a cluster that changes while it runs (fleet_changes.cpp).

    /// The exercise has other nodes now: who is new gets a host, who is not among them any more is kept aside, with its
    /// spec in `away`, until it comes back.
    void follow(Exercise& exercise, std::map<std::string, NodeSpec>& away);
    /// Gives a node these files and flags, and lets it read them if it runs. It goes to the machine that `wanted` names
    /// without a restart, and takes its marks. That is refused while one of the two machines is off.
    Status rearrange(const NodeSpec& wanted, Actor by);
    /// Starts it, where its machine is off as soon as that is on.
    Status startSoon(const std::string& node, Actor by);
    void tell(const std::string& node, std::string_view kind, Actor by);

    // Of pods.

    /// Who decides about them, and has to outlive the use of the fleet; null = nobody.
    void setController(kubernetes::Controller* controller) { m_controller = controller; }
    kubernetes::Controller* controller() const { return m_controller; }
    /// A node that is down goes to another machine, or to none.
    void place(const std::string& node, const std::string& machine);

    /// Its HTTP API answered: from starting to running.
    void markReady(const std::string& node);

    /// What is done to a node when it has stopped, in this order.
    struct Then {
        bool wipes = false, moves = false, starts = false;
        Duration startTakes{};
    };

    struct Slot {
        NodeSpec* spec = nullptr;
        Host* host = nullptr;
        std::unique_ptr<Host> onCommonDisk; ///< `host`, where its data lie on the disk of another
        std::unique_ptr<Node> node;
        NodeState state = NodeState::Stopped;
        NodeState beforePause = NodeState::Running;
        Time since = zeroTime;
        EventId startedEvent = 0;
        std::string by; ///< who brought it into this state
        std::string error; ///< why it failed
        Then then;
        bool startsWithMachine = false; ///< which is off
        std::optional<Duration> answerDelay; ///< of a receiver, in the place of its flag
        std::optional<int> answerStatus; ///< likewise
        bool areAnswersSecret = false;
        bool hasData = false; ///< its program has run since its disk was last wiped
        bool replays = false; ///< while it is starting: NodeSpec::replay
        Timer launch; ///< of a start that takes time
        Timer burial; ///< a stopped node is destroyed outside of its own callback
    };

    const Slot* find(const std::string& node) const;
    /// It has a listener (starting, settling, running, stopping).
    bool isUp(const std::string& node) const;
    /// Whether "address:port" is where a node was before it got another address.
    bool isFormer(const std::string& address) const;
    /// In the order of the exercise.
    const std::vector<Slot>& slots() const { return m_slots; }

private:
    Result<Slot*> slot(const std::string& node);
    Slot makeSlot(NodeSpec& spec);
    /// HA Lab's own node, or the real program.
    Result<std::unique_ptr<Node>> make(const Slot& slot);
    void quit(const std::string& node, const Status& why, Actor by);
    /// Of a node that shares its disk: who else does and runs.
    const Slot* neighbour(const Slot& slot) const;
    void enter(Slot& slot, NodeState state, Actor by);
    EventId record(Slot& slot, std::string_view kind, Actor by, Fields more = {});
    void bury(Slot& slot, bool killed);
    void crash(Slot& slot, Actor by, Fields more);
    /// It has no volume, and its container is replaced.
    void loseData(Slot& slot);
    /// Now if it is down, else when it has stopped.
    Status restartWith(const std::string& node, const Then& then, Actor by);
    Status carryOut(Slot& slot, const Then& then, Actor by);
    Status begin(Slot& slot, Duration takes, Actor by);
    Status launch(Slot& slot, Actor by);
    Status checkPower(const Slot& slot) const;
    Result<std::vector<std::string>> machinesOf(bool isZone, const std::string& place) const;
    std::string zoneOf(const std::string& machine) const;
    void tellCutLinks();

    World& m_world;
    const Exercise& m_exercise;
    std::set<std::string> m_off, m_cutMachines, m_cutZones;
    std::map<std::pair<std::string, std::string>, std::string> m_toldCut; ///< links, and the place that has cut each
    Host& m_student;
    std::function<void(const std::string&)> m_gone;
    std::vector<Slot> m_slots, m_aside; ///< the latter of nodes that the lab has no more, or not now
    std::set<std::string> m_formerAddresses;
    std::string m_commonHost; ///< whose disk is shared; empty = nobody's
    bool m_isCluster = false;
    kubernetes::Controller* m_controller = nullptr;
};

} // namespace halab::lab
