#pragma once

#include "gui/views/evidence/lanes.h"

#include <QWidget>

namespace halab::app {

/// A chart that shows observations from an exercise step as rows on one continuous time axis. For example, it can show
/// which server has which sample.
class LaneChart : public QWidget {
    Q_OBJECT

public:
    explicit LaneChart(QWidget* parent = nullptr);

    void setLanes(Lanes lanes);
    const Lanes& lanes() const { return m_lanes; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// Returns the left edge of each column, followed by the right edge of the last.
    QList<qreal> columnEdges() const;
    void paintLegend(QPainter& painter, const QRectF& box) const;

    Lanes m_lanes;
};

} // namespace halab::app
