#pragma once

// What the nodes of the picture share, whatever their form.

#include "exercise/cluster_view.h"
#include "gui/session/node_mark.h"

#include <QColor>
#include <QFont>
#include <QString>

namespace halab::app {

/// What a card says below the name.
struct CardTexts {
    QString role; ///< "position 0 · sends first"; a small card has its first clause alone
    QString pill; ///< about the newest alert: "sent 1 notification"; empty where nothing runs
    QString meaning; ///< the pill's, for Theme::meaning()
    QString brief = {}; ///< the pill where it has no room: "sent 1"; empty = there is none
};
CardTexts cardTexts(const lab::NodeView& node);

/// As much of a text as has room, in letters that are somewhat smaller than `font` where that helps. It loses its last
/// clauses before it is cut.
struct FittedText {
    QString text;
    QFont font;
    int lines = 1;
};
FittedText fittedText(const QString& whole, const QFont& font, qreal width);
/// The pill, or its brief form where the pill would be cut.
FittedText fittedPill(const CardTexts& texts, const QFont& font, qreal width);
/// As fittedText(), in up to `linesMax` lines, and no smaller letters while a clause is left.
FittedText fittedLines(const QString& whole, const QFont& font, qreal width, int linesMax);
/// Nodes are told apart by the end of their names: what has no room in smaller letters loses its middle.
FittedText fittedName(const QString& name, const QFont& font, qreal width);

/// The ground of a card that another view has marked.
QColor shadeOf(const NodeMark& mark);

} // namespace halab::app
