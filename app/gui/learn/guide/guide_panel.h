#pragma once

// The side panel that guides the student through an exercise, one step at a time. A step shows its text, questions and
// checks, and completes automatically. Finished steps can be reopened from the StepBar in the header. The panel never
// takes the focus on its own.

#include "common/guide/guide_navigation.h"
#include "exercise/guide_view.h"
#include "exercise/lab_command.h"

#include <QFrame>
#include <QPointer>

class QLabel;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace halab::app {

class BrowserWayCard;
class FinishCard;
class HelpButtons;
class CommandCard;
class FinalCountdownCard;
class GuideNotices;
class IncidentFooter;
class StepBar;
class StepCard;
class WrapLabel;

class GuidePanel : public QFrame {
    Q_OBJECT

public:
    explicit GuidePanel(QWidget* parent = nullptr);

    void show(const lab::GuideView& guide);
    /// Shows the lint findings for edits that have not been applied yet. Pass std::nullopt if there are no such edits.
    void showDraftFindings(const std::optional<std::vector<lab::LintFinding>>& findings) const;
    void clear();
    void showNotRunning(); ///< clears the panel and reports that no lab is running
    /// Sets the title of the next exercise. An empty title hides the "Next exercise" button.
    void setNextExercise(const QString& title);
    /// Sets the Markdown text that ends a course track. Pass an empty string if this lab does not end one.
    void setTrackEnding(const QString& text);
    /// Returns the progress bar with one segment per step. The caller places it in a layout.
    StepBar* stepBar() const { return m_stepBar; }
    FinishCard* finishCard() const { return m_finishCard; }
    IncidentFooter* incidentFooter() const { return m_incidentFooter; }
    StepCard* currentCard() const;
    /// Focuses the first control of the current step. Returns false if there is none.
    bool focusCurrent();
    /// Asks the student to confirm that the lab should solve the current step.
    void askToSolve();
    /// Shows `text` below the slider of `step` (zero-based), and clears it for all other steps.
    void showSliderOutcome(int step, const QString& text);
    /// Shows or hides the note that lab time is paused until the student continues.
    void setPausedNoteVisible(bool visible);
    /// Shows the zero-based `step` if it is finished or current.
    void reviewStep(int step);
    /// Shows or hides the cards "Try it" and "In production".
    void setCommandsVisible(bool visible);
    /// Makes the names of `nodes` in the steps' texts and hints emit nodeRequested().
    void setLinkedNodes(const QStringList& nodes);

Q_SIGNALS:
    void hintRequested(int index);
    void undoRequested();
    void watchTrialRequested(int step, int trial);
    void retryStepRequested(); ///< rewind the lab to the start of the current step
    void solveRequested();
    void giveUpRequested(); ///< The student wants to end an incident unsolved.
    void playRequested();
    void sliderMoved(int step, int value);
    /// Emitted when the guide displays `step`. The index is zero-based, and the result page counts as an extra step.
    void stepShown(int step);
    /// Reports the zero-based index of the finished step being shown, or -1 when the current step is shown.
    void finishedStepShown(int step);
    /// Asks to focus the topology view, because the student carries out the new step there.
    void topologyFocusRequested();
    void nodeRequested(const QString& node);
    void answered(const QString& questionId, const QString& value);
    void chartRequested(const QString& node, const QString& expression);
    /// Requests that a location in a node's files or flags be shown.
    void configLocationRequested(const QString& node, const QString& file, int line);
    /// Requests a command that removes an obstacle, such as starting a stopped node or restoring a cut link.
    void repairRequested(const halab::lab::LabCommand& command);
    /// Requests that the views show the point in time of the trace event with the ID `event`.
    void showEventRequested(quint64 event);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void rebuild(const lab::GuideView& guide);
    QWidget* makeStepsArea();
    void keepInView(QWidget* widget);
    void scheduleScrollToTarget();
    void scrollToTarget();
    void clearScrollTarget();
    QWidget* makeFooter();
    QWidget* makeNextStepButton();
    void updateFooter();
    void updateStepVisibility();
    void updateCommandCards();
    void closeCutTryCard();
    void updateNodeLinks();
    bool hasCalmView() const;
    void updateNextStepButton();
    void focusAfterAdvance();
    void advanceShownStep();
    int currentStep() const { return m_navigation.progress().currentStep; }

    /// The IDs of the displayed lab and its steps, joined into one string. The step cards are rebuilt when this string
    /// changes.
    QString m_structureKey;
    GuideNavigation m_navigation;
    bool m_hasOpenIncident = false, m_showsCommands = true;
    QStringList m_linkedNodes;
    int m_tryCardStep = -1; ///< The step whose command m_tryCard shows.
    QList<StepCard*> m_cards;
    StepBar* m_stepBar = nullptr;
    QScrollArea* m_scroll = nullptr;
    QWidget* m_content = nullptr;
    QVBoxLayout* m_column = nullptr;
    GuideNotices* m_notices = nullptr;
    FinalCountdownCard* m_finalCountdown = nullptr;
    FinishCard* m_finishCard = nullptr;
    IncidentFooter* m_incidentFooter = nullptr;
    WrapLabel* m_translationCredit = nullptr;
    BrowserWayCard* m_browserCard = nullptr;
    CommandCard* m_tryCard = nullptr; ///< A command for the running lab.
    CommandCard* m_productionCard = nullptr;
    QPointer<QWidget> m_scrollTarget; ///< The widget that the panel keeps in view until the user scrolls.
    bool m_isScrollScheduled = false;
    QPushButton* m_nextStepButton = nullptr;
    /// The label that tells the student that the lab is paused: "The lab waits until you go on."
    WrapLabel* m_pausedNote = nullptr;
    bool m_wasNextPressedByMouse = false;
    QWidget* m_footer = nullptr;
    HelpButtons* m_helpButtons = nullptr;
};

} // namespace halab::app
