#pragma once

#include "exercise/guide_view.h"

#include <QFont>
#include <QWidget>

class QPushButton;
class QToolButton;

namespace halab::app {

/// The "Hint", "Try this step again" and "Solve it" buttons in the guide's footer. They never move between steps.
class HelpButtons : public QWidget {
    Q_OBJECT

public:
    explicit HelpButtons(QWidget* parent = nullptr);

    void show(const lab::StepView& step, bool solving);
    /// Disables the buttons temporarily. A focused button stays enabled to keep the focus, but ignores clicks.
    void setSuspended(bool isSuspended);
    void focusSolve();
    /// Offers to give up in place of the solution and the retry.
    void setIncident(bool isIncident);
    /// Returns the first visible and enabled button, or nullptr.
    QWidget* firstControl() const;

Q_SIGNALS:
    void hintRequested(int index);
    void retryStepRequested();
    void solveClicked();

private:
    void updateButtons();
    int hintWidthWithCost();

    lab::StepView m_step;
    bool m_isSolving = false, m_isSuspended = false;
    /// The cached width of the hint button when its label shows a cost, as in "Hint (−5)". Valid for m_cachedHintFont.
    int m_cachedHintWidth = 0;
    QFont m_cachedHintFont;
    QPushButton* m_hintButton = nullptr;
    QPushButton* m_retryButton = nullptr;
    QToolButton* m_solveButton = nullptr;
};

} // namespace halab::app
