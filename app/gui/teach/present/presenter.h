#pragma once

// Drives the presentation of an exercise to a class, moment by moment. Each moment has a sentence and a paused view of
// the lab. The lab plays the steps visibly, and the teacher's own actions count too. The projector and notes windows
// both display this object's state and forward their key presses to it.
//
// "Next" always makes progress. If a check fails or nothing more happens, a moment says so, and the lab then solves the
// step or skips it.

#include "gui/teach/present/lesson.h"
#include "gui/teach/present/moment.h"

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

    /// Returns how many students gave each answer to a question of a lab. The result is empty without a class.
    using Votes = std::function<QMap<QString, int>(const QString& lab, const QString& question)>;
    void setVotes(Votes votes) { m_votes = std::move(votes); }

    /// Advances to the next moment, releasing frozen messages. If the screen is black, only turns it back on.
    void next();
    void back();
    void goTo(int moment);
    void showAgain(); ///< Replays the last message in slow motion.
    void toggleBlack();
    /// Makes the projector's text larger (positive) or smaller (negative). 0 restores the default size.
    void enlarge(int by);
    /// Handles a key from a presentation clicker or keyboard. Returns false if it is not a presentation key.
    bool take(const QKeyEvent& event);

    const Moments& moments() const { return m_moments; }
    const Lesson& lesson() const { return m_lesson; }
    bool isBlack() const { return m_isBlack; }
    qreal textScale() const { return m_textScale; }
    /// Returns the lab state of the shown moment, or the live state if that moment is the newest.
    lab::SnapshotPtr snapshot() const;
    /// Returns the in-flight messages to draw with snapshot().
    std::vector<MovingGlyph> messages() const;
    lab::SnapshotPtr live() const { return m_live; }
    /// While a real-time lab runs to the next moment, returns a text that says what it is doing and what Space will do.
    /// Otherwise returns an empty string.
    QString waiting() const;
    /// Returns the texts of the moments that are certain to follow the shown one, in order.
    QStringList coming() const;
    /// Returns true if the lesson's final moment is shown.
    bool isOver() const { return m_hasEnded && m_moments.isAtEnd(); }
    double secondsPassed() const; ///< Returns the real time since the lesson started.

Q_SIGNALS:
    void momentChanged(); ///< Emitted when the sentence, the black screen or the text size changes.
    void pictureChanged();
    void messagesChanged();
    void notesWanted();
    void pairWanted(); ///< Asks to switch the projector between side-by-side nodes and the topology view.
    void coloursWanted(); ///< Asks to switch the projector's colours between those for a bright and a dark room.
    void themeWanted(); ///< Asks to toggle the main window's theme.
    void endWanted();

private:
    /// What the lab does on the next press of "next".
    enum class Way {
        On, ///< Continue the step, playing its solution unless someone has already acted.
        Solve, ///< Solve the step from its beginning.
        Skip, ///< Skip to the next step, because this one could not be solved.
    };

    void beginLesson();
    void noteSnapshot(const lab::SnapshotPtr& snapshot);
    void noteMessages(const std::vector<MovingGlyph>& messages);
    void noteEvents(const lab::EventBatch& events);
    void noteRestart();
    void notePause();
    void noteGuide(const lab::GuideView& guide);
    void noteAnswers(const lab::StepView& step, int index);
    void noteStep(const lab::GuideView& guide);
    void noteEnd(const lab::GuideView& guide);
    void noteStandstill(const lab::GuideView& guide);
    void noteTrouble(const QString& text);
    void add(Moment moment);
    /// Stores the live snapshot and messages in the moments of the current pause.
    void keepPicture();
    void goOn();
    void hurry();
    /// Adds a moment with the class's answers to the shown question. Returns false if there are none.
    bool revealVotes();
    bool ask(const lab::StepView& step, const QString& question);
    bool askUnasked(const lab::StepView& step);
    bool isDoneByHand() const;
    bool isBySolution() const { return m_solved.contains(m_step); }
    void tellAll();

    LabController& m_controller;
    bool m_waitedForReader; ///< The controller's setting before the presentation, restored by finish().
    Votes m_votes;
    Lesson m_lesson;
    Moments m_moments;
    lab::SnapshotPtr m_live;
    std::vector<MovingGlyph> m_messages;
    QMap<QString, AskedQuestion> m_asked; ///< The questions as last shown to the class, by ID.
    QSet<QString> m_answered; ///< The checks whose answers have been revealed, as "stepId/checkId".
    QSet<int> m_solved; ///< Steps whose solution the lab is playing or has played.
    int m_step = -1;
    Way m_way = Way::On;
    lab::PauseView m_said; ///< The reason for the current pause, held until its moment has been created.
    quint64 m_pause = 0; ///< Number of the last pause that was handled.
    double m_usualSpeed = 0; ///< The speed to restore after fast-forwarding; 0 if not fast-forwarding.
    /// The exercise has reached its end.
    bool m_hasEnded = false;
    /// finish() has been called.
    bool m_isFinished = false;
    bool m_isUnderWay = false; ///< The lab is running to the next moment.
    bool m_isRestarting = false; ///< The lab is restarting its current step.
    bool m_hasActed = false; ///< The teacher has acted manually in this step.
    bool m_isBlack = false;
    qreal m_textScale = 1;
    QElapsedTimer m_since;
};

} // namespace halab::app
