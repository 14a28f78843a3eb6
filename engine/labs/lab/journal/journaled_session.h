#pragma once

// A lab::Session decorator that records external inputs in a journal. The lab's own commands (setup and solutions) are
// not recorded, because a replay reproduces them.
//
// Call it only between events, not from a response callback, which runs inside an event.

#include "exercise/snapshot.h"
#include "lab/design_state.h"
#include "lab/journal/edit_log.h"
#include "lab/journal/journal.h"

#include <memory>

namespace halab::lab::journal {

/// Returns whether the input leaves the cluster unchanged. Only the journal of a simulated run has such inputs.
bool isReadOnlyInput(const JournalInput& input);

/// The position at which a step of the exercise started.
struct StepStart {
    std::string stepId; ///< The ID of the exercise step that started. Empty if no step has started.
    JournalPosition position;
    std::size_t entryCount = 0; ///< Number of journal entries before the step.
};

class JournaledSession final : public Session {
public:
    /// Wraps `session` and records its inputs in a journal for later replay. `session` must have just been opened with
    /// `options`.
    JournaledSession(std::unique_ptr<Session> session, const SessionOptions& options);
    ~JournaledSession() override;

    const Journal& journal() const { return m_journal; }
    /// Returns false if the journal has overflowed. It then gets only the inputs that change the cluster, so the run
    /// cannot be replayed exactly.
    bool isComplete() const { return m_isComplete; }
    JournalPosition position() const; ///< Returns the run's current position.
    const StepStart& stepStart() const { return m_stepStart; } ///< Returns where the most recent step started.

    World& world() override { return m_session->world(); }
    bool isSecret(const Event& event) const override { return m_session->isSecret(event); }
    Time startedAt() const override { return m_session->startedAt(); }
    Snapshot snapshot() override; ///< Also fills StepView::edits.
    void run(double speed, RunUntil until) override { m_session->run(speed, until); }
    void setLabPauses(bool on) override { m_session->setLabPauses(on); }
    void setWaitsForReader(bool on) override { m_session->setWaitsForReader(on); }
    void setDemo(const std::optional<DemoStart>& start) override { m_session->setDemo(start); }
    DemoMove takeDemoMove() override { return m_session->takeDemoMove(); }
    Status perform(const LabCommand& command, Actor by) override;
    std::uint64_t request(const std::string& node, http::Request request, Duration timeout, Answer answer) override;
    void cancelRequest(std::uint64_t number) override;
    Result<std::uint64_t> fire(const PostedAlert& alert, std::function<void(Status)> done) override;
    Status resolve(std::uint64_t alert) override;
    void opened(const std::string& what) override;
    void answer(const std::string& questionId, const std::string& value) override;
    Status showHint(std::size_t index) override;
    Status solveStep() override;
    Status play() override;
    Status tryFork(std::size_t index) override;
    /// Starts a round, which is one repetition of a step's experiment. Writes no journal entry, because rounds result
    /// from play(), which the journal already records.
    void beginRound(const std::string& name, const std::string& title) override { m_session->beginRound(name, title); }
    bool isSolving() const override { return m_session->isSolving(); }
    bool isResuming() const override { return m_session->isResuming(); }
    std::string solveError() const override { return m_session->solveError(); }
    Status skipStep() override;
    Result<std::string> redesign(const DesignEdit& change, Actor by) override;
    DesignState designState(const std::vector<LabCommand>& pendingEdits) const override
    {
        return m_session->designState(pendingEdits);
    }
    std::map<std::string, std::string> asLabFiles() const override { return m_session->asLabFiles(); }
    /// Returns a recording of the run, with this session's journal (its log of inputs) embedded. The journal passed as
    /// `other` is ignored. Passwords in edited files are removed.
    Result<std::string> recording(const std::string& other) override;
    const Exercise& exercise() const override { return m_session->exercise(); }
    const Runner& runner() const override { return m_session->runner(); }
    NodeSettings settings(const std::string& node) const override { return m_session->settings(node); }
    std::vector<std::pair<std::string, std::string>> configuration(const std::string& node) const override
    {
        return m_session->configuration(node);
    }

private:
    /// An RAII guard. While it exists, the session knows that it is executing a recorded input, such as a student's
    /// command.
    class InputScope {
    public:
        explicit InputScope(JournaledSession& run)
            : m_run(run)
        {
            ++m_run.m_activeInputs;
        }
        ~InputScope() { --m_run.m_activeInputs; }
        InputScope(const InputScope&) = delete;
        InputScope& operator=(const InputScope&) = delete;

    private:
        JournaledSession& m_run;
    };

    /// Appends `input` to the journal. Keep the result alive while executing the input.
    [[nodiscard]] InputScope recordInput(JournalInput input);
    void onStepStarted(const Event& event);
    void onConfigurationLoaded(const Event& event);

    std::unique_ptr<Session> m_session;
    Journal m_journal;
    StepStart m_stepStart;
    EditLog m_edits;
    std::vector<int> m_subscriptions;
    /// The number of journal inputs, such as user commands, that are currently executing. While it is positive, new
    /// events are attributed to an input rather than to a simulation step.
    int m_activeInputs = 0;
    bool m_isComplete = true;
};

/// Opens a lab session and wraps it in a JournaledSession, which records the session's inputs for replay.
Result<std::unique_ptr<JournaledSession>> open(const SessionOptions& options);

} // namespace halab::lab::journal
