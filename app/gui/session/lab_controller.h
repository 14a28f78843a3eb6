#pragma once

// The window's end of a running lab. The lab itself lives on an engine thread; what goes in are
// requests, what comes out are immutable values: a snapshot and a batch of events, up to 25
// times a second. The window's thread runs no node code. Every view hears of the lab through here, and in the order in
// which the picture can show it (gui/session/presentation.h).

#include "exercise/snapshot.h"
#include "gui/kit/platform/engine_thread.h"
#include "gui/session/lab_access.h"
#include "gui/session/presentation.h"
#include "host/http/message.h"
#include "lab/journal/journal.h"
#include "lab/session.h"

#include <QSet>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <string>

namespace halab::app {

class EngineWorker;

class LabController : public LabAccess {
    Q_OBJECT

public:
    explicit LabController(QObject* parent = nullptr);
    ~LabController() override;

    /// Opens a lab; a running one ends first. Answered by snapshotChanged, or failed.
    void open(const lab::SessionOptions& options);
    /// The same lab from its beginning.
    void reset();
    void close();

    /// A simulated lab: its time can be run ahead, and its past changed.
    bool isSimulated() const { return m_options.runtime == "simulated"; }
    /// The real programs have no other time than the machine: it never stands still, and has one speed.
    bool hasOwnTime() const { return m_options.runtime != "binaries"; }
    /// What was done in the run, and where it is now.
    void journal(
        QObject* context, std::function<void(const lab::journal::Journal&, const lab::journal::Place& now)> done);
    /// The run of a journal as far as `until`; time stands still there, and `why` is said. Its past comes by the same
    /// signals as what happens, at once. Answered by opened, or failed.
    void openAgain(const lab::journal::Journal& journal, const lab::journal::Place& until, const QString& why);
    /// The same, and from there on to `end` what an exercise offers to try (GuideView::forks).
    void openFork(const lab::journal::Journal& journal, const lab::journal::Place& from, int fork,
        const lab::journal::Place& end, const QString& why);
    /// The lab in the simulated world, as its own solution plays it; at its end time stands still.
    void openSolved();

    const lab::SessionOptions& options() const override { return m_options; }
    bool isOpen() const { return m_open; }
    lab::SnapshotPtr snapshot() const override { return m_snapshot; }

    void perform(const lab::LabCommand& command) override;
    void setSpeed(double factor); ///< that time runs at, at once or when a pause ends
    void setPaused(bool paused); ///< goes on at the speed that it had
    /// Time stands still: asked for, at an event that was waited for, or where the exercise has placed a pause.
    bool isPaused() const override { return m_isPaused; }
    /// Why it does so of itself; empty where somebody has pressed Pause.
    lab::PauseView pauseReason() const { return m_isPaused ? m_pause : lab::PauseView(); }
    /// Lets time run until then. A message in the air lands first: that is the next event.
    void runUntil(lab::RunUntil until);
    /// The same, and the lab does the current step meanwhile.
    void solveUntil(lab::RunUntil until);
    void setLabPauses(bool on);
    /// The guide keeps a finished step in sight until the student goes on. Time then waits before a step that depends
    /// on it, until that step is shown or the student acts.
    void setWaitsForReader(bool on);
    bool waitsForReader() const { return m_waitsForReader; }
    bool waitsBeforeStep() const { return m_isPaused && m_pause.beforeStep >= 0; }
    void noteShown(int step); ///< by the guide, from 0
    /// The last message of weight travels once more, slowly.
    void showAgain();
    bool hasMessage() const { return m_presentation.hasMessage(); }
    /// A message is on its way in the picture, and the views do not know yet what it brings.
    bool isBehind() const { return m_presentation.isBehind(); }
    void noteOpened(const QString& what) override;
    void answer(const QString& questionId, const QString& value);
    void showHint(int index);
    /// The current step begins again, with everything as it was then. Its past comes as with openAgain. Where that is
    /// not possible, or the step could not be passed from there, it is replayFinishedSteps(), or editsAtStake comes.
    void tryStepAgain();
    /// The current step begins again after the lab's own solutions of the finished ones, whose points stay.
    void replayFinishedSteps();
    /// The lab does the current step, from its beginning where something was done in it already.
    void solveStep();
    void skipStep(); ///< goes on to the next one
    void play(); ///< what the current step offers as a button

