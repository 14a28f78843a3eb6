#pragma once

// What a student has done in a challenge, and whether that has lost it. It reads only the trace and the nodes' files,
// so a recording says the same. A challenge stays lost until it begins again, in a new run.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <string>
#include <vector>

namespace halab::lab {

/// The fewest lines to add, remove or replace. Comments, empty lines and blanks at the end of a line do not count.
int changedLines(const std::string& before, const std::string& after);

class Moves {
public:
    /// The exercise is a challenge, and has to outlive this.
    explicit Moves(const Exercise& exercise);

    void note(const Event& event);
    /// `since`: the beginning of the step; 0 = it has not begun.
    void look(EventId since, Evidence& evidence);

    /// Why the challenge cannot be passed any more; empty = it can.
    const std::string& lost() const { return m_lost; }
    MovesView view() const;
    /// No further move is allowed.
    bool areUsedUp() const { return !m_rules->countsLines && m_rules->most > 0 && count() >= m_rules->most; }

private:
    int count() const { return m_rules->countsLines ? m_lines : m_actions; }
    void noteCommand(const LabCommand& command);
    void noteSilence(const Event& event);
    void add(const std::string& word, const std::string& name, bool counts, bool isSpared);
    void lose(std::string why);

    const Exercise* m_exercise;
    const Challenge* m_rules;
    std::vector<NodeSpec> m_given; ///< as the challenge began
    std::vector<std::string> m_names; ///< of the newest actions
    LabCommand m_last;
    int m_actions = 0, m_lines = 0;
    bool m_isEdited = false; ///< since the lines were counted
    std::string m_lost;
};

} // namespace halab::lab
