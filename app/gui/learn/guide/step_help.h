#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QFrame;
class QPushButton;

namespace halab::app {

class TermLabel;
class WrapLabel;

/// The help area of the current step: the revealed hints and the confirmation for "Solve it".
class StepHelp : public QWidget {
    Q_OBJECT

public:
    explicit StepHelp(QWidget* parent = nullptr);
    /// Updates the hints for `step`. `solving` is true while the lab solves the step. `solveError`
    /// explains why the lab could not solve it, and is otherwise empty.
    void show(const lab::StepView& step, bool solving, const QString& solveError);
    /// Asks the student to confirm that the lab should solve the step.
    void askToSolve();
    /// Returns the button that should get the keyboard focus, or nullptr.
    QWidget* firstControl() const;

Q_SIGNALS:
    void solveRequested();
    /// Emitted when a hint or the "Solve it" confirmation appears. `widget` contains the new content.
    void contentAppeared(QWidget* widget);
    /// The "Solve it" confirmation is closing while it has the focus. The guide's footer should take the focus back.
    void confirmationClosed();

private:
    void showHints(const lab::StepView& step);
    void showSolveStatus(bool solving, const QString& solveError);
    void closeConfirmation();
    void makeConfirmation();

    lab::StepView m_step;
    int m_revealedHintCount = -1; ///< Number of hints revealed so far, or -1 before the first update.
    QFrame* m_hintBox = nullptr;
    TermLabel* m_hints = nullptr;
    WrapLabel* m_solveStatus = nullptr;
    QFrame* m_confirmation = nullptr;
    WrapLabel* m_confirmationText = nullptr;
    QPushButton* m_notYetButton = nullptr;
};

} // namespace halab::app