    using LabAccess::request;
    quint64 request(const Request& asked, QObject* context, std::function<void(const Answer&)> done) override;
    void cancel(quint64 request) override;

    /// Fires an alert as a Prometheus would, until it is resolved or ends. `done` hears why somebody did not take it,
    /// or an empty text when all have.
    void fire(const lab::PostedAlert& alert, QObject* context, std::function<void(const QString& refusal)> done);
    void resolve(quint64 alert);

    // Of a cluster to play with.
    void addNode(lab::NodeKind kind, QObject* context, std::function<void(const QString& name)> done);
    void removeNode(const QString& node, QObject* context, std::function<void()> done);
    void restoreNode(const QString& node);
    /// `done` hears what Session::redesign() returns, unless that is an error.
    void redesign(const lab::Redesign& change, QObject* context, std::function<void(const QString& result)> done);
    /// The cluster as it is now, as the files of a lab folder.
    void labFiles(QObject* context, std::function<void(const std::map<std::string, std::string>&)> done);

    /// The run so far as the bytes of a file (lab/recording/recording.h); empty where it cannot be had, and it has been
    /// said.
    void recording(QObject* context, std::function<void(const QByteArray& file)> done);

    void settings(const QString& node, QObject* context, std::function<void(const lab::NodeSettings&)> done) override;

Q_SIGNALS:
    void redesigned(); ///< machines or zones were changed
    /// As the lab was, before the picture can show it: for who keeps the past.
    void snapshotMade(const halab::lab::SnapshotPtr& snapshot);
    void eventsMade(const halab::lab::EventBatch& events); ///< the same of events, which come first
    void eventsArrived(const halab::lab::EventBatch& events);
    /// Frame by frame while messages are under way, and once when the last has landed.
    void messagesMoved(const std::vector<halab::app::MovingGlyph>& messages);
    void pauseChanged();
    void opened();
    /// The views are to forget the run that they show: its current step begins again.
    void restarting();
    /// Nothing has happened: to try the step again would replace files or flags that the student wrote before it.
    void editsAtStake();
    void notice(const QString& text); ///< something was done in another way than the student expects
    void repeating(double done); ///< of openAgain and of a step that begins again: 0 to 1
    void failed(const QString& message); ///< the lab could not be opened
    /// A file, a flag or a node is not as the lab gave it any more.
    void changed();

private:
    void present();
    void run(double speed, lab::RunUntil until, bool isSolving = false);
    /// For another run; its number.
    quint64 beginOpening();
    void forgetRun();
    void standStill(const QString& why);
    void stopWaitingBeforeStep();
    /// Brings what the engine thread found out to the window, unless `context` or the lab is gone by then.
    std::function<void(std::function<void()>)> toWindow(QObject* context);
    void tellWhatLanded(const std::vector<Event>& events);
    void noteStandstill(const lab::Snapshot& snapshot);

    EngineWorker* m_worker = nullptr; ///< lives on m_thread
    std::unique_ptr<EngineThread> m_thread;
    lab::SessionOptions m_options;
    lab::SnapshotPtr m_snapshot; ///< as presented
    Presentation m_presentation;
    QTimer m_frames;
    int m_runsUnderWay = 0; ///< orders to the engine's time; what it did before them is past
    lab::PauseView m_pause; ///< the last that the lab made itself
    lab::RunUntil m_until = lab::RunUntil::Nothing; ///< what time runs to
    bool m_isPaused = false;
    bool m_isBack = false; ///< in a run that stood still before: that is no news
    bool m_isLanding = false; ///< the next event is what a message in the air brings
    bool m_hadMessages = false;
    bool m_waitsForReader = false;
    quint64 m_lastRequest = 0;
    QSet<quint64> m_cancelled; ///< whose answers may be on their way already
    quint64 m_generation = 0; ///< answers of a lab that was left are dropped
    bool m_open = false;
};

} // namespace halab::app
