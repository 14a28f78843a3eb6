#pragma once

// How the state of a node is painted: below the head of its card, or as a phone.

#include "gui/views/topology/state_form.h"

#include <QPainter>

namespace halab::app {

/// Each Prometheus has its own shape and colour: for its samples, its counts and its scrapes on their way.
void drawServerMark(QPainter& painter, const QPointF& at, qreal size, int mark);

class StatePainter {
public:
    StatePainter(QPainter& painter, const CardForm& form, const PictureState& state);

    /// `box` is as high as StateMeasures::heightOf() says.
    void paintParts(const QRectF& box, const lab::NodeView& node);
    /// `box` is the whole card.
    void paintPhone(const QRectF& box, const lab::NodeView& node);
    /// One line, for a projector or a narrow picture: the strip, the newest record, or the signs of the last calls.
    void paintBand(const QRectF& box, const lab::NodeView& node);

    static qreal bandHeight(const CardForm& form) { return form.em() * 1.45; }
    static qreal phoneRadius(const CardForm& form) { return form.em() * 1.5; }

private:
    void paintStrip(const QRectF& ground, const SampleStrip& strip, int mark);
    void paintCounts(const QRectF& box, const std::vector<ScrapeCount>& counts);
    void paintRecords(const QRectF& box, const StoredRecords& records, bool isLog);
    void paintRinging(const QRectF& box);
    void paintNoHeartbeat(const QRectF& box, Time since);
    void paintCall(const QRectF& box, const PhoneCall& call);
    void paintSigns(const QRectF& box, const Phone& phone);
    void paintSign(const QPointF& at, const PhoneCall& call);
    /// One line at the top of `box`. What has no room loses its last clause, and a name then its middle.
    void write(const QRectF& box, const QString& text, const QFont& font, const QColor& color,
        Qt::Alignment align = Qt::AlignLeft);
    void writeName(const QRectF& box, const QString& name, const QFont& font, const QColor& color);

    QPainter& m_painter;
    const CardForm& m_form;
    const PictureState& m_state;
    StateMeasures m_measures;
};

} // namespace halab::app
