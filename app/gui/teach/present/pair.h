#pragma once

// The alternative contents that a presenter can put on the projector, and the side-by-side comparison of two nodes.

#include "exercise/snapshot.h"
#include "lab/session.h"

#include <QList>
#include <QString>

namespace halab::app {

/// What the projector shows instead of the current moment's content: the states or configurations of two nodes side by
/// side, or an overview of the cluster.
struct Pair {
    enum class Whole {
        None, ///< No overview: two nodes are compared.
        Picture, ///< The topology view, even if a question would replace it.
        Story, ///< The story of the current step: what happened when.
    };

    /// Names of the nodes to compare.
    QString left = {}, right = {};
    bool areConfigurations = false;
    Whole whole = Whole::None;

    bool operator==(const Pair&) const = default;
};

/// Returns all choices: the overviews, then each pair of consecutive nodes of the same kind, first by state and then by
/// configuration.
QList<Pair> pairsOf(const lab::Snapshot& snapshot);
QString pairTitle(const Pair& pair);

/// One line on one side of a comparison. Both sides have the same number of lines, with matching lines aligned.
struct PairLine {
    QString text;
    bool isDifferent = false;

    bool operator==(const PairLine&) const = default;
};
/// The result of comparing two nodes, as two aligned columns.
struct PairSides {
    QList<PairLine> left, right;
    int differences = 0; ///< Number of differing sections. If it is 0 for configurations, both columns are empty.
};

PairSides compareNodes(const lab::NodeView& left, const lab::NodeView& right);
/// Compares the flags and then the files of two nodes. Runs of identical lines are replaced by a line that counts them.
PairSides compareSettings(const lab::NodeSettings& left, const lab::NodeSettings& right);

} // namespace halab::app
