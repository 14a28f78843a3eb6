#pragma once

// The part of a Snapshot that describes the cluster: nodes, machines, zones, links and manually fired alerts.

#include "base/time.h"
#include "exercise/node_state.h"
#include "model/held_alert.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

/// The state of a node's Kubernetes pod, as `kubectl get pods` reports it.
struct PodView {
    std::string statefulSet;
    /// The pod's status as `kubectl get pods` shows it: "Running", "Pending", "Terminating", "CrashLoopBackOff" or
    /// "Unknown".
    std::string status;
    bool isReady = false;
    int restarts = 0; ///< Restarts of the container since the pod was created.

    bool operator==(const PodView&) const = default;
};

/// The displayed state of one node.
struct NodeView {
    static constexpr int unknown = -1; ///< Value of a count that a watched server did not report.

    std::string name;
    NodeKind kind = NodeKind::Target;
    NodeState state = NodeState::Stopped;
    /// True if the node is displayed although HA Lab neither runs nor polls it. Examples are an external Alertmanager
    /// that joined the lab's gossip, and a scrape target or receiver of a watched cluster.
    bool isGuest = false;
    /// The node's status for display, e.g. "ready, 2 of 2 peers", "stopped by you, 01:48" or "3 of 4 targets up".
    std::string stateText;
    Time stateSince = zeroTime;
    /// The address at which the user's computer reaches the node's HTTP API, e.g. "127.0.0.1:9093".
    std::string address;
    std::string ownAddress; ///< the node's own IP address, without a port
    /// A note for the user that explains why `address` differs from the address in the workshop text, such as
    /// "simulated: not reachable from outside". Empty if the addresses are the same.
    std::string addressNote;
    int position = -1; ///< An Alertmanager's position in its cluster, or -1 if unknown.
    int members = 0; ///< Number of cluster members that this Alertmanager sees.
    int membersExpected = 0;
    bool clusterReady = false;
    double peerWaitSeconds = -1; ///< How long an Alertmanager waits for earlier peers before sending, or -1 if unknown.
    /// The number of scrape targets that are up, and the total number of targets. Set only for a Prometheus.
    int targetsUp = 0, targetsTotal = 0;
    /// The node's numbers of pending and firing alerts. On an Alertmanager, every alert counts as firing.
    int alertsPending = 0, alertsFiring = 0;
    /// Numbers of active and expired silences. Set only for an Alertmanager.
    int silencesActive = 0, silencesExpired = 0;
    int notificationsSent = 0; ///< Total for the run: sent by an Alertmanager, or received by a receiver.
    int notificationsFiring = 0; ///< Number of firing notifications that a receiver got.
    /// Short status for the newest alert, e.g. "sent 1 notification" or "waits 15 s, 9.1 left". May be empty.
    std::string badge;
    /// The category of the status text in `badge`: "notification", "pending", "alert", "gossip", "ok", or empty.
    std::string badgeKind;
    /// The elapsed fraction, from 0 to 1, of the time that this Alertmanager waits for its peers before notifying. -1
    /// if it is not waiting.
    double waitFraction = -1;
    Duration clockSkew{};
    /// The external host that this node imitates in the lab, e.g. "hooks.slack.com". Empty if the node imitates no
    /// host.
    std::string standsInFor = {};
    std::string machine = {}; ///< The machine that the node runs on. Empty if the lab does not specify a machine.
    bool hasVolume = true; ///< True if the node's data survives a restart.
    /// True if nothing prevents a scheduler from placing this node on the same machine as another node of its kind.
    bool mayShareMachine = false;
    std::string receiverFault = {}; ///< The fault injected into a receiver, e.g. "answers 503". Also part of stateText.
    std::optional<PodView> pod = {}; ///< std::nullopt if the node is not a pod.
    /// The URL at which a browser on this computer reaches the node. Empty if the node has no real socket now.
    std::string webUrl = {};
    /// The number of active silences in an Alertmanager's snapshot file. Read only for labs that show the disk.
    int silencesOnDisk = unknown;
    bool isInvented = false; ///< See NodeSpec::isInvented. Recordings do not store it.
    /// The status of each alert of a Prometheus or an Alertmanager. std::nullopt for other nodes, for watched servers,
    /// and in recordings of release 1.3 and earlier.
    std::optional<model::HeldAlerts> alerts = {};
    /// The settings that the lab's `picture` shows on the card, such as "v0.33" or `replica="a"`.
    std::string settingsText = {};
    bool mergesReplicas = false; ///< True for a running store whose queries read its servers' series as one.

    /// Replaces `name` on the node's card if it is not empty. Set by picture::planDiagram().
    std::string cardTitle = {};
    std::string routeText = {}; ///< LinkView::routeText of the links to a receiver. Set by picture::planDiagram().

