#pragma once

// The node cards of a projector or a slide: a name and one state, with no text smaller than the style's font. A card is
// as large as its text needs, so nothing is elided.

#include "common/demo/scene_card.h"
#include "gui/views/topology/node_card_style.h"

class QPainter;

namespace halab::app {

class AudienceCard {
public:
    /// `node` and `style` must outlive the card.
    AudienceCard(const lab::NodeView& node, const TopologyState& state, const NodeCardStyle& style);

    QSizeF size() const;
    void paint(QPainter& painter, const QRectF& box) const;

private:
    qreal widthOf(const QString& text, const QFont& font) const;
    QStringList wrap(const QString& text, qreal width) const;
    qreal lineHeight() const;
    qreal stateHeight() const;
    qreal labelHeight(qsizetype lineCount) const;
    QStringList wrapNotification(const SceneCard::Label& label) const;
    void paintLabel(QPainter& painter, const QRectF& box, const QStringList& lines, const QString& colorName) const;
    void paintCount(QPainter& painter, const QRectF& area) const;

    const lab::NodeView& m_node;
    const NodeCardStyle& m_style;
    SceneCard m_card;
    QString m_name;
    QStringList m_lines; ///< The topic and the state, wrapped.
    QStringList m_secondLines; ///< The same for a second alert. May be empty.
};

/// Returns the card sizes, title widths and gaps with which the engine lays out `plan` for an audience.
lab::picture::DiagramMetrics measureAudienceTopology(
    const lab::picture::DiagramPlan& plan, const TopologyState& state, const NodeCardStyle& style);

} // namespace halab::app
