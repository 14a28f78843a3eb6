#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

namespace halab::app {

class DurationBreakdownBar;
class WrapLabel;

/// The top of a step's card. While the step is open, it shows the title. Once the step has passed, it shows the
/// takeaway as the largest text, and the message of the step's main check as its explanation.
class StepLesson : public QWidget {
    Q_OBJECT

public:
    StepLesson(int number, QWidget* parent);
    void show(const lab::StepView& step);
    /// Tells the student if the lab has replayed the steps before `step`, whose text may refer to what they did there.
    void showContext(const lab::StepView& step, const lab::GuideView& guide);

Q_SIGNALS:
    void showEventRequested(quint64 event);

private:
    QString labelText(const lab::StepView& step) const;
    void showExplanation(const lab::CheckView* check);

    int m_number;
    WrapLabel* m_label; ///< "STEP 2"
    WrapLabel* m_doneTitle; ///< The title, once the takeaway has taken its place.
    WrapLabel* m_headline;
    WrapLabel* m_explanation;
    WrapLabel* m_replayNote;
    DurationBreakdownBar* m_breakdown = nullptr; ///< Created if the main check has a breakdown of its time.
};

} // namespace halab::app
