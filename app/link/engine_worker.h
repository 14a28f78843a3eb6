#pragma once

// The engine thread's side of LabController.

#include "lab/journal/solving.h"
#include "lab/exercise/snapshot.h"
#include "link/lab_controller.h"
#include "link/virtual_time.h"

#include <QObject>
#include <QTimer>

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace halab::app {

class EngineWorker : public QObject {
    Q_OBJECT

public:
    EngineWorker() = default;
    ~EngineWorker() override;

    void open(const lab::SessionOptions& options, quint64 generation);
    /// The run of a journal as far as `until`, where it stands still. What happened in it is told first (pastMade).
    /// With a `fork` (≥ 0), that is tried there, and the run goes on to `end`.
    void repeat(const lab::journal::Journal& journal, const lab::journal::Place& until, int fork,
        const lab::journal::Place& end, const lab::SessionOptions& options, quint64 generation);
    /// A simulated lab that is solved by its own solution, from the first step to the last.
    void openSolved(const lab::SessionOptions& options, quint64 generation);
    /// On any thread: the lab that the window waits for. Others need not be finished.
    void want(quint64 generation) { m_wanted = generation; }
    void run(double speed, lab::RunUntil until);
    void setLabPauses(bool on);
    void close();
    /// The current step begins again (startingAgain), so that it can be passed; refused where none is under way. Where
    /// that would cost the student's own files or flags, it only says so (editsAtStake).
    void tryStepAgain();
    /// The current step begins again after the lab's own solutions of the finished ones.
    void replayFinishedSteps();
    /// Does the current step until it has passed; begins it again where that needs it.
    void solveStep();
    void skipStep();
    void perform(const lab::Deed& deed);
    /// `number` is the window's, for cancelRequest.
    void request(quint64 number, const std::string& node, http::Request request, Duration timeout,
        std::function<void(const LabController::Answer&)> done);
    void cancelRequest(quint64 number);

    /// Null while no lab is open.
    lab::Session* session() { return m_session.get(); }
    const lab::journal::Keeper* keeper() const { return m_session.get(); }
    void report(const Status& status);

Q_SIGNALS:
    void opened(quint64 generation);
    void failed(const QString& message, quint64 generation);
    void refused(const QString& message);
    /// The run is told from its beginning now, up to that of its current step. Then come opened or failed.
    void startingAgain(quint64 generation);
    void rehearsing(double done, quint64 generation); ///< before startingAgain: lab/journal/rehearsal.h
    void editsAtStake(quint64 generation);
    void snapshotMade(const halab::lab::SnapshotPtr& snapshot, quint64 generation);
    void eventsMade(const halab::lab::EventBatch& events, quint64 generation);
    /// Of a run that is brought back: a piece of its past, and how things stood at its end.
    void pastMade(
        const halab::lab::EventBatch& events, const halab::lab::SnapshotPtr& snapshot, double done, quint64 generation);
    void waitedInVain(quint64 generation);

private:
    lab::SessionOptions heard(const lab::SessionOptions& options);
    void start(const lab::SessionOptions& options, quint64 generation);
    void endRun();
    void beginStepAgain(lab::journal::Beginning beginning);
    void lookAfterSolving();
    void begin(std::unique_ptr<lab::journal::Keeper> session);
    /// Opens a lab and has it played by `play` before anybody sees it.
    void openPlayed(const lab::SessionOptions& options, quint64 generation,
        const std::function<Status(lab::journal::Keeper&, const lab::journal::GoOn&)>& play);
    void publish();
    void publishEvents();
    void publishSoonAfter(const Event& event);
    void publishIfStopped();

    /// More than this between two publications is dropped and counted.
    static constexpr std::size_t eventsPerBatchMax = 5000;

    std::unique_ptr<lab::journal::Keeper> m_session;
    lab::SessionOptions m_options; ///< of m_session
    lab::journal::Solving m_solving;
    VirtualTime* m_time = nullptr; ///< of a simulated one
    QTimer* m_publisher = nullptr;
    std::vector<Event> m_events;
    std::map<quint64, std::uint64_t> m_requests; ///< under way: the window's number → the session's
    std::uint64_t m_eventsDropped = 0;
    quint64 m_generation = 0;
    std::atomic<quint64> m_wanted = 0;
    bool m_hasNews = false; ///< since the last snapshot: nodes may still answer what has changed
};

} // namespace halab::app
