#pragma once

// The engine thread's side of LabController. It carries requests to the lab's LessonController, and news back to the window.

#include "lab/pilot/lesson_controller.h"
#include "exercise/snapshot.h"
#include "gui/session/lab_controller.h"
#include "gui/session/virtual_time.h"

#include <QObject>
#include <QTimer>

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace halab::app {

class EngineWorker : public QObject, private lab::LessonController::Listener {
    Q_OBJECT

public:
    EngineWorker();
    ~EngineWorker() override;

    /// The window waits for this run from now on. `opening` asks the LessonController for it, with options that lead its events here.
    void open(const lab::SessionOptions& options, quint64 generation,
        const std::function<void(lab::LessonController&, const lab::SessionOptions&)>& opening);
    /// On any thread: the lab that the window waits for. Others need not be finished.
    void want(quint64 generation) { m_wanted = generation; }
    void run(double speed, lab::RunUntil until);
    /// Returns true if the lab is paused, and its demo has a scene with a higher number than `sceneNumber`.
    bool isPausedAfterScene(std::uint64_t sceneNumber);
    /// Asks something of the LessonController, and lets it do what follows from that.
    void ask(const std::function<void(lab::LessonController&)>& request);
    /// On any thread: queues a call of ask().
    void askLater(std::function<void(lab::LessonController&)> request);
    bool perform(const lab::LabCommand& command); ///< Returns true if the command was accepted.
    /// `number` is the window's, for cancelRequest.
    void request(quint64 number, const std::string& node, http::Request request, Duration timeout,
        std::function<void(const LabController::Answer&)> done);
    void cancelRequest(quint64 number);

    /// Null while no lab is open.
    lab::journal::JournaledSession* session() const { return m_pilot.run(); }
    void report(const Status& status);

Q_SIGNALS:
    void opened(quint64 generation);
    void failed(const QString& message, quint64 generation);
    void refused(const QString& message);
    void notice(const QString& text);
    /// The run is told from its beginning now, up to that of its current step. Then come opened or failed.
    void startingAgain(quint64 generation);
    void rehearsing(double done, quint64 generation); ///< before startingAgain: lab/pilot/rehearsal.h
    void editsAtStake(quint64 generation);
    void snapshotMade(const halab::lab::SnapshotPtr& snapshot, quint64 generation);
    void eventsMade(const halab::lab::EventBatch& events, quint64 generation);
    /// Of a run that is brought back: a piece of its past, and how things stood at its end.
    void pastMade(
        const halab::lab::EventBatch& events, const halab::lab::SnapshotPtr& snapshot, double done, quint64 generation);
    void waitedInVain(quint64 generation);

private:
    // LessonController::Listener
    bool onProgress(double done) override;
    void onEditsWouldBeLost() override;
    void onStepRestarting() override;
    void onRunEnding() override;
    void onRunOpening() override;
    void onRunStarted() override;
    void onRunFailed(const Error& error) override;
    void onRequestRejected(const std::string& why) override;
    void onNotice(const std::string& text) override;

    void hear(const Event& event);
    void publish();
    void publishEvents();
    void publishSoonAfter(const Event& event);
    void publishIfStopped();

    /// More than this between two publications is dropped and counted.
    static constexpr std::size_t eventsPerBatchMax = 5000;

    lab::LessonController m_pilot;
    VirtualTime* m_time; ///< of a simulated run
    QTimer* m_publisher;
    std::vector<Event> m_events;
    std::map<quint64, std::uint64_t> m_requests; ///< under way: the window's number → the session's
    std::uint64_t m_eventsDropped = 0;
    quint64 m_generation = 0;
    std::atomic<quint64> m_wanted = 0;
    int m_rehearsed = -1; ///< percent, as the window was told last
    int m_apartMs = 0; ///< at least, between two snapshots of this cluster
    bool m_hasNews = false; ///< since the last snapshot: nodes may still answer what has changed
};

} // namespace halab::app
