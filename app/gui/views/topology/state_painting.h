#pragma once

// Paints a node's internal state, either below the header of its card or as a phone.

#include "gui/views/topology/state_card_style.h"

#include <QPainter>

#include <array>

namespace halab::app {

/// Draws the marker that identifies a Prometheus in its samples, counts and in-flight scrapes. `serverIndex` selects
/// the shape and colour. The four variants repeat from the fifth server on.
void drawServerMark(QPainter& painter, const QPointF& at, qreal size, int serverIndex, bool isHollow = false);

QColor serverColor(int serverIndex);

/// Returns the boxes of the notifications that fit on a phone, in the order of PhoneState::recentNotifications.
std::vector<QRectF> layOutPhone(
    const QRectF& box, const lab::NodeView& node, const PhoneState& phone, const NodeCardStyle& style);

class StatePainter {
public:
    StatePainter(QPainter& painter, const NodeCardStyle& style, const TopologyState& state);

    /// Paints all parts of the node's state. The height of `box` must be StateCardMetrics::heightOf().
    void paintParts(const QRectF& box, const lab::NodeView& node);
    /// Paints a receiver as a phone that fills the entire card `box`.
    void paintPhone(const QRectF& box, const lab::NodeView& node, bool offersWhy);
    /// Paints the body and the empty screen of a phone.
    void paintPhoneFrame(const QRectF& box, const lab::NodeView& node, qreal radius);
    /// Paints a one-line summary of the node's state, for a projector or a narrow view. Depending on the node, it shows
    /// a chart of scraped samples, icons for the latest notifications, or the newest notification log entry or silence.
    void paintBand(const QRectF& box, const lab::NodeView& node);

    /// Paints as many `tokens` as the style has slots for, and the number of the others.
    void paintTokens(const QRectF& box, const std::vector<CardToken>& tokens);

    static qreal bandHeight(const NodeCardStyle& style) { return style.em() * 1.45; }
    static qreal phoneRadius(const NodeCardStyle& style) { return style.em() * 1.5; }

private:
    void paintStrip(const QRectF& bounds, const SampleStrip& strip, int serverIndex);
    void paintScrapeCounts(const QRectF& box, const std::vector<ScrapeCount>& counts);
    void paintRecords(const QRectF& box, const StoredRecords& records, bool isLog);
    /// Paints a heading and a box with two rows of text. An empty text leaves its row empty.
    void paintTwoRows(
        const QRectF& box, const QString& heading, const QStringList& rows, const std::array<bool, 2>& isStrong);
    void paintToken(const QRectF& box, const CardToken& token, bool hasNamesake, int hiddenCount);
    void paintRinging(const QRectF& box);
    void paintNoHeartbeat(const QRectF& box, Time since);
    void paintNotification(const QRectF& box, const PhoneNotification& notification, bool offersWhy);
    void paintNotificationIcons(const QRectF& box, const PhoneState& phone);
    void paintNotificationIcon(const QPointF& at, const PhoneNotification& notification);
    /// drawTextLine() and drawName() draw one line of text at the top of `box`. Text that doesn't fit loses its
    /// trailing clauses. If a name still doesn't fit, drawName() elides its middle.
    void drawTextLine(const QRectF& box, const QString& text, const QFont& font, const QColor& color,
        Qt::Alignment align = Qt::AlignLeft);
    void drawName(const QRectF& box, const QString& name, const QFont& font, const QColor& color);

    QPainter& m_painter;
    const NodeCardStyle& m_style;
    const TopologyState& m_state;
    StateCardMetrics m_metrics;
};

} // namespace halab::app
