#pragma once

// Logs what happened in each step: the commands that the lab performed to solve it, and the feedback on the student's
// mistakes.

#include "exercise/guide_view.h"
#include "host/trace.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class StepLog {
public:
    /// The maximum length of each recorded list, such as a step's commands or mistakes.
    static constexpr std::size_t entriesMax = 20;

    /// The kind of message that a check or invariant shows while it has not passed.
    enum class FeedbackKind { Advice, Failure, WrongAnswer };

    explicit StepLog(std::size_t stepCount)
        : m_steps(stepCount)
    {
    }

    /// Processes a trace event. `solvedStep` is the index of the last exercise step whose automatic solution was
    /// started, or -1. `isSolving` is true while that solution is still running.
    void onEvent(const Event& event, int solvedStep, bool isSolving);
    void beginStep()
    {
        m_lastAnswer.clear();
        m_lastCommandEvent = 0;
        m_hasReloaded = m_isRepairing = false;
        m_openComplaints.clear();
    }
    /// Returns the event ID of the student's latest command in this step, or 0 if there was no command.
    EventId lastCommand() const { return m_lastCommandEvent; }
    /// Returns true if any node has attempted a configuration reload in this step, even with an unchanged file.
    bool hasReloaded() const { return m_hasReloaded; }
    /// Records a command that the lab performed without telling the student. The student's task is to discover what the
    /// lab did.
    void onSecretEvent(const Event& event);
    /// Returns a sentence that reveals the commands that the lab ran without telling the student. Example: "What you
    /// had to find out: the lab had cut the link from a to b." Returns an empty string if there were no such commands.
    std::string secretsText() const;
    /// Logs `message` if it indicates a new mistake. `message` is the current text of the check or invariant `checkId`.
    /// An empty message means that the check no longer reports a problem.
    void onFeedback(
        std::size_t step, const std::string& checkId, const std::string& message, FeedbackKind feedbackKind);

    const std::vector<MistakeFeedback>& mistakes(std::size_t step) const { return m_steps[step].mistakes; }
    const std::vector<std::string>& solutionCommands(std::size_t step) const { return m_steps[step].solutionCommands; }

private:
    struct StepEntries {
        std::vector<MistakeFeedback> mistakes;
        std::vector<std::string> solutionCommands;
        std::map<std::string, std::string> lastMessages; ///< The latest message of each check and invariant.
    };

    /// Returns "reloaded NODE" if `event` is a successful reload after startup, and otherwise std::nullopt. Reload
    /// events do not say who triggered them.
    std::optional<std::string> describeReload(const Event& event);

    std::vector<StepEntries> m_steps;
    /// The nodes that are currently starting. Used to avoid reporting their initial configuration load as a reload.
    std::set<std::string> m_startingNodes;
    std::vector<std::string> m_secretCommands;
    /// A sentence that quotes the student's last answer. Empty if the student's last command was not an answer.
    std::string m_lastAnswer;
    EventId m_lastCommandEvent = 0;
    /// The ids of the checks and invariants that have reported a mistake in this step and still show a message.
    std::set<std::string> m_openComplaints;
    /// True if a check or invariant was reporting a mistake when the student gave their last command.
    bool m_isRepairing = false;
    bool m_hasReloaded = false;
};

} // namespace halab::lab
