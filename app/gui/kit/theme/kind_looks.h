#pragma once

// How the window shows each kind of node: one table, beside that of the engine (cluster/nodes/kinds.h).

#include "cluster/picture/columns.h"

#include <QPainterPath>

#include <span>

namespace halab::app {

struct KindLook {
    lab::NodeKind kind;
    const char* label; ///< "Target"; the texts are marked for translators, in the context KindLabel
    const char* several; ///< "Targets"
    QPainterPath (*shape)(const QRectF& box);
    const char* settings = nullptr; ///< what the flags of a node without files set; null: it has files
};

/// In the order of the sequence's lanes, from the top.
std::span<const KindLook> kindLooks();
const KindLook& lookOf(lab::NodeKind kind);

} // namespace halab::app
