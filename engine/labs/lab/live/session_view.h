#pragma once

// Builds the displayed state of a session's nodes and links from the nodes, their API responses and the trace. In a
// simulated world, taking a snapshot sends no requests; otherwise a run would depend on when it was observed.

#include "cluster/nodes/fleet.h"
#include "cluster/nodes/link_fault_controller.h"
#include "cluster/nodes/poller.h"
#include "cluster/nodes/wiring.h"
#include "exercise/snapshot.h"
#include "lab/evidence/evidence.h"
#include "tracking/alerting_model.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class SessionView {
public:
    /// Creates the view, which builds the displayed state of a session's nodes and links. All arguments passed by
    /// reference must outlive the view.
    SessionView(World& world, Time startedAt, const Evidence& evidence, const Fleet& fleet,
        const LinkFaultController& wires, Poller& poller);

    /// Updates the displayed traffic, notifications and links from `event`. Must be called for each trace event, in
    /// order.
    void onEvent(const Event& event);
    /// Recomputes all links. Call it after nodes were added or removed.
    void rebuildLinks() { m_links = wiringOf(m_exercise); }
    /// Keeps polling the node API paths whose data the GUI displays, even if snapshot() is never called. Call it
    /// regularly when the lab runs in the simulation.
    void keepPolling();

    std::size_t linkCount() const { return m_links.size(); }
    double messagesPerSecond(const LinkView& link) const { return m_traffic.perSecond(link, m_world.now()); }

    /// Returns a partial snapshot of the lab, with its nodes, links, API responses and times. The caller (Session) adds
    /// the exercise guide and the session's own state.
    Snapshot snapshot();
    /// Returns the earliest time at which a card of the last snapshot changes merely because time passes.
    Time nextTimedChange() const { return m_nextTimedChange; }
    /// Returns the latest polled API response of `node` for `path`, or nullptr. If the lab runs in real time, the call
    /// also requests regular polling of `path`.
    const ApiResponse* latestResponse(const std::string& node, const std::string& path) const;
    /// Rewrites the node addresses in `command`. If another program occupies a node's default port, 127.0.0.1:PORT is
    /// replaced by the address at which the node is actually reachable.
    std::string withPublishedAddresses(std::string command) const;
    /// Returns NodeView::webUrl of the node.
    std::string webUrlOf(const Fleet::NodeSlot& slot) const;
    const tracking::AlertingModel& model() const { return m_model; }

private:
    bool isSimulated() const { return m_world.kind() == "simulated"; }
    void rebuildLinksFrom(const std::string& node);
    void fillLinkFaults(LinkView& link) const;
    void markUnpeeredLinks(Snapshot& out) const;
    void markFailedJoins(Snapshot& out) const;
    void addGuests(Snapshot& out) const;

    NodeView nodeView(const Fleet::NodeSlot& slot);
    void fillAlertmanagerView(const Fleet::NodeSlot& slot, NodeView& out);
    void fillPrometheusView(const Fleet::NodeSlot& slot, NodeView& out);
    void fillReceiverView(const Fleet::NodeSlot& slot, NodeView& out);
    /// Returns the status text of a node that is not running, e.g. "not started".
    std::string lifecycleText(const Fleet::NodeSlot& slot) const;
    void fillAddress(const Fleet::NodeSlot& slot, NodeView& out) const;
    /// Asks a Prometheus or an Alertmanager for the status of its alerts. For a real program, uses its API.
    void fillAlerts(const Fleet::NodeSlot& slot, NodeView& out);

    World& m_world;
    const Evidence& m_evidence;
    const Exercise& m_exercise;
    const EventLog& m_events;
    const Fleet& m_fleet;
    const LinkFaultController& m_wires;
    Poller& m_poller;
    Time m_startedAt;
    Time m_steadyEpoch = zeroTime; ///< The lab time at which the hosts' steady clocks were zero.
    std::uint64_t m_snapshotSerial = 0;
    Time m_nextTimedChange = Time::max();
    /// The links between the nodes, derived from the configuration that each node loaded last.
    std::vector<LinkView> m_links;
    /// The number of failed attempts to join, by Alertmanager and the IP address that it asked. A count restarts with
    /// the Alertmanager, and when a peer joins it.
    std::map<std::pair<std::string, std::string>, int> m_failedJoins;
    Traffic m_traffic;
    tracking::AlertingModel m_model;
};

} // namespace halab::lab
