#pragma once

#include "exercise/guide_view.h"

#include <QFrame>
#include <QMap>
#include <QSet>

#include <optional>
#include <vector>

class QLabel;
class QPushButton;

namespace halab::app {

class CheckRow;
class LintList;
class PredictionAnswers;
class QuestionBox;
class RoundsTable;
class SliderBox;
class StepHelp;
class StepRecord;
class StepTitle;
class TermLabel;
class WrapLabel;

/// One step: a line while it waits, a card while it is worked on, and a line that unfolds when it is done.
class StepCard : public QFrame {
    Q_OBJECT

public:
    StepCard(int number, const lab::StepView& step, QWidget* parent = nullptr);

    void show(const lab::StepView& told, const lab::GuideView& guide);
    /// What the linter says about what is written in the editors; nothing while the nodes have the same.
    void showDraft(const std::optional<std::vector<lab::LintFinding>>& findings);
    /// The terms of the glossary that no step before this one has used.
    void setTerms(const QSet<int>& terms);
    /// Unfolds what is done, or folds it.
    void setOpen(bool open);
    bool isOpen() const { return m_open; }
    bool isDone() const;
    /// The calm look: no frame and no line for itself, because it stands alone.
    void setCalm(bool isCalm);
    StepTitle* title() const { return m_title; }
    SliderBox* slider() const { return m_slider; } ///< null: the step has none
    StepHelp* help() const { return m_help; }
    /// The first control of the card that the keyboard can reach: where F6 leads.
    QWidget* firstControl() const;

Q_SIGNALS:
    void hintWanted(int index);
    void solveWanted();
    void playWanted(); ///< what the step offers as a button
    void answered(const QString& questionId, const QString& value);
    void placeWanted(const QString& node, const QString& file, int line); ///< of a choice, among what a node is given
    void chartWanted(const QString& node, const QString& expression);
    void eventWanted(quint64 event);
    void unfolded(bool open);
    void revealWanted(QWidget* part); ///< it is new and has to be seen
    void focusLeft(); ///< what had the keyboard goes, and in the calm look there is no other place for it here

private:
    void makeAsked(const lab::StepView& step);
    void makeWork(const lab::StepView& step);
    QWidget* makeCharts(const lab::StepView& step);
    QWidget* makeHead();
    QWidget* makePredicted();
    QWidget* makeExpected(const lab::StepView& step);
    void indent();
    void showText(const std::string& text);
    void arrange();

    lab::StepView m_step;
    int m_number;
    bool m_open = false, m_isCalm = false;
    StepTitle* m_title = nullptr;
    QWidget* m_head = nullptr; ///< in the calm look, in the place of the title
    QLabel* m_headNumber = nullptr;
    WrapLabel* m_headTitle = nullptr;
    QWidget* m_predicted = nullptr; ///< holds m_answers
    PredictionAnswers* m_answers = nullptr;
    QWidget* m_expected = nullptr; ///< "What you should see", in the calm look
    QWidget* m_asked = nullptr; ///< of the current step: what to press and to answer
    QWidget* m_work = nullptr; ///< of the current step: what comes of it
    TermLabel* m_text = nullptr;
    QSet<int> m_terms; ///< that its text explains
    QWidget* m_charts = nullptr; ///< a button for each; they stay when the step is done
    QPushButton* m_play = nullptr;
    QuestionBox* m_questions = nullptr;
    QWidget* m_follows = nullptr; ///< the head of the checks' times
    QMap<QString, CheckRow*> m_checks;
    QMap<QString, LintList*> m_findings; ///< by check
    RoundsTable* m_rounds = nullptr; ///< in the place of the checks, where the step has some
    WrapLabel* m_moves = nullptr; ///< of a challenge
    WrapLabel* m_again = nullptr;
    StepHelp* m_help = nullptr;
    StepRecord* m_record = nullptr; ///< of a finished one
    SliderBox* m_slider = nullptr; ///< likewise
};

} // namespace halab::app
