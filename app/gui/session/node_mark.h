#pragma once

#include <QMap>
#include <QString>

namespace halab::app {

/// What another view has to say of a node in the picture.
struct NodeMark {
    QString text;
    double strength = 0; ///< 0 to 1: how much its card is shaded

    bool operator==(const NodeMark&) const = default;
};
using NodeMarks = QMap<QString, NodeMark>; ///< by the nodes' names

} // namespace halab::app
