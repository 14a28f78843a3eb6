#pragma once

// Counts a student's moves in a challenge and determines whether it is lost. It reads only the trace and the nodes'
// files, so a recording gives the same result. A challenge stays lost until it restarts in a new run.

#include "exercise/guide_view.h"
#include "lab/evidence/evidence.h"

#include <string>
#include <vector>

namespace halab::lab {

/// Returns the minimum number of lines to add, remove or replace to turn `before` into `after`. Comments, empty lines
/// and trailing whitespace are ignored. If the changed region exceeds 2,000 lines, all of its lines count.
int countChangedLines(const std::string& before, const std::string& after);

class ChallengeTracker {
public:
    /// Creates a tracker for the student's moves in `exercise`. The exercise must have a goal and must outlive the
    /// tracker.
    explicit ChallengeTracker(const Exercise& exercise);

    void onEvent(const Event& event);
    /// Marks the challenge as lost if the student has made too many changes, or if one of its loss conditions holds.
    /// `since` is the first event of the challenge's step, or 0 if the step has not started.
    void evaluate(EventId since, Evidence& evidence);

    /// Returns why the challenge can no longer be passed, or an empty string if it can.
    const std::string& lossReason() const { return m_lossReason; }
    MovesView view() const;
    /// Determines which known solution has won. `since` is the first event of the challenge's step.
    void identifyWay(EventId since, Evidence& evidence);
    /// Returns Markdown paragraphs with the number of moves and the reason why they worked.
    std::string describeWin(const Evidence& evidence) const;
    /// Returns true if no further move is allowed.
    bool isOutOfMoves() const { return !m_rules->countsLines && m_rules->most > 0 && moveCount() >= m_rules->most; }

private:
    int moveCount() const { return m_rules->countsLines ? m_changedLineCount : m_actionCount; }
    void noteCommand(const LabCommand& command);
    void noteSilence(const Event& event);
    /// Loses the challenge if its rules forbid `command`. Adds it to the move count if `counts` is true.
    void addMove(const LabCommand& command, const std::string& name, bool counts);
    void lose(std::string reason);

    const Exercise* m_exercise;
    const Challenge* m_rules;
    MoveRules m_moveRules;
    int m_foundWay = -1;
    std::vector<NodeSpec> m_initialNodes; ///< The nodes at the start of the challenge.
    std::vector<std::string> m_recentMoves; ///< Display names of the student's latest actions in the challenge.
    LabCommand m_lastCommand;
    int m_actionCount = 0, m_changedLineCount = 0;
    bool m_isEdited = false; ///< True if files or flags were edited since m_changedLineCount was last computed.
    std::string m_lossReason;
};

} // namespace halab::lab
