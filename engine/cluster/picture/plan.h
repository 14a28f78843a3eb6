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

/// Returns a snapshot of the nodes as the lab's files describe them, with all of them running.
Snapshot stillSnapshot(const Exercise& exercise);

namespace picture {

/// A card for the targets of one scrape job on one machine or in one zone. A stand-in has a dot for each address at
/// which it is scraped.
struct Job {
    struct Dot {
        std::string node;
        bool isRunning = true;

        bool operator==(const Dot&) const = default;
    };

    std::string title;
    std::string zone; ///< the enclosing zone, if the card is not inside a machine's frame
    std::vector<Dot> dots = {};

    bool operator==(const Job&) const = default;
};

/// The frame around the cards of a machine or a zone.
struct Frame {
    std::string name;
    bool isZone = false;
    std::string zone = {}; ///< the zone that contains this machine
    bool isOff = false, isCutOff = false, isCordoned = false;

    bool operator==(const Frame&) const = default;
};

/// The links from every card in `from` to every card in `to`, except DiagramPlan::missingLinks. For gossip, both sets
/// are equal.
struct Bundle {
    LinkLayer layer = LinkLayer::Alert;
    std::set<std::string> from = {}, to = {};

    bool operator==(const Bundle&) const = default;
};

struct Plan {
    /// One entry per card. A job card has the name of its node or, if it has several, a name that no node can have.
    std::vector<NodeView> nodes;
    /// Links between cards. A merged link is cut if all its links are cut, and degraded if only some are.
    std::vector<LinkView> links;
    std::map<std::string, Job> jobs; ///< by card name
    std::vector<Frame> frames; ///< zones first
    std::vector<Bundle> bundles;
    std::vector<LinkView> missing; ///< links that a bundle suggests but that do not exist
    std::map<std::string, std::size_t> places; ///< index into `nodes`, by the name of a card or of a node on it

    /// Returns the card that shows the node. Like the next two functions, returns nullptr if there is no match.
    const NodeView* cardOf(const std::string& node) const;
    const Job* jobOf(const std::string& card) const;
    const Bundle* bundleOf(const LinkView& link) const;
    /// Returns the cut-off machine or zone that contains the card, or nullptr.
    const Frame* islandOf(const std::string& card) const;
    /// Returns true if the plans differ only in state, so that a layout can be reused.
    bool hasShapeOf(const Plan& other) const;
};

Plan planOf(const Snapshot& snapshot);

} // namespace picture

} // namespace halab::lab
