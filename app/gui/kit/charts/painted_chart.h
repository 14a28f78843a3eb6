#pragma once

#include "gui/kit/charts/chart_renderer.h"

namespace halab::app {

/// A chart renderer that needs only QPainter and imitates the look of Qt Charts.
class PaintedChart : public ChartRenderer {
public:
    void setContents(const ChartContents& contents, const QSize& size) override;
    void paint(QPainter& painter) override;
    QRectF plotArea() const override { return m_plotArea; }

private:
    QPointF valueToPixel(const QPointF& value) const;
    QPolygonF valuesToPixels(const QList<QPointF>& values) const;
    void paintGrid(QPainter& painter) const;
    void paintTickLabels(QPainter& painter) const;
    void paintBars(QPainter& painter) const;
    void paintLine(QPainter& painter, const ChartLine& line) const;

    ChartContents m_contents;
    QRectF m_plotArea;
};

} // namespace halab::app
