#pragma once

// What a session shows of its nodes and links, folded from the trace and from the nodes' own answers. It only looks:
// in a simulated world it asks the nodes nothing, or a run would depend on who has looked at it when.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/poller.h"
#include "cluster/nodes/wires.h"
#include "cluster/nodes/wiring.h"
#include "exercise/snapshot.h"
#include "explain/deliveries.h"
#include "explain/notification_judge.h"
#include "lab/evidence/evidence.h"
#include "lab/live/newest_alert.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class SessionView {
public:
    /// All of these have to outlive it.
    SessionView(
        World& world, Time startedAt, const Evidence& evidence, const Fleet& fleet, const Wires& wires, Poller& poller);

    /// Each event of the trace, in order.
    void note(const Event& event);
    /// Nodes have come or gone.
    void rewireAll() { m_wiring = wiringOf(m_exercise); }
    /// In a simulated world: asks for what is shown, seen or not. Call all the time.
    void keepAsking();

    std::size_t linkCount() const { return m_wiring.size(); }

    /// Nodes, links, answers and times. The session adds the guide and its own state.
    Snapshot snapshot();
    /// The newest answer of a node's API, for somebody who only looks.
    const Sample* said(const std::string& node, const std::string& path) const;
    /// Commands name the usual ports; where another program has one, they have to name the node's own.
    std::string asPublished(std::string command) const;

private:
    bool isVirtual() const { return m_world.kind() == "simulated"; }
    bool isGuest(const std::string& address) const { return m_evidence.isGuest(address); }
    void rewire(const std::string& node);
    void viewFaults(LinkView& link) const;
    void markStrangers(Snapshot& out) const;
    void addGuests(Snapshot& out) const;

    NodeView nodeView(const Fleet::Slot& slot);
    void viewAlertmanager(const Fleet::Slot& slot, NodeView& out);
    void viewPrometheus(const Fleet::Slot& slot, NodeView& out);
    void viewReceiver(const Fleet::Slot& slot, NodeView& out);
    std::string lifeText(const Fleet::Slot& slot) const;
    void viewAddress(const Fleet::Slot& slot, NodeView& out) const;
    void viewWait(const Fleet::Slot& slot, NodeView& out) const;
    void viewCommand(const Fleet::Slot& slot, NodeView& out) const;

    World& m_world;
    const Evidence& m_evidence;
    const Exercise& m_exercise;
    const EventLog& m_events;
    const Fleet& m_fleet;
    const Wires& m_wires;
    Poller& m_poller;
    Time m_startedAt;
    std::uint64_t m_serial = 0;
    std::vector<LinkView> m_wiring; ///< by the configuration that each node has read last
    struct TargetsUp {
        std::uint64_t version = 0; ///< of the answer in which they were counted
        int count = 0;
    };
    std::map<std::string, TargetsUp> m_targetsUp; ///< by Prometheus
    Traffic m_traffic;
    NewestAlert m_newest;
    explain::NotificationJudge m_judge;
    explain::Deliveries m_deliveries;
    std::size_t m_groups = 0; ///< that were created since m_deliveries was empty
};

} // namespace halab::lab
