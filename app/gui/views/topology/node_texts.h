#pragma once

// Texts and text fitting helpers shared by all styles of node cards.

#include "exercise/cluster_view.h"
#include "gui/session/node_mark.h"

#include <QColor>
#include <QFont>
#include <QString>

namespace halab::app {

/// The texts below the name on a node's card.
struct CardTexts {
    /// Describes the node's role, such as "position 0 · sends first". Small cards show only the first clause.
    QString role;
    QString pill; ///< Status of the newest alert, such as "sent 1 notification". Empty if the node isn't running.
    QString pillColorName; ///< Name of the theme colour for the card's status badge (`pill`).
    /// A short form of the status badge's text (`pill`), such as "sent 1". Used if the full text does not fit. May be
    /// empty.
    QString shortPill = {};
};
CardTexts cardTexts(const lab::NodeView& node);
/// Returns the tags on the edge of a card. A mock shows its destination instead, and the table has its routes.
QString cardTagsText(const lab::NodeView& node);

/// A text and font that have been adjusted to fit a given width.
struct FittedText {
    QString text;
    QFont font;
};
/// Fits `fullText` on one line: shrinks the font slightly, then drops trailing clauses, and finally elides.
FittedText fittedText(const QString& fullText, const QFont& font, qreal width);
/// Fits the second line of a node's card into `width`. If it would be truncated, leaves out who stopped the node.
FittedText fittedRole(const lab::NodeView& node, const QFont& font, qreal width);
/// Fits the text of a card's status badge into `width`. Uses the short form if the full text would be truncated.
FittedText fittedPill(const CardTexts& texts, const QFont& font, qreal width);
/// Like fittedText(), but drops trailing clauses before it shrinks the font.
FittedText fittedClauses(const QString& fullText, const QFont& font, qreal width);
/// Fits a node name by shrinking the font and then eliding the middle, because names differ at their end.
FittedText fittedName(const QString& name, const QFont& font, qreal width);

/// Returns the background colour of a card that another view has highlighted.
QColor highlightColorOf(const NodeMark& mark);

} // namespace halab::app
