#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QVBoxLayout;

namespace halab::app {

/// Summarizes a finished step. Shows the predictions with their outcomes, and the checks with their times and
/// explanations. If the lab solved the step, also shows the commands that the lab ran. The student's mistakes no longer
/// apply at this point, so only the report lists them.
class StepSummaryView : public QWidget {
    Q_OBJECT

public:
    /// Selects the checks to list. The guide lists those that observe the cluster separately, in a collapsed section.
    enum class Checks { All, QuestionsOnly };

    StepSummaryView(Checks checks, QWidget* parent);
    void show(const lab::StepView& step);

Q_SIGNALS:
    void watchTrialRequested(int trial);
    void showEventRequested(quint64 event);

private:
    void addPredictions(const lab::StepView& step);
    void addCommands(const lab::StepView& step);
    void addChecks(const lab::StepView& step);

    Checks m_checks;
    QVBoxLayout* m_column = nullptr;
    /// Identifies the displayed content. The child widgets are rebuilt only when this key changes.
    QString m_contentKey;
};

} // namespace halab::app
