#pragma once

#include "gui/kit/theme/shapes.h"

#include <QPixmap>
#include <QString>

namespace halab::app {

QString kindText(lab::NodeKind kind); ///< "Target"
QString kindsText(lab::NodeKind kind); ///< "Targets"
/// The shape that it has in the picture, `side` high.
QPixmap kindPixmap(lab::NodeKind kind, int side);
/// A symbol of the same sharpness: an icon has it in two sizes only.
QPixmap symbolPixmap(Symbol symbol, const QColor& color, int side);

} // namespace halab::app
