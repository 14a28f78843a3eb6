#pragma once

#include "exercise/guide_view.h"

#include <QWidget>

class QFrame;
class QPushButton;

namespace halab::app {

class HelpButtons;
class WrapLabel;

/// The foot of the current step: hints, each with its price, and the way out, which asks before it is taken.
class StepHelp : public QWidget {
    Q_OBJECT

public:
    explicit StepHelp(QWidget* parent = nullptr);
    /// `solving`: the lab does the step now. `problem`: why it could not.
    void show(const lab::StepView& step, bool solving, const QString& problem);
    /// The buttons stand elsewhere, where they do not scroll away.
    void setButtonsAside(bool aside);
    /// Asks whether the lab shall do the step.
    void ask();
    QWidget* firstControl() const;

Q_SIGNALS:
    void hintWanted(int index);
    void againWanted();
    void solveWanted();
    void appeared(QWidget* part); ///< a question or a hint stands there now
    void declined(); ///< the focus goes back to who asked

private:
    void showHints(const lab::StepView& step);
    void showSolving(bool solving, const QString& problem);
    void endQuestion();
    void makeQuestion();
    void showButtons();

    lab::StepView m_step;
    bool m_isAside = false;
    int m_hintsShown = -1; ///< -1: nothing has been shown yet
    std::string m_hintText; ///< of those that are shown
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
