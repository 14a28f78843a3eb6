#pragma once

// Which line of a chart stands for which series, with the values that are being read off. A click or the space bar hides
// a line; Enter or Ctrl+click leaves it alone in the chart, and brings the others back.

#include "gui/inspector/query/query_answer.h"

#include <QAbstractListModel>
#include <QListView>

namespace halab::app {

class RangeChart;

class ChartLegendModel : public QAbstractListModel {
    Q_OBJECT

public:
    explicit ChartLegendModel(RangeChart& chart, QObject* parent = nullptr);

    void reset();
    void refresh(); ///< another reading, or other lines are shown
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

    static constexpr int shownRole = Qt::UserRole, valueRole = Qt::UserRole + 1;
    static constexpr int penRole = Qt::UserRole + 10;

private:
    RangeChart& m_chart;
    QStringList m_names; ///< without the labels that all series have in common
};

class ChartLegend : public QListView {
    Q_OBJECT

public:
    explicit ChartLegend(RangeChart& chart, QWidget* parent = nullptr);

    /// After the chart has another answer.
    void seriesChanged();
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

    static constexpr int rowsShown = 5; ///< more are scrolled to

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    void toggle(int series);
    void alone(int series);

    RangeChart& m_chart;
    ChartLegendModel* m_model = nullptr;
};

/// The text of each series without what all have in common; whole where only one is there.
QStringList distinguishingTexts(const QList<AnswerSeries>& series, qsizetype count);

} // namespace halab::app
