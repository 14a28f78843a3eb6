#pragma once

#include "exercise/snapshot.h"
#include "lab/session.h"

#include <QList>
#include <QString>

namespace halab::app {

/// What the projector may show instead of what belongs to the moment: two nodes side by side, how they are or what they
/// run with, or the whole cluster.
struct Pair {
    enum class Whole {
        None, ///< it is a pair
        Picture, ///< also while a question stands in its place
        Story, ///< of the step: what happened when
    };

    QString left = {}, right = {};
    bool areConfigurations = false;
    Whole whole = Whole::None;

    bool operator==(const Pair&) const = default;
};

/// The whole, then each two neighbours of a kind; first as nodes, then as configurations.
QList<Pair> pairsOf(const lab::Snapshot& snapshot);
QString pairTitle(const Pair& pair);

/// A line of one side. In a pair both sides have as many, and like stands beside like.
struct PairLine {
    QString text;
    bool isDifferent = false;

    bool operator==(const PairLine&) const = default;
};
struct PairSides {
    QList<PairLine> left, right;
    int differences = 0; ///< places; of none, configurations have no lines
};

PairSides compareNodes(const lab::NodeView& left, const lab::NodeView& right);
/// Flags, then files. What is alike over many lines is left out, and says so.
PairSides compareSettings(const lab::NodeSettings& left, const lab::NodeSettings& right);

} // namespace halab::app