    /// True if the view has only the name, the address and the state of the process, because an incident is open.
    bool isPlanOnly = false;

    /// Returns true if the node may have active alerts that `alerts` has no room for.
    bool hasUnlistedAlerts() const
    {
        return alerts && alerts->size() >= model::heldAlertsMax && !alerts->back().isResolved;
    }
    const std::string& shownName() const { return cardTitle.empty() ? name : cardTitle; }
    bool operator==(const NodeView&) const = default;
};

/// The displayed state of a machine. Its nodes, if any, refer to it through NodeView::machine.
struct MachineView {
    std::string name;
    std::string zone = {}; ///< The name of the machine's availability zone. Empty if unspecified.
    bool isOff = false;
    /// True if this machine was individually isolated from the network. Isolating the machine's zone does not set this
    /// flag.
    bool isCutOff = false;
    bool isCordoned = false; ///< True if the machine is cordoned, so Kubernetes schedules no new pods on it.

    bool operator==(const MachineView&) const = default;
};

struct ZoneView {
    std::string name;
    bool isOff = false; ///< The zone has machines, and all of them are off.
    bool isCutOff = false;

    bool operator==(const ZoneView&) const = default;
};

/// The cluster's machines and zones, in the order in which the lab defines them. Includes every machine and zone that a
/// node or machine refers to.
struct SiteView {
    std::vector<MachineView> machines = {};
    std::vector<ZoneView> zones = {};

    bool operator==(const SiteView&) const = default;
};

/// The kind of traffic on a link. `Write` is remote write.
enum class LinkLayer { Scrape, Alert, Gossip, Notification, Write };

/// What the trace says about the traffic on a link.
enum class LinkDelivery {
    Unknown, ///< There is no trace, as in a drawing, a watched cluster or a recording of release 1.5 and earlier.
    None, ///< Nothing of the link's kind arrives.
    Arriving,
};

/// An edge of the topology view, along which messages are animated.
struct LinkView {
    std::string from, to;
    LinkLayer layer = LinkLayer::Scrape;
    /// True if traffic from `from` to `to` is cut. For request-response traffic, it is also true if only the reverse
    /// direction is cut.
    bool cut = false;
    bool degraded = false; ///< The link has a fault such as delay or packet loss.
    double messagesPerSecond = 0; ///< The link's message rate, averaged over the last few seconds.
    std::string fault = {}; ///< Describes a cut or degraded link, e.g. "cut by you, 00:24".
    bool isOneWay = false; ///< True if only one direction is cut. The dropped traffic may be requests or responses.
    bool areNotPeers = false; ///< For gossip links: neither end lists the other as a peer.
    /// What a firewall drops between the two nodes: "UDP", "port 9094" or "UDP, port 9093". Blocking a port that the
    /// link needs makes it `cut`. Blocking only UDP or only TCP makes a gossip link `degraded`. Other blocked traffic
    /// sets neither flag.
    std::string blockedTraffic = {};
    std::string job = {}; ///< The job of a scrape link. Empty if it is unknown or there are several.
    /// The number of addresses at which the node `to` is scraped. It can exceed 1, because one lab node can stand in
    /// for many scrape targets.
    int addressCount = 1;
    /// For a remote write or alert link: the external labels that the sender adds.
    std::map<std::string, std::string> externalLabels = {};
    std::string receivers = {}; ///< For a notification link: the names of its receivers in alertmanager.yml.
    /// For a notification link in a user's cluster: which alerts it carries, such as "severity=page". Empty if the
    /// Alertmanager has only one route. Recordings do not store it.
    std::string routeText = {};
    /// The port at which `from` is configured to reach `to`, if `to` does not serve HTTP there. Otherwise 0.
    std::uint16_t wrongPort = 0;
    /// Says why the link leads nowhere although the network works, such as "wrong port 9095". Empty for a working link.
    std::string deadEnd = {};
    LinkDelivery delivery = LinkDelivery::Unknown;
    static constexpr int addressesMax = 1000;

    bool operator==(const LinkView&) const = default;
};

/// A node's latest response to GET `path`. The `body` pointer stays the same while the text is unchanged.
struct ResponseView {
    std::string node, path;
    std::shared_ptr<const std::string> body;
};

/// A manually fired alert that is still active.
struct FiredAlert {
    std::uint64_t id = 0;
    std::map<std::string, std::string> labels;
    std::vector<std::string> nodes; ///< The Prometheus servers or Alertmanagers that get the alert first.
    Time since = zeroTime;
    Time until = zeroTime; ///< When the alert resolves automatically, or zeroTime if it must be resolved manually.
};

} // namespace halab::lab
