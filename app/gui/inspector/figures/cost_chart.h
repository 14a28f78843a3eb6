#pragma once

#include "gui/inspector/figures/scrape_cost.h"
#include "gui/inspector/query/lab_chart.h"

namespace halab::app {

/// A stacked bar chart of the samples per second that each Prometheus scrapes. Shows a bar's values when the user
/// hovers over the bar or selects it with the arrow keys.
class CostChart : public LabChart {
    Q_OBJECT

public:
    explicit CostChart(QWidget* parent = nullptr);

    void show(const ScrapeCost& cost, Time labStart);

protected:
    void draw(ChartContents& chart) override;
    void paintOver(QPainter& painter) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent*) override { }
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    int barCount() const { return m_cost.rates.isEmpty() ? 0 : int(m_cost.rates.front().size()); }
    double barTotal(int bar) const;
    double barStartTime(double bar) const; ///< Returns the start of the period that `bar` covers, in Unix seconds.
    /// Returns the widget position of `value` at the left edge of `bar`.
    QPointF positionOf(double bar, double value) const;
    void paintLoadFactors(QPainter& painter) const;
    void paintOutages(QPainter& painter) const;
    QString barReadoutText(int bar) const;
    void selectBar(int bar);
    void updateAccessibleDescription();

    ScrapeCost m_cost;
    Time m_labStart = zeroTime;
    /// The bar whose values are shown, or -1.
    int m_selectedBar = -1;
};

} // namespace halab::app
