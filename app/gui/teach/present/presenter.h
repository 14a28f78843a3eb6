#pragma once

// Presents the open lab to an audience, scene by scene. The engine writes the scenes (lab/demo/demo_director.h). This
// class keeps each one with its picture, so that going back does not affect the lab. The projector and the notes window
// both display its state and forward their key presses to it.

#include "gui/teach/present/lesson.h"
#include "gui/teach/present/scene_frame.h"
#include "gui/teach/present/talk_position.h"

#include <QElapsedTimer>
#include <QObject>
#include <QSet>

#include <functional>
#include <optional>

class QKeyEvent;

namespace halab::app {

class LabController;
class TalkNavigator;

class Presenter : public QObject {
    Q_OBJECT

public:
    /// `history` must cover the run from its start, get each event before this object, and outlive it. `events` are
    /// those of the run so far.
    Presenter(LabController& controller, const StateHistory& history, const std::vector<Event>& events = {});
    ~Presenter() override;
    void finish(); ///< Disconnects from the lab and restores its pause settings and speed.

    /// Callback that returns how many students gave each answer to `question`. The result is empty if the teacher is
    /// not hosting a class.
    using VoteProvider = std::function<QMap<QString, int>(const QString& question)>;
    void setVoteProvider(VoteProvider votes) { m_voteProvider = std::move(votes); }
    /// Returns true if a question is shown whose votes and answer have not been revealed.
    bool isVoteOpen() const;
    const RevealedVotes& revealedVotes() const { return m_votes; }
    /// Adds `notice` to visibleFrame(), until it is replaced.
    void setRoomNotice(const RoomNotice& notice);

    /// Makes the demo a part of `talk`, which must exist until finish().
    void setTalk(TalkNavigator* talk);
    /// Forgets the scenes of the current lab, because another one is about to open.
    void leaveLab();
    /// Returns the page of the talk that covers the lab, or nullptr. frames() and shownIndex() do not include such
    /// pages.
    const SceneFrame* talkPage() const;
    /// Returns the scene that next() will show, or nullptr if it is not known yet or there is none.
    const lab::Scene* upcomingScene() const;

    /// Shows the next scene, and lets the lab run to it if necessary. If the screen is black, only turns it back on.
    void next();
    /// Shows the previous scene. Going back from a question's votes reopens it, unless its answer has been shown.
    void back();
    void goTo(int index);
    /// Calls `onReady` once the lab is in the state of the shown scene, so that a fault starts there. For an earlier
    /// scene, the lab is played again. If that is impossible, the latest scene is shown instead.
    void prepareForFault(std::function<void()> onReady);
    /// Takes the lab back to the last scene before the presenter's own faults. Does nothing unless isImprovising().
    void returnToScript();
    bool isImprovising() const;
    /// Goes on from the last scripted one of `shownFrames`, which an earlier presentation of this lab has shown.
    void resumeAfter(QList<SceneFrame> shownFrames);
    /// Takes the lab to the scene of `position` once it has started. An earlier process has shown that scene.
    void resumeAt(const TalkPosition& position) { m_resumeTarget = position; }
    /// Returns true if the demo shows a scene of its script, and is not on its way to another one.
    bool isAtScriptedScene() const;
    void replayLastMessage(); ///< Replays the last message in slow motion.
    void toggleBlack();
    /// Makes everything on the projector larger (positive) or smaller (negative). 0 restores the default size.
    void zoom(int direction);
    /// Handles a key from a presentation clicker or keyboard. Returns false if it is not a presentation key.
    bool handleKey(const QKeyEvent& event);

