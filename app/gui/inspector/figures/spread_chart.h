#pragma once

#include "gui/inspector/figures/spread_figure.h"
#include "gui/inspector/query/lab_chart.h"

namespace halab::app {

/// How many members knew something, moment by moment, over what theory expects. The mouse or ← → go from step to step;
/// a click or Enter goes to its moment.
class SpreadChart : public LabChart {
    Q_OBJECT

public:
    explicit SpreadChart(QWidget* parent = nullptr);

    void show(const SpreadFigure& figure);
    /// Marks a step; −1: none.
    void setCurrent(int step);
    int current() const { return m_current; }
    /// Where a step is drawn.
    QPointF positionOf(int step);

Q_SIGNALS:
    void currentChanged(int step);
    void opened(int step);

protected:
    void draw(ChartContents& chart) override;
    void paintOver(QPainter& painter) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void drawAxes(ChartContents& chart) const;
    void drawBand(ChartContents& chart) const;
    void drawSteps(ChartContents& chart) const;
    int stepAt(const QPointF& position);
    void choose(int step);
    void describe();
    bool isShown(int step) const { return m_figure.steps[step].after <= m_figure.end; }

    SpreadFigure m_figure;
    int m_current = -1, m_hovered = -1;
};

} // namespace halab::app
