#pragma once

// Drives the presentation of an exercise to a class, moment by moment. Each moment has a sentence and a paused view of
// the lab. The lab plays the steps visibly, and the teacher's own actions count too. The projector and notes windows
// both display this object's state and forward their key presses to it.
//
// "Next" always makes progress. If a check fails or nothing more happens, a moment says so, and the lab then solves the
// step or skips it.

#include "gui/teach/present/lesson.h"
#include "gui/teach/present/lesson_moment.h"

#include <QElapsedTimer>
#include <QMap>
#include <QObject>
#include <QSet>
#include <QStringList>

#include <functional>

class QKeyEvent;

namespace halab::app {

class LabController;

class Presenter : public QObject {
    Q_OBJECT

public:
    explicit Presenter(LabController& controller, QObject* parent = nullptr);
    ~Presenter() override;
    void finish(); ///< Disconnects from the lab and restores its pause settings and speed.

    /// Callback that returns how many students gave each answer to `question` in `lab`. The result is empty if the
    /// teacher is not hosting a class.
    using VoteProvider = std::function<QMap<QString, int>(const QString& lab, const QString& question)>;
    void setVoteProvider(VoteProvider votes) { m_voteProvider = std::move(votes); }

    /// Advances the presentation to its next pause point, letting messages that were frozen in flight move on. If the
    /// screen is black, only turns it back on.
    void next();
    void back();
    void goTo(int moment);
    void replayLastMessage(); ///< Replays the last message in slow motion.
    void toggleBlack();
    /// Makes the projector's text larger (positive) or smaller (negative). 0 restores the default size.
    void zoomText(int direction);
    /// Handles a key from a presentation clicker or keyboard. Returns false if it is not a presentation key.
    bool handleKey(const QKeyEvent& event);

    const LessonMomentList& moments() const { return m_moments; }
    const Lesson& lesson() const { return m_lesson; }
    bool isBlack() const { return m_isBlack; }
    qreal textScale() const { return m_textScale; }
    /// Returns the lab state saved with the displayed presentation slide (LessonMoment). For the newest slide, returns
    /// the live state.
    lab::SnapshotPtr snapshot() const;
    /// Returns the in-flight messages to draw with snapshot().
    std::vector<MovingGlyph> messages() const;
    lab::SnapshotPtr liveSnapshot() const { return m_liveSnapshot; }
    /// Returns the hint to show while a real-time lab runs until the presentation's next pause, such as "The lab is
    /// running. Space: faster". Returns an empty string at other times. The result is always empty if the lab is
    /// simulated or runs the real server binaries.
    QString waitingText() const;
    /// Returns the texts of the presentation's upcoming pause points, in order. Includes only pause points that are
    /// certain to occur.
    QStringList upcomingTexts() const;
    /// Returns true if the exercise has ended and the presentation shows its last pause point.
    bool isOver() const { return m_hasEnded && m_moments.isAtEnd(); }
    double elapsedSeconds() const; ///< Returns the real time since the lesson started.

Q_SIGNALS:
    /// Emitted when the presented sentence or its text size changes, or when the screen is blacked out or restored.
    void momentChanged();
    void snapshotChanged();
    void messagesChanged();
    void notesToggleRequested();
    /// Asks to show the next overview or node comparison on the projector.
    void comparisonToggleRequested();
    /// Asks to switch the projector between the bright-room and the dark-room colours.
    void projectorColorsToggleRequested();
    void themeToggleRequested(); ///< Asks to toggle the main window's theme.
    void endRequested();

private:
    /// What the lab does on the next press of "next".
    enum class NextAction {
        /// Continue the current exercise step. The lab plays the step's solution, unless the teacher has already acted
        /// manually.
        Continue,
        Solve, ///< Solve the step from its beginning.
        Skip, ///< Skip to the next step, because this one could not be solved.
    };

    void beginLesson();
    void onSnapshot(const lab::SnapshotPtr& snapshot);
    void onMessagesMoved(const std::vector<MovingGlyph>& messages);
    void onEvents(const lab::EventBatch& events);
    void onStepRestarting();
    void onPauseChanged();
    void onGuideChanged(const lab::GuideView& guide);
    void addAnswerMoments(const lab::StepView& step, int index);
    void onStepChanged(const lab::GuideView& guide);
    void addEndMoments(const lab::GuideView& guide);
    void addPauseMoment(const lab::GuideView& guide);
    void addProblemMoment(const QString& text);
    void add(LessonMoment moment);
    /// Stores the current lab snapshot and in-flight messages in each presentation pause point that was added since the
    /// lab paused.
    void storeLabStateInMoments();
    void runToNextMoment();
    void fastForward();
    /// Shows how the class answered the displayed question, by adding a slide (LessonMoment) to the presentation.
    /// Returns false if no question is displayed or nobody has answered.
    bool revealVotes();
    bool presentQuestion(const lab::StepView& step, const QString& question);
    bool presentUnaskedQuestion(const lab::StepView& step);
    bool isSolvedManually() const;
    bool isSolvedByLab() const { return m_solvedSteps.contains(m_step); }
    void emitAllChanged();

    LabController& m_controller;
    /// The value of LabController::waitsForReader() before the presentation, restored by finish().
    bool m_waitedForReader;
    VoteProvider m_voteProvider;
    Lesson m_lesson;
    LessonMomentList m_moments;
    lab::SnapshotPtr m_liveSnapshot;
    std::vector<MovingGlyph> m_messages;
    QMap<QString, PresentedQuestion> m_presentedQuestions; ///< The questions as last shown to the class, by ID.
    QSet<QString> m_revealedChecks; ///< The checks whose answers have been revealed, as "stepId/checkId".
    QSet<int> m_solvedSteps; ///< Steps whose solution the lab is playing or has played.
    int m_step = -1;
    NextAction m_nextAction = NextAction::Continue;
    /// The reason why the lab is currently paused. It is held here until the presentation has a slide (LessonMoment)
    /// for this pause.
    lab::PauseView m_pendingPause;
    quint64 m_lastPauseNumber = 0; ///< Number of the last pause that was handled.
    double m_normalSpeed = 0; ///< The speed to restore after fast-forwarding; 0 if not fast-forwarding.
    /// The exercise has reached its end.
    bool m_hasEnded = false;
    /// True once finish() has disconnected the presenter from the lab.
    bool m_isFinished = false;
    bool m_isAdvancing = false; ///< The lab is running to the presentation's next pause point.
    bool m_isRestarting = false; ///< The lab is restarting its current step.
    bool m_hasActed = false; ///< The teacher has acted manually in this step.
    bool m_isBlack = false;
    qreal m_textScale = 1;
    QElapsedTimer m_lessonTimer;
};

} // namespace halab::app
