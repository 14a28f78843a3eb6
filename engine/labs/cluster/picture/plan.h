#pragma once

// The content of a topology diagram before layout: cards, frames, and bundles of links that are drawn as one line.

#include "exercise/cluster_view.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

struct Snapshot;

struct Exercise;

/// Returns the names that alertmanager.yml gives to a mock for a notification service, or an empty string. The node
/// keeps its made-up name, because finding IDs contain it.
std::string receiverTitleOf(const Snapshot& snapshot, const NodeView& node);

/// Returns a snapshot of the nodes as the lab's files describe them, with all of them running.
Snapshot staticSnapshotOf(const Exercise& exercise);

namespace picture {

/// A card that shows the targets of one scrape job as dots. The targets share a machine or a zone. A lab node that
/// represents several real targets gets one dot per scraped address.
struct JobCard {
    struct Dot {
        std::string node;
        bool isRunning = true;

        bool operator==(const Dot&) const = default;
    };

    std::string title;
    /// The name of the zone in which the card is drawn. Set only if the card is not inside a machine's frame.
    std::string zone;
    std::vector<Dot> dots = {};

    bool operator==(const JobCard&) const = default;
};

/// The frame around the cards of a machine or a zone.
struct DiagramFrame {
    std::string name;
    bool isZone = false;
    std::string zone = {}; ///< For a machine's frame, the name of the zone that contains the machine.
    bool isOff = false, isCutOff = false, isCordoned = false;
    bool isKubernetesNode = false; ///< True for a machine of a lab with a control plane.

    bool operator==(const DiagramFrame&) const = default;
};

/// A group of links that the diagram draws together. It links every node card in `from` to every card in `to`, except
/// for DiagramPlan::missingLinks. For gossip, `from` equals `to`.
struct LinkBundle {
    LinkLayer layer = LinkLayer::Alert;
    std::set<std::string> from = {}, to = {};

    bool operator==(const LinkBundle&) const = default;
};

struct DiagramPlan {
    /// One entry per card. A job card with a single node has that node's name. The name of a job card with several
    /// nodes starts with "*", so it cannot clash with a node name.
    std::vector<NodeView> nodes;
    /// Links between cards. The links of nodes that share a card are merged. A merged link is cut if all its parts are
    /// cut. It is degraded if only some parts are cut, or if any part is degraded.
    std::vector<LinkView> links;
    std::map<std::string, JobCard> jobs; ///< The cards that show the targets of a scrape job as dots, by card name.
    std::vector<DiagramFrame> frames; ///< The frames drawn around zones and machines. Zone frames come first.
    std::vector<LinkBundle> bundles;
    /// Links that appear to exist but do not. Many links are drawn as one bundle, which seems to connect every source
    /// to every destination; these are the exceptions.
    std::vector<LinkView> missingLinks;
    /// Maps a card's name to the card's index in `nodes`. The name of each node shown on a card maps to the same index.
    std::map<std::string, std::size_t> cardIndexByName;
    /// The Alertmanager that is drawn to the right of its one or two peers. Empty if they share a column.
    std::string triangleApex;

    std::size_t columnOf(const NodeView& card) const;

    /// Returns the diagram card that shows `node`. cardOf(), jobOf() and bundleOf() return nullptr if there is no
    /// match.
    const NodeView* cardOf(const std::string& node) const;
    const JobCard* jobOf(const std::string& card) const;
    const LinkBundle* bundleOf(const LinkView& link) const;
    /// Returns the frame of the machine or zone around `card`, if that machine or zone is cut off from the network.
    /// Otherwise returns nullptr.
    const DiagramFrame* cutOffFrameOf(const std::string& card) const;
    /// Returns true if both diagrams have the same cards, frames and link bundles, so that a layout can be reused.
    /// Ignores runtime state, such as whether a node is up.
    bool hasSameLayoutAs(const DiagramPlan& other) const;
};

enum class ReplicaDisplay {
    Separate,
    Folded, ///< The servers of one kind in a zone share a card with a dot for each, and machines get no frame.
};

DiagramPlan planDiagram(const Snapshot& snapshot, ReplicaDisplay replicas = ReplicaDisplay::Separate);

} // namespace picture

} // namespace halab::lab
