#pragma once

// The part of a Snapshot that describes the cluster: nodes, machines, zones, links and manually fired alerts.

#include "base/time.h"
#include "exercise/node_state.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::lab {

struct NodeView {
    static constexpr int unknown = -1; ///< a count that a watched server did not tell

    std::string name;
    NodeKind kind = NodeKind::Target;
    NodeState state = NodeState::Stopped;
    bool isGuest = false; ///< no node of the lab: a real program that has joined from outside
    std::string stateText; ///< e.g. "ready, 2 of 2 peers", "stopped by you, 01:48", "3 of 4 targets up"
    Time stateSince = zeroTime;
    std::string address; ///< where its HTTP API is reached from this machine, "127.0.0.1:9093"
    std::string ownAddress; ///< the node's own IP address, without a port
    std::string addressNote; ///< why it is not where the chapter has it; empty if it is
    int position = -1; ///< of an Alertmanager in its cluster; -1 = unknown
    int members = 0; ///< that it sees
    int membersExpected = 0;
    bool clusterReady = false;
    double turn = -1; ///< seconds that an Alertmanager waits for those before it, until it sends; -1 = unknown
    int targetsUp = 0, targetsTotal = 0; ///< Prometheus
    int alertsPending = 0, alertsFiring = 0; ///< Prometheus' rules, or alerts an Alertmanager holds (firing)
    int silencesActive = 0, silencesExpired = 0; ///< Alertmanager
    int notificationsSent = 0; ///< in the whole run. Alertmanager: by it; receiver: received
    int notificationsFiring = 0; ///< receiver: firing ones
    std::string badge; ///< what it does about the newest alert, e.g. "sent 1 notification", "waits 15 s, 9.1 left"; may
                       ///< be empty
    std::string badgeKind; ///< "notification" | "pending" | "alert" | "gossip" | ""
    double waitFraction = -1; ///< of a wait that runs: 0–1; -1 = none
    Duration skew{};
    std::string plays = {}; ///< of a stand-in: whom it plays, "hooks.slack.com"; empty = it is what it is
    std::string machine = {}; ///< that it runs on, where the lab says it
    bool hasVolume = true; ///< its data outlast a restart
    bool mayShareMachine = false; ///< its place is not known: it may run on one machine with another such node
    std::string trouble = {}; ///< of a receiver that was made slow or faulty: "answers 503"; also in stateText

    bool operator==(const NodeView&) const = default;
};

/// Its nodes are those that name it; it may have none.
struct MachineView {
    std::string name;
    std::string zone = {}; ///< empty = not said
    bool isOff = false;
    bool isCutOff = false; ///< by itself, not with its zone
    bool isCordoned = false; ///< Kubernetes places no pod on it

    bool operator==(const MachineView&) const = default;
};

struct ZoneView {
    std::string name;
    bool isOff = false; ///< it has machines, and all of them are
    bool isCutOff = false;

    bool operator==(const ZoneView&) const = default;
};

/// What fails together, in the order of the lab. It has every machine that a node names, and every zone of a machine.
struct SiteView {
    std::vector<MachineView> machines = {};
    std::vector<ZoneView> zones = {};

    bool operator==(const SiteView&) const = default;
};

enum class LinkLayer { Scrape, Alert, Gossip, Notification, Write };

/// A line of the picture; message glyphs travel along it.
struct LinkView {
    std::string from, to;
    LinkLayer layer = LinkLayer::Scrape;
    bool cut = false; ///< this direction; where answers come back on it, either
    bool degraded = false; ///< delay, loss …
    double perSecond = 0; ///< messages over the last seconds
    std::string fault = {}; ///< of one that is cut or bad: "cut by you, 00:24"
    bool isOneWay = false; ///< cut for what one end sends, and so for the answers or the requests of the other
    bool areStrangers = false; ///< of gossip: neither end has the other among its peers
    /// What a firewall drops between the two nodes: "UDP", "port 9094", "UDP, port 9093". The link is then `cut` if it
    /// needs that port, `degraded` if it is gossip without UDP, and else neither.
    std::string blocked = {};
    std::string job = {}; ///< of a scrape; empty = not known, or there are several
    int addresses = 1; ///< at which the other end is scraped: a stand-in has those of many targets
    static constexpr int addressesMax = 1000;

    bool operator==(const LinkView&) const = default;
};

/// What a node last said to GET `path`; the same text stays the same object.
struct AnswerView {
    std::string node, path;
    std::shared_ptr<const std::string> body;
};

/// An alert that somebody fires by hand, and that has not ended yet.
struct FiredAlert {
    std::uint64_t id = 0;
    std::map<std::string, std::string> labels;
    std::vector<std::string> nodes; ///< the Alertmanagers that are told
    Time since = zeroTime;
    Time until = zeroTime; ///< when it ends by itself; zeroTime = when somebody resolves it
};

} // namespace halab::lab
