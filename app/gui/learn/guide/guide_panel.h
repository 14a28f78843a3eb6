#pragma once

// The side panel that guides the student through an exercise. Steps complete automatically. The current step shows its
// text, questions, checks with their time windows, hints and "Solve it". Finished steps can be expanded again. The
// panel never takes the focus on its own.
//
// The calm view shows one step at a time, and lists the others in a StepBar above the workspace.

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
    /// Shows the lint findings for edits that have not been applied yet. Pass std::nullopt if there are no such edits.
    void showDraft(const std::optional<std::vector<lab::LintFinding>>& findings);
    void clear();
    void showNothing(); ///< clears the panel and reports that no lab is running
    /// Sets the title of the next exercise. An empty title hides the "Next exercise" button.
    void setNext(const QString& title);
    /// Switches to the layout for small windows. Finished steps become a row of numbers next to the score, and the help
    /// buttons move to a fixed footer.
    void setSmall(bool isSmall);
    /// Switches the calm view on or off. It shows a single step: the current one, or a finished one that is being read.
    void setCalm(bool isCalm);
    /// Returns the step bar of the calm view. The caller places it in a layout.
    StepBar* steps() const { return m_steps; }
    StepCard* currentCard() const;
    /// Focuses the first control of the current step. Returns false if there is none.
    bool focusCurrent();
    /// Asks the student to confirm that the lab should solve the current step.
    void askToSolve();
    /// Shows `text` below the slider of `step` (zero-based), and clears it for all other steps.
    void showSliderOutcome(int step, const QString& text);
    /// Shows or hides the note that lab time is paused until the student continues.
    void setTimeWaits(bool waits);

Q_SIGNALS:
    void hintWanted(int index);
    void againWanted(); ///< rewind the lab to the start of the current step
    void solveWanted();
    void playWanted();
    void resetWanted();
    void homeWanted();
    void nextWanted();
    void reportWanted();
    void recordingWanted();
    void exportWanted();
    void forkWanted(int index); ///< a "what if" variant was chosen; `index` is into GuideView::forks
    void sliderMoved(int step, int value);
    void stepShown(int step); ///< calm view only; zero-based, and the result page counts as an extra step
    void rebuilt(); ///< the step cards and their controls were recreated
    void stepRead(int step); ///< zero-based, or -1 when the current step is shown
    void pictureWanted(); ///< the new step is done in the topology view
    void answered(const QString& questionId, const QString& value);
    void chartWanted(const QString& node, const QString& expression);
    /// Requests that a location in a node's files or flags be shown.
    void placeWanted(const QString& node, const QString& file, int line);
    /// Requests a command that removes an obstacle, such as starting a stopped node or restoring a cut link.
    void cureWanted(const halab::lab::LabCommand& command);
    void eventWanted(quint64 event); ///< show when this trace event happened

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
    /// Returns the number of completed steps. Only valid once the first step has begun. All steps can be complete
    /// before the result is known.
    int passed() const { return m_current < 0 ? int(m_cards.size()) : m_current; }
    bool hasFoot() const { return m_isSmall || m_isCalm; }

    QString m_structure; ///< the lab and step ids; the cards are rebuilt when it changes
    /// Index of the current step. -1 if there is none, and -2 before the first update.
    int m_current = -2;
    int m_kept = -1; ///< a just-finished step that stays open until the student moves on, or -1
    int m_wanted = -1; ///< the step at which the replay of a saved run will stop
    int m_read = -1; ///< calm view: a finished step that the student reopened, or -1
    bool m_isSmall = false, m_isCalm = false;
    bool m_isResuming = false, m_isFinished = false; ///< copied from the last GuideView
    QList<StepCard*> m_cards;
    StepNumbers* m_numbers = nullptr;
    StepBar* m_steps = nullptr;
    QScrollArea* m_scroll = nullptr;
    QWidget* m_content = nullptr;
    QVBoxLayout* m_column = nullptr;
    Notices* m_notices = nullptr;
    LastWindow* m_lastWindow = nullptr;
    FinishCard* m_finish = nullptr;
    WrapLabel* m_translation = nullptr;
    ProductionCard* m_production = nullptr;
    QPointer<QWidget> m_revealed; ///< kept in view until the user scrolls
    bool m_isRevealing = false;
    QWidget* m_head = nullptr; ///< hidden in the calm view
    QLabel* m_heading = nullptr;
    QLabel* m_headScore = nullptr; ///< only shown in the compact layout
    QWidget* m_scoreRow = nullptr;
    ScoreBar* m_scoreBar = nullptr;
    QLabel* m_score = nullptr;
    QPushButton* m_next = nullptr; ///< calm view: leads from a finished step towards the current one
    WrapLabel* m_timeWaits = nullptr; ///< "The lab waits until you go on."
    bool m_isNextByMouse = false;
    QWidget* m_foot = nullptr;
    HelpButtons* m_help = nullptr;
};

} // namespace halab::app
