#pragma once

#include "gui/inspector/figures/spread_figure.h"
#include "gui/inspector/query/lab_chart.h"

namespace halab::app {

/// A step chart that shows over time how many Alertmanagers have received a gossip update. The expected range is drawn
/// behind it. The mouse or the arrow keys select a step; a click or Enter jumps to the time of that step.
class SpreadChart : public LabChart {
    Q_OBJECT

public:
    explicit SpreadChart(QWidget* parent = nullptr);

    void show(const SpreadFigure& figure);
    /// Selects the chart's data point at index `step`, without emitting a signal. -1 clears the selection.
    void setCurrentStep(int step);
    int currentStep() const { return m_currentStep; }
    /// Returns the position of the chart's data point with index `step`, in widget coordinates.
    QPointF positionOf(int step);

Q_SIGNALS:
    void currentStepChanged(int step);
    void stepActivated(int step);

protected:
    void draw(ChartContents& chart) override;
    void paintOver(QPainter& painter) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void drawAxes(ChartContents& chart) const;
    void drawExpectedRange(ChartContents& chart) const;
    void drawSteps(ChartContents& chart) const;
    int stepAt(const QPointF& position);
    void selectAndNotify(int step);
    void updateAccessibleDescription();
    bool isStepInRange(int step) const { return m_figure.steps[step].delay <= m_figure.end; }

    SpreadFigure m_figure;
    int m_currentStep = -1, m_hoveredStep = -1;
};

} // namespace halab::app