    /// Returns the scenes so far. The last ones may not have been shown yet.
    const QList<SceneFrame>& frames() const { return m_frames; }
    int shownIndex() const { return m_shownIndex; }
    /// Returns the current scene, or nullptr before the first one.
    const SceneFrame* shown() const;
    /// Returns what the audience sees. While the lab runs to the next scene, that is the live picture with the
    /// latest event. The previous caption may no longer be true, and is marked as past.
    SceneFrame visibleFrame() const;
    /// Returns the messages in flight of visibleFrame().
    std::vector<MovingGlyph> visibleMessages() const;
    bool isRunning() const { return m_isAdvancing && isAtEnd() && !talkPage() && !m_return; }
    /// Returns true if the last scene of the demo, or of its talk, is shown.
    bool isOver() const;
    const lab::StepTimelineBuilder& timeline() const { return m_timeline; }
    const Lesson& lesson() const { return m_lesson; }
    bool isBlack() const { return m_isBlack; }
    qreal zoomFactor() const { return m_zoom; }
    lab::SnapshotPtr liveSnapshot() const { return m_liveSnapshot; }
    double elapsedSeconds() const; ///< Returns the real time since the demo started.
    int
    plannedMinutes() const; ///< Returns what the talk's timetable gives the demo, or else the length of the exercise.

Q_SIGNALS:
    /// Emitted when another scene is shown, the lab begins to run, the zoom changes, or the screen is blacked out or
    /// restored. frameChanged() comes first.
    void sceneChanged();
    void frameChanged(); ///< Emitted when visibleFrame() has changed in more than its messages.
    void messagesChanged();
    void notesToggleRequested();
    void audienceRequested(); ///< Asks to let the audience in, or to show or hide the address if it is in.
    /// Asks to show the next overview or node comparison on the projector.
    void comparisonToggleRequested();
    /// Asks to switch the projector between the bright-room and the dark-room colours.
    void projectorColorsToggleRequested();
    void themeToggleRequested(); ///< Asks to toggle the main window's theme.
    void endRequested();

private:
    /// The lab is being played again up to `target`. The last frame stays on the projector meanwhile.
    struct Return {
        SceneFrame target;
        std::function<void()> onReady;
    };

    void beginReturn(const SceneFrame& target, std::function<void()> onReady);
    void beginResume();
    void continueReturn();
    bool isAtEnd() const { return m_shownIndex + 1 >= m_frames.size(); }
    bool isDemoOver() const;
    bool advanceTalk();
    void onOpened();
    void addEvents(const std::vector<Event>& events);
    void onRawSnapshot(const lab::SnapshotPtr& snapshot);
    void onSnapshot(const lab::SnapshotPtr& snapshot);
    void onMessagesMoved(const std::vector<MovingGlyph>& messages);
    void onPauseChanged();
    bool hasNewScenes(const lab::Snapshot& snapshot) const;
    void addNewScenes();
    void catchUpWith(const lab::Scene& scene);
    SceneFrame buildFrame(const lab::Scene& scene) const;
    void requestChart(const SceneFrame& frame);
    bool revealVotes();
    bool revealOutcome();
    void insertCopyOfShown();
    void reopenVote();
    void speedUp();
    QString runningText() const;
    void emitAllChanged();

    LabController& m_controller;
    const StateHistory& m_history;
    /// The value of LabController::waitsForReader() before the presentation, restored by finish().
    bool m_waitedForReader;
    VoteProvider m_voteProvider;
    RoomNotice m_roomNotice;
    TalkNavigator* m_talk = nullptr;
    Lesson m_lesson;
    SceneFrameBuilder m_builder;
    lab::StepTimelineBuilder m_timeline;
    QList<SceneFrame> m_frames;
    int m_shownIndex = -1;
    /// The index of the first frame that still follows the paused lab while its messages settle.
    int m_firstLiveFrame = 0;
    int m_firstFrameOfPause = 0; ///< The index of the first frame that the lab's latest pause has added.
    std::optional<Return> m_return;
    std::optional<TalkPosition> m_resumeTarget; ///< Set by resumeAt() until the lab has its first scene.
    std::string m_latestEventCaption; ///< Empty if nothing has happened since the latest scene.
    std::uint64_t m_lastSceneNumber = 0; ///< In the current run.
    RevealedVotes m_votes;
    QSet<QString> m_answeredQuestions; ///< Those whose answer the audience has seen.
    lab::SnapshotPtr m_liveSnapshot;
    std::vector<MovingGlyph> m_messages;
    std::optional<int> m_engineStep; ///< The step of the engine's latest snapshot in this run.
    double m_normalSpeed = 0; ///< The speed to restore at the next scene; 0 unless the lab has been sped up.
    bool m_isAdvancing = false; ///< The lab is running to its next scene.
    bool m_isRestarting = false; ///< The lab is returning to the start of a step.
    bool m_isFinished = false; ///< finish() has been called.
    bool m_isBlack = false;
    qreal m_zoom = 1;
    QElapsedTimer m_lessonTimer;
};

} // namespace halab::app
