#pragma once

#include "gui/session/message_animator.h"

#include <QPainter>

namespace halab::app {

class TopologyView;

/// A message in flight, at its current position.
struct PlacedMessage {
    MovingGlyph glyph;
    QPointF at;
    QRectF labelBox; ///< The bounds of the message's label. A null rectangle if the message has no label.
    QRectF area; ///< Bounds of the icon and the label.

    bool looksLike(const PlacedMessage& other) const;
};

/// Places and paints the messages that travel along the links of a TopologyView, in scene coordinates.
class MessageLayer {
public:
    explicit MessageLayer(const TopologyView& topology)
        : m_topology(topology)
    {
    }

    void setMessages(const std::vector<MovingGlyph>& messages);
    /// Positions the messages again, after the diagram has changed.
    void placeMessages();
    const std::vector<PlacedMessage>& visibleMessages() const { return m_placedMessages; }
    void paintMessage(QPainter& painter, const PlacedMessage& message) const;

private:
    bool carriesDisplayedState(const MovingGlyph& message) const;
    bool isBehindNote(const PlacedMessage& message) const;
    bool isLostAtCut(const MovingGlyph& message) const;
    PlacedMessage placeMessage(const MovingGlyph& message, std::vector<QRectF>& occupied) const;

    const TopologyView& m_topology;
    std::vector<MovingGlyph> m_glyphs;
    std::vector<PlacedMessage> m_placedMessages;
};

} // namespace halab::app
