#pragma once

#include "drill/report.h"
#include "exercise/guide_view.h"

#include <QFrame>
#include <QList>

#include <memory>

class QLabel;
class QVBoxLayout;

namespace halab::app {

class ScoreBar;
class StepSummaryView;
class WrapLabel;

/// Shows the steps of a recorded run as of the playhead: points, answers and check results. Clicking a step's time
/// jumps to its start.
class RunSummary : public QFrame {
    Q_OBJECT

public:
    explicit RunSummary(QWidget* parent = nullptr);

    /// Rebuilds the list for a run. `guide` is nullptr for a cluster without steps. `stepStarts` holds each step's
    /// start time, or zeroTime if it never started.
    void setRun(const std::shared_ptr<const lab::GuideView>& guide, Time start, const std::vector<Time>& stepStarts,
        const QString& description);
    void showProgress(const std::shared_ptr<const lab::GuideView>& guide);
    /// Lists the sequence of events behind a drill finding. Each line has a link that jumps to its time. Used for the
    /// recording of a cluster, which has no exercise steps to list.
    void addStory(const drill::DrillFinding& finding, Time start, const QString& heading);
    void addCause(const QString& explanation);

Q_SIGNALS:
    void momentRequested(halab::Time at);
    void eventRequested(quint64 event);

private:
    struct StepWidgets {
        QLabel* points;
        StepSummaryView* record;
    };

    WrapLabel* m_title;
    WrapLabel* m_description;
    WrapLabel* m_score;
    ScoreBar* m_scoreBar;
    QWidget* m_list;
    QVBoxLayout* m_column;
    QList<StepWidgets> m_steps;
};

} // namespace halab::app
