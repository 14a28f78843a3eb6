#pragma once

// Translated names and icons for the node kinds.

#include "gui/kit/theme/shapes.h"

#include <QPixmap>
#include <QString>

namespace halab::app {

QString nodeKindLabel(lab::NodeKind kind); ///< Returns the translated display name of a node kind, such as "Target".
QString nodeKindPluralLabel(lab::NodeKind kind); ///< Returns the plural display name of a node kind, such as "Targets".
/// Renders the kind's shape from the topology view, `side` pixels square.
QPixmap nodeKindPixmap(lab::NodeKind kind, int side);
/// Renders a symbol sharply at any size. The symbol's QIcon only has two sizes.
QPixmap symbolPixmap(Symbol symbol, const QColor& color, int side);

} // namespace halab::app
