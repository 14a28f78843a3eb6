#pragma once

// The exercise's guide: a panel beside the work, never in its way. Steps tick themselves; the
// current one shows its text, its questions, its checks with their expected time windows, hints
// and the way out. Finished ones unfold again. It never takes the focus by itself.
//
// In the calm view it has one step at a time, and the others are a bar that stands over the work.

#include "exercise/guide_view.h"
#include "exercise/lab_command.h"

#include <QFrame>
#include <QPointer>

class QLabel;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace halab::app {

class FinishCard;
class HelpButtons;
class LastWindow;
class Notices;
class ProductionCard;
class ScoreBar;
class StepBar;
class StepCard;
class StepNumbers;
class WrapLabel;

class GuidePanel : public QFrame {
    Q_OBJECT

public:
    explicit GuidePanel(QWidget* parent = nullptr);

    void show(const lab::GuideView& guide);
    /// What the linter says about what is written and not sent yet; nothing while there is no such thing.
    void showDraft(const std::optional<std::vector<lab::LintFinding>>& findings);
    void clear();
    void showNothing(); ///< no lab runs and none is about to, and it says so
    /// The exercise that comes after this one; empty: none, and no button.
    void setNext(const QString& title);
    /// Little room: the finished steps are numbers in a row, beside the points, and the way to help does not scroll
    /// away.
    void setSmall(bool isSmall);
    /// One step at a time: the current one, or a finished one that is read.
    void setCalm(bool isCalm);
    /// For the calm view; somebody else puts it in its place.
    StepBar* steps() const { return m_steps; }
    StepCard* currentCard() const;
    /// Puts the keyboard where the current step is worked on. False: there is nothing to work on.
    bool focusCurrent();
    /// Asks whether the lab shall do the current step.
    void askToSolve();
    /// Below the slider of a step, from 0; the others show none.
    void showSliderOutcome(int step, const QString& text);
    /// The lab's time stands still until the student goes on.
    void setTimeWaits(bool waits);

Q_SIGNALS:
    void hintWanted(int index);
    void againWanted(); ///< the lab goes back to the beginning of the current step
    void solveWanted();
    void playWanted();
    void resetWanted();
    void homeWanted();
    void nextWanted();
    void reportWanted();
    void recordingWanted();
    void exportWanted();
    void forkWanted(int index); ///< something else to try, of GuideView::forks
    void sliderMoved(int step, int value);
    void stepShown(int step); ///< in the calm view, from 0; the result is one more
    void rebuilt(); ///< there are new controls
    void stepRead(int step); ///< a finished one is shown, from 0; -1: the current one
    void pictureWanted(); ///< the next step is worked on there
    void answered(const QString& questionId, const QString& value);
    void chartWanted(const QString& node, const QString& expression);
    void placeWanted(const QString& node, const QString& file, int line); ///< of a choice, among what a node is given
    /// A node that is away has to come back, or a cut link.
    void cureWanted(const halab::lab::LabCommand& command);
    void eventWanted(quint64 event); ///< somebody wants to see when this happened

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void rebuild(const lab::GuideView& guide);
    QWidget* makeSteps();
    void enterStep(int before);
    void foldWhatWasRead(const lab::GuideView& guide);
    void foldKept(int end);
    void reveal(QWidget* part);
    void revealSoon();
    void showRevealed();
    void forgetRevealed();
    QWidget* makeScore();
    QWidget* makeFoot();
    QWidget* makeNext();
    void arrangeFoot();
    void arrangeSteps();
    void arrangeOneStep();
    void arrangeNext();
    void focusWork();
    void read(int step);
    void goOn();
    int shownStep() const;
    int reached() const;
    /// The steps behind the student, once there is a first one. They are all done before there is a result.
    int passed() const { return m_current < 0 ? int(m_cards.size()) : m_current; }
    bool hasFoot() const { return m_isSmall || m_isCalm; }

    QString m_structure; ///< lab and steps; a change rebuilds
    int m_current = -2;
    int m_kept = -1; ///< a finished step that stays open until something is done in the current one
    int m_wanted = -1; ///< the step that the lab has brought back for the student
    int m_read = -1; ///< in the calm view: a finished step that somebody wants to see again
    bool m_isSmall = false, m_isCalm = false;
    bool m_isResuming = false, m_isFinished = false; ///< as the lab says
    QList<StepCard*> m_cards;
    StepNumbers* m_numbers = nullptr;
    StepBar* m_steps = nullptr;
    QScrollArea* m_scroll = nullptr;
    QWidget* m_content = nullptr;
    QVBoxLayout* m_column = nullptr;
    Notices* m_notices = nullptr;
    LastWindow* m_lastWindow = nullptr;
    FinishCard* m_finish = nullptr;
    WrapLabel* m_translation = nullptr; ///< who has translated the exercise
    ProductionCard* m_production = nullptr;
    QPointer<QWidget> m_revealed; ///< what has to stay in sight until somebody scrolls
    bool m_isRevealing = false;
    QWidget* m_head = nullptr; ///< the calm view has none
    QLabel* m_heading = nullptr;
    QLabel* m_headScore = nullptr; ///< where there is little room
    QWidget* m_scoreRow = nullptr;
    ScoreBar* m_scoreBar = nullptr;
    QLabel* m_score = nullptr;
    QPushButton* m_next = nullptr; ///< in the calm view: from a finished step to the current one
    WrapLabel* m_timeWaits = nullptr; ///< above it
    bool m_isNextByMouse = false; ///< its last press
    QWidget* m_foot = nullptr;
    HelpButtons* m_help = nullptr;
};

} // namespace halab::app
