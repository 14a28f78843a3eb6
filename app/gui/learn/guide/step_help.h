#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QFrame;
class QPushButton;

namespace halab::app {

class HelpButtons;
class WrapLabel;

/// The help area of the current step: the revealed hints, the help buttons, and the confirmation for "Solve it".
class StepHelp : public QWidget {
    Q_OBJECT

public:
    explicit StepHelp(QWidget* parent = nullptr);
    /// `solving` is true while the lab solves the step. `solveError` explains why it failed to, or is empty.
    void show(const lab::StepView& step, bool solving, const QString& problem);
    /// Hides this widget's buttons while the guide shows them in its fixed footer.
    void setButtonsAside(bool aside);
    /// Asks the student to confirm that the lab should solve the step.
    void ask();
    /// Returns the button that should get the keyboard focus, or nullptr.
    QWidget* firstControl() const;

Q_SIGNALS:
    void hintWanted(int index);
    void againWanted();
    void solveWanted();
    void appeared(QWidget* part); ///< a hint or the confirmation has just been shown
    void declined(); ///< the confirmation closed while focused, so the footer should take the focus back

private:
    void showHints(const lab::StepView& step);
    void showSolving(bool solving, const QString& problem);
    void endQuestion();
    void makeQuestion();
    void showButtons();

    lab::StepView m_step;
    bool m_isAside = false;
    int m_hintsShown = -1; ///< -1 before the first update
    std::string m_hintText; ///< all revealed hints, joined
    QFrame* m_hintBox = nullptr;
    WrapLabel* m_hints = nullptr;
    WrapLabel* m_state = nullptr;
    QFrame* m_line = nullptr;
    HelpButtons* m_buttons = nullptr;
    QFrame* m_question = nullptr;
    WrapLabel* m_questionText = nullptr;
    QPushButton* m_notYet = nullptr;
};

} // namespace halab::app
