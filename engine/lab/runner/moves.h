#pragma once

// Counts a student's moves in a challenge and determines whether it is lost. It reads only the trace and the nodes'
// files, so a recording gives the same result. A challenge stays lost until it restarts in a new run.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns the minimum number of lines to add, remove or replace. Comments, empty lines and trailing whitespace are
/// ignored.
int changedLines(const std::string& before, const std::string& after);

class Moves {
public:
    /// `exercise` must be a challenge and must outlive the tracker.
    explicit Moves(const Exercise& exercise);

    void note(const Event& event);
    /// Checks the move limit and the loss conditions. `since` is the first event of the step, or 0 if it has not
    /// started.
    void look(EventId since, Evidence& evidence);

    /// Returns why the challenge can no longer be passed, or an empty string if it can.
    const std::string& lost() const { return m_lost; }
    MovesView view() const;
    /// Returns true if no further move is allowed.
    bool areUsedUp() const { return !m_rules->countsLines && m_rules->most > 0 && count() >= m_rules->most; }

private:
    int count() const { return m_rules->countsLines ? m_lines : m_actions; }
    void noteCommand(const LabCommand& command);
    void noteSilence(const Event& event);
    /// Registers a move, and counts it if `counts` is set. A forbidden kind of move or a protected node loses the
    /// challenge.
    void add(const std::string& word, const std::string& name, bool counts, bool isSpared);
    void lose(std::string why);

    const Exercise* m_exercise;
    const Challenge* m_rules;
    std::vector<NodeSpec> m_given; ///< The nodes at the start of the challenge.
    std::vector<std::string> m_names; ///< Display names of the latest moves.
    LabCommand m_last;
    int m_actions = 0, m_lines = 0;
    bool m_isEdited = false; ///< True if files or flags changed since the lines were counted.
    std::string m_lost;
};

} // namespace halab::lab
