#pragma once

// A lab::Session that writes down what comes from outside. The lab's own commands (its solutions, its setup) pass
// beside it: they follow from the rest.
//
// Call it between two events: not from the answer to a request, which comes within one.

#include "exercise/snapshot.h"
#include "lab/journal/journal.h"

#include <memory>

namespace halab::lab::journal {

/// Where a step of the exercise began.
struct StepStart {
    std::string step; ///< empty: none has
    Place place;
    std::size_t entries = 0; ///< of the journal, that came before
};

class JournaledSession final : public Session {
public:
    /// `session` has just been opened with these options.
    JournaledSession(std::unique_ptr<Session> session, const SessionOptions& options);
    ~JournaledSession() override;

    const Journal& journal() const { return m_journal; }
    /// False where more has come in than a journal holds: the run cannot be repeated beyond its last entry.
    bool isComplete() const { return m_isComplete; }
    Place place() const; ///< where the run is now
    const StepStart& stepStart() const { return m_stepStart; } ///< of the step that has begun last

    World& world() override { return m_session->world(); }
    bool isSecret(const Event& event) const override { return m_session->isSecret(event); }
    Time startedAt() const override { return m_session->startedAt(); }
    Snapshot snapshot() override { return m_session->snapshot(); }
    void run(double speed, RunUntil until) override { m_session->run(speed, until); }
    void setLabPauses(bool on) override { m_session->setLabPauses(on); }
    void setWaitsForReader(bool on) override { m_session->setWaitsForReader(on); }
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
    /// Of a `play`, which is written down.
    void beginRound(const std::string& name, const std::string& title) override { m_session->beginRound(name, title); }
    bool isSolving() const override { return m_session->isSolving(); }
    bool isResuming() const override { return m_session->isResuming(); }
    std::string solveError() const override { return m_session->solveError(); }
    Status skipStep() override;
    Result<std::string> addNode(NodeKind kind, Actor by) override;
    Status removeNode(const std::string& node, Actor by) override;
    Status restoreNode(const std::string& node, Actor by) override;
    Result<std::string> redesign(const Redesign& change, Actor by) override;
    std::map<std::string, std::string> asLabFiles() const override { return m_session->asLabFiles(); }
    /// With the journal, whatever the caller has. Passwords in files that somebody changed are not in it.
    Result<std::string> recording(const std::string& other) override;
    const Exercise& exercise() const override { return m_session->exercise(); }
    const Runner& runner() const override { return m_session->runner(); }
    NodeSettings settings(const std::string& node) const override { return m_session->settings(node); }
    std::vector<std::pair<std::string, std::string>> configuration(const std::string& node) const override
    {
        return m_session->configuration(node);
    }

private:
    /// Lives as long as what it stands for is being done.
    class Doing {
    public:
        explicit Doing(JournaledSession& run)
            : m_run(run)
        {
            ++m_run.m_doing;
        }
        ~Doing() { --m_run.m_doing; }
        Doing(const Doing&) = delete;
        Doing& operator=(const Doing&) = delete;

    private:
        JournaledSession& m_run;
    };

    [[nodiscard]] Doing write(Input input);
    void noteStep(const Event& event);

    std::unique_ptr<Session> m_session;
    Journal m_journal;
    StepStart m_stepStart;
    int m_subscription = 0;
    int m_doing =
        0; ///< inputs that are being carried out: what happens now comes of them, not of the world's next step
    bool m_isComplete = true;
};

/// Session::open, with somebody who writes.
Result<std::unique_ptr<JournaledSession>> open(const SessionOptions& options);

} // namespace halab::lab::journal
