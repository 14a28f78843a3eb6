#pragma once

// The alternative contents that a presenter can put on the projector, and the side-by-side comparison of two nodes.

#include "exercise/snapshot.h"
#include "lab/session.h"

#include <QList>
#include <QString>

namespace halab::app {

/// A view that temporarily replaces the presentation on the projector. It shows either two nodes side by side (their
/// states or configurations), or an overview of the cluster.
struct ProjectorContent {
    enum class Overview {
        None, ///< The projector compares two nodes side by side instead of showing a cluster overview.
        Topology, ///< The projector shows the topology view, even in a scene about a chart.
        Story, ///< A timeline of the events in the current exercise step.
    };

    /// Names of the nodes to compare.
    QString left = {}, right = {};
    bool comparesConfigurations = false;
    Overview overview = Overview::None;

    bool operator==(const ProjectorContent&) const = default;
};

/// Returns everything that the teacher can put on the projector, in this order: the topology, the current step's
/// timeline, comparisons of node state, and comparisons of node configuration. Each node is compared with the next node
/// of its kind. Scrape targets and programs that joined from outside the lab are left out.
QList<ProjectorContent> projectorContentChoices(const lab::Snapshot& snapshot);
QString projectorContentTitle(const ProjectorContent& content);

/// One line on one side of a comparison. Both sides have the same number of lines, with matching lines aligned.
struct SideBySideLine {
    QString text;
    bool isDifferent = false;

    bool operator==(const SideBySideLine&) const = default;
};
/// The result of comparing two nodes, as two aligned columns.
struct SideBySideComparison {
    QList<SideBySideLine> left, right;
    /// The number of differing lines (node states) or blocks of lines (configurations). For identical configurations,
    /// both columns are empty.
    int differences = 0;
};

SideBySideComparison compareNodes(const lab::NodeView& left, const lab::NodeView& right);
/// Compares the flags and then the files of two nodes. Runs of identical lines are replaced by a line that counts them.
SideBySideComparison compareSettings(const lab::NodeSettings& left, const lab::NodeSettings& right);

} // namespace halab::app
