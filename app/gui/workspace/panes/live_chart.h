#pragma once

#include "common/demo/chart_query.h"
#include "gui/inspector/query/query_answer.h"
#include "gui/session/lab_access.h"

#include <QTimer>
#include <QWidget>

namespace halab::app {

class ElidedLabel;
class LegendLabel;
class RangeChart;

/// Parses the response to the range query of `chart`.
QueryAnswerPtr readChartAnswer(const lab::StepChart& chart, const ChartResponse& response);

/// Draws one of a step's charts with its title and legend, and keeps it up to date.
class LiveChart : public QWidget {
    Q_OBJECT

public:
    LiveChart(LabAccess& lab, lab::StepChart chart, QWidget* parent);

    /// Extends the chart to the snapshot's time. The axis starts a little before `stepStart`.
    void showSnapshot(const lab::SnapshotPtr& snapshot, Time stepStart);
    /// Uses one value axis with those of `charts` that show the same quantity.
    void shareAxisWith(const QList<LiveChart*>& charts);

Q_SIGNALS:
    void valuesChanged();

protected:
    void showEvent(QShowEvent* event) override;

private:
    void query();
    void keepEarlierLine();
    void updateLegend();

    LabAccess& m_lab;
    lab::StepChart m_definition;
    ElidedLabel* m_title;
    RangeChart* m_chart;
    QWidget* m_legend;
    QList<LegendLabel*> m_legendEntries;
    LegendLabel* m_earlierEntry;
    QueryAnswerPtr m_lastAnswer; ///< The latest answer of this step that had a series.
    lab::SnapshotPtr m_snapshot;
    Time m_stepStart = zeroTime, m_queriedUntil = zeroTime;
    bool m_isQuerying = false;
    QTimer m_cooldown;
};

} // namespace halab::app
