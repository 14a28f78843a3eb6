#pragma once

// Leads a class through an exercise: from one moment to the next, each with a sentence and a picture that stands still.
// The lab does the steps, before everybody's eyes; what the teacher does meanwhile counts as well. Projector and notes
// both show what this says, and hand it their keys.
//
// The next press always leads on: where a check fails or nothing more happens, a moment says so, and then the lab does
// the step itself, or goes on to the next one.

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
    void finish(); ///< hears no more of the lab, which has its own pauses back

    /// How many of a class have given which answer to a question of a lab. Without a class there is none.
    using Votes = std::function<QMap<QString, int>(const QString& lab, const QString& question)>;
    void setVotes(Votes votes) { m_votes = std::move(votes); }

    void next(); ///< also: lets arrive what was held, and makes a black screen show again
    void back();
    void goTo(int moment);
    void showAgain(); ///< the message that was the last to travel, slowly
    void toggleBlack();
    void enlarge(int by); ///< the text of the projector; 0 = the usual
    /// What a clicker sends, and what a keyboard has for it.
    bool take(const QKeyEvent& event);

    const Moments& moments() const { return m_moments; }
    const Lesson& lesson() const { return m_lesson; }
    bool isBlack() const { return m_isBlack; }
    qreal textScale() const { return m_textScale; }
    /// The lab as the shown moment had it, or as it is now.
    lab::SnapshotPtr snapshot() const;
    /// What is under way in its picture.
    std::vector<MovingGlyph> messages() const;
    lab::SnapshotPtr live() const { return m_live; }
    /// While time runs to the next moment: what the lab does, and what a press does about it.
    QString waiting() const;
    /// What comes after the shown moment, as far as that is certain; the next one first.
    QStringList coming() const;
    /// The shown moment is the last one.
    bool isOver() const { return m_hasEnded && m_moments.isAtEnd(); }
    double secondsPassed() const; ///< of the lesson

Q_SIGNALS:
    void momentChanged(); ///< another sentence, a black screen, a larger text
    void pictureChanged();
    void messagesChanged();
    void notesWanted();
    void pairWanted(); ///< two nodes side by side, or the picture again
    void coloursWanted(); ///< of the projector: for a bright room or a dark one
    void themeWanted(); ///< the window's
    void endWanted();

private:
    /// What the next press has the lab do.
    enum class Way {
        On, ///< with the step, which it does itself unless somebody has
        Solve, ///< the step, from its beginning
        Skip, ///< the next step: it could not do this one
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
    void keepPicture();
    void goOn();
    void hurry();
    bool revealVotes();
    bool ask(const lab::StepView& step, const QString& question);
    bool askUnasked(const lab::StepView& step);
    bool isDoneByHand() const;
    bool isBySolution() const { return m_solved.contains(m_step); }
    void tellAll();

    LabController& m_controller;
    bool m_waitedForReader; ///< before it began
    Votes m_votes;
    Lesson m_lesson;
    Moments m_moments;
    lab::SnapshotPtr m_live;
    std::vector<MovingGlyph> m_messages;
    QMap<QString, AskedQuestion> m_asked; ///< by id, as the class saw them last
    QSet<QString> m_answered; ///< checks, by step
    QSet<int> m_solved; ///< steps that the lab does or has done
    int m_step = -1;
    Way m_way = Way::On;
    lab::PauseView m_said; ///< why time stands still, until the moment for it is made
    quint64 m_pause = 0; ///< the last one that was noted
    double m_usualSpeed = 0; ///< while time runs faster; else 0
    bool m_hasEnded = false;
    bool m_isFinished = false;
    bool m_isUnderWay = false; ///< to the next moment
    bool m_isRestarting = false; ///< the lab brings its current step back
    bool m_hasActed = false; ///< somebody, in this step
    bool m_isBlack = false;
    qreal m_textScale = 1;
    QElapsedTimer m_since;
};

} // namespace halab::app
