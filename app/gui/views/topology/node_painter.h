#pragma once

#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_view.h"

namespace halab::app {

/// Paints the nodes of a TopologyView: as cards, as phones, as icons if cards don't fit, or as circles for scrape
/// targets.
class NodePainter {
public:
    explicit NodePainter(const TopologyView& topology)
        : m_topology(topology)
    {
    }

    void paintNode(QPainter& painter, const lab::NodeView& view) const;
    /// Returns the bounds of the address in the card's footer. They are empty if it does not fit.
    QRectF addressBox(const lab::NodeView& view) const;
    /// Returns the bounds of the tag on the card's upper edge, or a null rectangle if the node has none.
    QRectF chipBox(const lab::NodeView& view) const;
    /// Returns the part of an ordinary card that shows the node's NodeCardState. It is empty for other kinds of cards.
    QRectF stateBox(const lab::NodeView& view) const;
    /// Returns true if `area` lies completely inside the node's opaque card, so that nothing below it needs painting.
    bool covers(const lab::NodeView& view, const QRectF& area) const;

private:
    enum class Shape { Card, Job, Audience, Phone, Target, Icon };

    Shape shapeOf(const lab::NodeView& view) const;
    /// Returns the state details that the node's card displays, or nullptr.
    const NodeCardState* shownStateOf(const std::string& node) const
    {
        return m_topology.showsState() ? m_state.findCard(node) : nullptr;
    }
    void paintCardBackground(QPainter& painter, const QRectF& box, const lab::NodeView& view, qreal radius) const;
    qreal settlingProgress(const lab::NodeView& view) const;
    void paintCard(QPainter& painter, const lab::NodeView& view) const;
    /// Paints the one-line state summary, if enabled. Returns the part of `card` above the summary.
    QRectF paintBand(QPainter& painter, const QRectF& card, const lab::NodeView& view) const;
    void paintPhone(QPainter& painter, const lab::NodeView& view) const;
    void paintAddress(QPainter& painter, const lab::NodeView& view) const;
    void paintTarget(QPainter& painter, const lab::NodeView& view) const;
    void paintJob(QPainter& painter, const lab::NodeView& view) const;
    void paintChip(QPainter& painter, const lab::NodeView& view) const;
    void paintIconCard(QPainter& painter, const lab::NodeView& view) const;
    void paintPill(QPainter& painter, const QRectF& box, const lab::NodeView& view) const;
    void paintNameLine(QPainter& painter, QRectF line, const lab::NodeView& view) const;

    const TopologyView& m_topology;
    const lab::picture::DiagramScene& m_scene = m_topology.scene();
    const TopologyState& m_state = m_topology.state();
    const NodeCardStyle& m_cardStyle = m_topology.cardStyle();
    const NodeMarks& m_marks = m_topology.marks();
};

} // namespace halab::app
