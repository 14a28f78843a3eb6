#pragma once

// Prints one step of the guide: its task, then each change of its checks, and finally its result. It only compares each
// view with what it has printed. The runner makes all decisions.

#include "cli/lesson/lesson_page.h"
#include "exercise/snapshot.h"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace halab::app {

/// Returns what the student types for each choice: the choices themselves if all are numbers, and otherwise positions.
std::vector<std::string> labelChoices(const lab::GuideQuestionView& question);

class StepPrinter {
public:
    /// `page` must outlive the printer. `index` is that of the step in the guide.
    StepPrinter(LessonPage& page, int index);

    int index() const { return m_index; }

    /// Prints the heading, the instruction, `commandNotes`, the checks and the open question.
    void printTask(const lab::Snapshot& snapshot, const std::vector<std::string>& commandNotes);
    /// Prints what has changed since the last call.
    void printChanges(const lab::Snapshot& snapshot);
    /// Prints the takeaway and the outcome of the predictions. Call it once the step is done.
    void printResult(const lab::Snapshot& snapshot);

private:
    /// What has been printed about a check, and the message that waits to be printed.
    struct PrintedCheck {
        lab::ExerciseVerdict verdict = lab::ExerciseVerdict::Unknown;
        std::string text = {}, pendingText = {};
        Time pendingSince = zeroTime;
        bool hasCountdown = false;
        std::vector<lab::LintFinding> findings = {};
    };

    void printCheckChange(const lab::Snapshot& snapshot, const lab::StepView& step, const lab::CheckView& check);
    void printAnswerFeedback(const lab::StepView& step, const lab::CheckView& check);
    void printFindings(const lab::CheckView& check);
    void printCountdown(const lab::Snapshot& snapshot, const lab::StepView& step);
    void printRounds(const lab::Snapshot& snapshot, const lab::StepView& step);
    void printAdvice(const lab::StepView& step);
    void printQuestion(const lab::GuideQuestionView& question);
    void printLatencyParts(const std::vector<lab::LatencyPart>& parts);

    LessonPage& m_page;
    int m_index;
    std::map<std::string, PrintedCheck> m_checks;
    std::map<std::string, std::string> m_answers; ///< The answers that have got feedback, by question.
    std::map<std::string, std::size_t> m_replyCounts; ///< How many choices have got a reply, by question.
    std::map<std::string, lab::ExerciseVerdict> m_rounds;
    std::vector<lab::TrialView> m_trials;
    std::string m_askedQuestion, m_moves, m_retryInstructions;
    int m_questionRow = 0; ///< The page's row count after the question was last printed.
    bool m_hasOfferedHint = false;
};

/// Returns the start of a row about something that happened at lab time `at`, such as "  00:08  ✔ ".
std::string timedPrefix(const lab::Snapshot& snapshot, Time at, const char* mark);

} // namespace halab::app
