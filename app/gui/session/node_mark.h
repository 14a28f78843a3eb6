#pragma once

#include <QMap>
#include <QString>

namespace halab::app {

/// An annotation that another view places on a node in the topology view.
struct NodeMark {
    QString text;
    double strength = 0; ///< How strongly the node's card is shaded, from 0 to 1.

    bool operator==(const NodeMark&) const = default;
};
/// The annotations to show on nodes in the topology view, keyed by node name.
using NodeMarks = QMap<QString, NodeMark>;

} // namespace halab::app
