#pragma once

// Does a step's `solve` actions one after the other, as a student would: verbs on nodes and
// requests to their public APIs. The verdict still comes from the checks.

#include "host/clock.h"
#include "exercise/action.h"
#include "lab/runner/posted_alerts.h"
#include "lab/session.h"

#include <deque>
#include <functional>
#include <memory>
#include <string>

namespace halab::lab {

class DrillActionRunner;
class Runner;

/// Returns true if the action `alert.post` names Prometheus servers, which then send the alert like one of their own.
bool postsThroughPrometheus(const Action& action, const Exercise& exercise);

class Solver {
public:
    static constexpr std::chrono::milliseconds actionInterval{50};

    using Resolve = std::function<std::optional<std::string>(const std::string&)>;

    /// `by`: in whose name it acts.
    Solver(Session& session, const Runner& runner, Clock& clock, Resolve resolve, Actor by = Actor::Solve);

    void begin(const std::vector<Action>& actions);
    void setActor(Actor by) { m_by = by; }
    /// Sets a callback that is called shortly before each action. It may pause the lab.
    void setBeforeAction(std::function<void(const Action&)> callback) { m_beforeAction = std::move(callback); }
    /// Sets what carries out the action `try.begin`. It must call its argument when it is done.
    void setTryStarter(std::function<void(std::function<void()>)> starter) { m_tryStarter = std::move(starter); }
    /// Returns the actions that have not begun yet.
    const std::deque<Action>& pendingActions() const { return m_queue; }
    /// Goes on if it waits for a check.
    void stopWaiting();
    /// Does one command at once, if its time has come ("when").
    Status perform(const Action& action);
    /// Goes on where it waits for a check.
    void tick();
    bool isBusy() const { return m_busy; }
    /// Returns the drill that it started last, or nullptr.
    const DrillActionRunner* lastDrill() const { return m_drill.get(); }
    /// Keeps a copy of an Alertmanager's silences, which “silences.import” brings back. Also told when the student has
    /// saved them, whose file nobody here knows.
    void keepSilences(const std::string& node, std::function<void(Status)> done);
    /// Why it gave up; empty if it did not.
    const std::string& error() const { return m_error; }

private:
    void next();
    void run(const Action& action);
    std::string valueOf(const std::string& text) const;
    std::string answerOf(const Action& action) const;
    bool applies(const Action& action) const;
    Result<std::string> nodeOf(const std::string& name) const;
    void createSilence(const Action& action, const std::string& node);
    void expireSilence(const Action& action, const std::string& node);
    void importSilences(const std::string& node);
    void postAlert(const Action& action);
    /// Sends, and goes on when the answer is 200.
    void send(const std::string& node, http::Request request);
    void expireFirstMatch(const std::string& node, const std::map<std::string, std::string>& wanted, const http::Response& list);
    /// Calls `then` once `node` is neither stopping nor starting, or has taken too long.
    void whenSettled(const std::string& node, std::function<void()> then, Duration waited = {});
    void load(LabCommand command); ///< Performs an Action::Kind::Load.
    void waitFor(const std::string& check);
    void giveUp(std::string why);
    void done(Status status);

    Session& m_session;
    const Runner& m_runner;
    Clock& m_clock;
    Resolve m_resolve;
    Actor m_by;
    PostedAlerts m_alerts;
    std::function<void(const Action&)> m_beforeAction;
    std::function<void(std::function<void()>)> m_tryStarter;
    std::deque<Action> m_queue;
    std::string m_check; ///< that it waits for
    Time m_beginsBy = zeroTime; ///< later its clock does not begin any more
    Timer m_timer;
    std::shared_ptr<DrillActionRunner> m_drill; ///< the newest
    bool m_busy = false;
    std::string m_error;
    std::string m_silences; ///< as a file (silence_file.h); empty = none were saved yet
};

} // namespace halab::lab
