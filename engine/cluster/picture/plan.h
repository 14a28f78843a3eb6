#pragma once

// What the picture of a cluster has, before anything has a place: cards, frames, and links that are drawn as one.

#include "exercise/cluster_view.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

struct Snapshot;

struct Exercise;

/// The nodes of a lab as its files describe them, and as if all of them ran.
Snapshot stillSnapshot(const Exercise& exercise);

namespace picture {

/// The targets of one job in one place. A stand-in has a dot for each address at which it is scraped.
struct Job {
    struct Dot {
        std::string node;
        bool isRunning = true;

        bool operator==(const Dot&) const = default;
    };

    std::string title;
    std::string zone; ///< where it stands, if not on a machine
    std::vector<Dot> dots = {};

    bool operator==(const Job&) const = default;
};

/// A machine or a zone.
struct Frame {
    std::string name;
    bool isZone = false;
    std::string zone = {}; ///< of a machine
    bool isOff = false, isCutOff = false, isCordoned = false;

    bool operator==(const Frame&) const = default;
};

/// Links from each of some cards to each of others, but for Plan::missing. Both sides of gossip are the same.
struct Bundle {
    LinkLayer layer = LinkLayer::Alert;
    std::set<std::string> from = {}, to = {};

    bool operator==(const Bundle&) const = default;
};

struct Plan {
    /// One for each card. That of a job has the name of its node, or if it has several, a name that no node can have.
    std::vector<NodeView> nodes;
    std::vector<LinkView> links; ///< between cards: cut where all that it stands for are, bad where some are
    std::map<std::string, Job> jobs; ///< by the card
    std::vector<Frame> frames; ///< zones first
    std::vector<Bundle> bundles;
    std::vector<LinkView> missing; ///< that a bundle lacks
    std::map<std::string, std::size_t> places; ///< in `nodes`, by the name of a card or of a node on it

    /// Null where there is none.
    const NodeView* cardOf(const std::string& node) const;
    const Job* jobOf(const std::string& card) const;
    const Bundle* bundleOf(const LinkView& link) const;
    /// The machine or zone that is cut off with this card in it.
    const Frame* islandOf(const std::string& card) const;
    /// It can have the same layout.
    bool hasShapeOf(const Plan& other) const;
};

Plan planOf(const Snapshot& snapshot);

} // namespace picture

} // namespace halab::lab
