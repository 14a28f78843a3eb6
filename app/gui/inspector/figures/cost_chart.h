#pragma once

#include "gui/inspector/figures/scrape_cost.h"
#include "gui/inspector/query/lab_chart.h"

namespace halab::app {

/// The samples that all servers read, one upon the other, in bars of time. The mouse or ← → read a bar off.
class CostChart : public LabChart {
    Q_OBJECT

public:
    explicit CostChart(QWidget* parent = nullptr);

    void show(const ScrapeCost& cost, Time labStart);
    static QColor colorOf(int server);

protected:
    void draw(ChartContents& chart) override;
    void paintOver(QPainter& painter) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mousePressEvent(QMouseEvent*) override { }
    void leaveEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    int bars() const { return m_cost.rates.isEmpty() ? 0 : int(m_cost.rates.front().size()); }
    double sumOf(int bar) const;
    double timeOf(double bar) const; ///< where a bar begins, in seconds since 1970
    QPointF positionOf(double bar, double value) const;
    void paintFactors(QPainter& painter) const;
    void paintAbsences(QPainter& painter) const;
    QString readingText(int bar) const;
    void read(int bar);
    void describe();

    ScrapeCost m_cost;
    Time m_labStart = zeroTime;
    int m_read = -1;
};

} // namespace halab::app
