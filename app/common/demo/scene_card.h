#pragma once

// Reduces a node's state to the one fact that an audience needs. The projector, the slides and the terminal all show
// these cards.

#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"

#include <QList>
#include <QStringList>

#include <map>
#include <set>
#include <string>

namespace halab::app {

struct SceneCard {
    struct Label {
        QString text;
        QString colorName = {}; ///< The name of a semantic theme colour. Empty for a neutral state.
    };

    /// What the state is about, such as an alert. Alternatives, longest first. May be empty.
    QStringList topics = {};
    Label state = {}; ///< For a receiver that counts, the words after its number.
    bool isAlarm = false; ///< True for a firing alert on a Prometheus.
    int count = -1; ///< The number of a receiver's notifications in the current experiment, or -1.
    QList<Label> notifications = {}; ///< The kinds of the latest of those, newest first.
    QString secondTopic = {}; ///< A second alert on the same node. May be empty.
    Label secondState = {};
    /// Replaces the card's text in a terminal, which draws no links between single nodes. May be empty.
    QString textWithoutLinks = {};
};

SceneCard sceneCardOf(const lab::NodeView& node, const TopologyState& state);
/// Returns for each receiver, Alertmanager and balancer the nodes that have sent what the cards show.
std::map<std::string, std::set<std::string>> findAudienceSenders(
    const lab::Snapshot& snapshot, const TopologyState& state);

} // namespace halab::app
