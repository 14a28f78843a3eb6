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

class Diary {
public:
    static constexpr std::size_t entriesMax = 20; ///< Limit for each list of a step.

    /// The kind of message that a check or invariant shows while it has not passed.
    enum class Remark { Advice, Failure, WrongAnswer };

    explicit Diary(std::size_t steps)
        : m_pages(steps)
    {
    }

    /// Processes a trace event. `solvedStep` is the last step that the lab solved, or -1, and `isSolving` is true while
    /// it is still doing so.
    void note(const Event& event, int solved, bool isSolving);
    void beginStep()
    {
        m_lastAnswer.clear();
        m_lastCommandEvent = 0;
        m_hasReloaded = m_isRepair = false;
        m_complaining.clear();
    }
    /// Returns the student's latest command in this step, or 0.
    EventId lastCommand() const { return m_lastCommandEvent; }
    /// Returns true if any node has reloaded its configuration in this step, even an unchanged one.
    bool hasReloaded() const { return m_hasReloaded; }
    /// Logs a hidden command of the lab, which the student has to find out.
    void noteSecret(const Event& event);
    /// Returns e.g. "What you had to find out: the lab had cut the link from a to b.", or an empty string if there were
    /// no hidden commands.
    std::string secrets() const;
    /// Reports the current message of the check or invariant `checkId`. An empty message clears its complaint.
    void hear(std::size_t step, const std::string& who, const std::string& said, Remark remark);

    const std::vector<WrongWay>& wrongWays(std::size_t step) const { return m_pages[step].wrongWays; }
    const std::vector<std::string>& commands(std::size_t step) const { return m_pages[step].commands; }

private:
    struct Page {
        std::vector<WrongWay> wrongWays;
        std::vector<std::string> commands;
        std::map<std::string, std::string> heard; ///< The latest message of each check and invariant.
    };

    /// Returns "reloaded NODE" if `event` is a successful reload after startup, and otherwise std::nullopt. Such events
    /// do not name their actor.
    std::optional<std::string> reloadOf(const Event& event);

    std::vector<Page> m_pages;
    std::set<std::string> m_starting; ///< Nodes that are starting; their initial load is not a reload.
    std::vector<std::string> m_secrets;
    std::string m_lastAnswer; ///< The student's last command as a sentence if it was an answer; otherwise empty.
    EventId m_lastCommandEvent = 0;
    std::set<std::string> m_complaining; ///< Checks and invariants with an open complaint in this step.
    bool m_isRepair = false; ///< True if a complaint was open at the student's last command.
    bool m_hasReloaded = false;
};

} // namespace halab::lab
