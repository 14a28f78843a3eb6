#pragma once

#include "exercise/guide_view.h"

#include <QFont>
#include <QWidget>

class QLabel;
class QPushButton;
class QToolButton;

namespace halab::app {

/// The "Hint", "Try this step again" and "Solve it" buttons, shown in a step's card or in the guide's footer.
class HelpButtons : public QWidget {
    Q_OBJECT

public:
    explicit HelpButtons(QWidget* parent = nullptr);

    void show(const lab::StepView& step, bool solving);
    /// Keeps the positions and widths of the buttons constant, regardless of the available hints.
    void setFixedLayout(bool isFixed);
    /// Disables the buttons temporarily. A focused button stays enabled to keep the focus, but ignores clicks.
    void setSuspended(bool isSuspended);
    void focusSolve();
    /// Returns the first visible and enabled button, or nullptr.
    QWidget* firstControl() const;

Q_SIGNALS:
    void hintRequested(int index);
    void retryStepRequested();
    void solveClicked();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void updateButtons();
    void updateCostVisibility();
    int hintWidthWithCost();

    lab::StepView m_step;
    bool m_isSolving = false, m_hasFixedLayout = false, m_isSuspended = false;
    /// The cached width of the hint button when its label shows a cost, as in "Hint (−5)". Valid for m_cachedHintFont.
    int m_cachedHintWidth = 0;
    QFont m_cachedHintFont;
    QPushButton* m_hintButton = nullptr;
    QPushButton* m_retryButton = nullptr;
    QLabel* m_solveCostLabel = nullptr;
    QToolButton* m_solveButton = nullptr;
};

} // namespace halab::app
