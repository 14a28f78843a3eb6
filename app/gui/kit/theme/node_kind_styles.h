#pragma once

// The display name and shape of each node kind. This is the GUI counterpart of the engine's table in
// cluster/nodes/kinds.h.

#include "cluster/picture/columns.h"

#include <QPainterPath>

#include <span>

namespace halab::app {

/// How one kind of node is labelled and drawn. The strings are marked for translation in the context "KindLabel".
struct NodeKindStyle {
    lab::NodeKind kind;
    const char* label; ///< The display name of the node kind, such as "Target".
    const char* pluralLabel; ///< The plural display name of the node kind, such as "Targets".
    /// Returns the node's outline, fitted into `box`.
    QPainterPath (*shape)(const QRectF& box);
    /// Explains what the flags configure, for a kind without configuration files. nullptr if the kind has files.
    const char* settingsHint = nullptr;
};

/// Returns the display style of each node kind, in the top-to-bottom order of the sequence diagram's lanes.
std::span<const NodeKindStyle> nodeKindStyles();
const NodeKindStyle& nodeKindStyle(lab::NodeKind kind);

} // namespace halab::app
