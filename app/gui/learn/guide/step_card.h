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

/// One step in the guide. It is a title row before the step starts, a full card while it is current, and an expandable
/// row once it is done.
class StepCard : public QFrame {
    Q_OBJECT

public:
    StepCard(int number, const lab::StepView& step, QWidget* parent = nullptr);

    void show(const lab::StepView& told, const lab::GuideView& guide);
    /// Shows the lint findings for edits that have not been applied yet. Pass std::nullopt if there are no such edits.
    void showDraft(const std::optional<std::vector<lab::LintFinding>>& findings);
    /// Sets the glossary terms to link, which are those that no earlier step uses.
    void setTerms(const QSet<int>& terms);
    /// Expands or collapses a finished step.
    void setOpen(bool open);
    bool isOpen() const { return m_open; }
    bool isDone() const;
    /// Styles the card for the calm (one step at a time) view: no frame, and a heading instead of the title row.
    void setCalm(bool isCalm);
    StepTitle* title() const { return m_title; }
    SliderBox* slider() const { return m_slider; } ///< nullptr if the step has no slider
    StepHelp* help() const { return m_help; }
    /// Returns the control that F6 should focus, or nullptr if there is none.
    QWidget* firstControl() const;

Q_SIGNALS:
    void hintWanted(int index);
    void solveWanted();
    void playWanted(); ///< the step's action button was clicked
    void answered(const QString& questionId, const QString& value);
    /// Requests that a location in a node's files or flags be shown.
    void placeWanted(const QString& node, const QString& file, int line);
    void chartWanted(const QString& node, const QString& expression);
    void eventWanted(quint64 event);
    void unfolded(bool open);
    void revealWanted(QWidget* part); ///< `widget` has just appeared
    void focusLeft(); ///< calm view only: the focused control is about to be hidden, so the owner must move the focus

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
    QWidget* m_head = nullptr; ///< replaces m_title in the calm view
    QLabel* m_headNumber = nullptr;
    WrapLabel* m_headTitle = nullptr;
    QWidget* m_predicted = nullptr; ///< contains m_predictionFeedback
    PredictionAnswers* m_answers = nullptr;
    QWidget* m_expected = nullptr; ///< "What you should see"; calm view only
    QWidget* m_asked = nullptr; ///< action button and questions; current step only
    QWidget* m_work = nullptr; ///< checks, rounds and help; current step only
    TermLabel* m_text = nullptr;
    QSet<int> m_terms; ///< glossary terms linked in m_text
    QWidget* m_charts = nullptr; ///< remain available after the step is done
    QPushButton* m_play = nullptr;
    QuestionBox* m_questions = nullptr;
    QWidget* m_follows = nullptr; ///< "What happens next … within"
    QMap<QString, CheckRow*> m_checks;
    QMap<QString, LintList*> m_findings; ///< by check id
    RoundsTable* m_rounds = nullptr; ///< replaces the checks that belong to rounds; nullptr without rounds
    WrapLabel* m_moves = nullptr; ///< the moves made in a challenge
    WrapLabel* m_again = nullptr;
    StepHelp* m_help = nullptr;
    StepRecord* m_record = nullptr; ///< shown once the step is done
    SliderBox* m_slider = nullptr; ///< shown once the step is done
};

} // namespace halab::app
