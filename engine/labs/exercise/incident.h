#pragma once

// The incident that a seed selects in a lab with `incidents`. The loader has already turned its cause into the files,
// setup, hints and solution of the Exercise. What remains here serves the picture, the board and the debrief.

#include "base/regex.h"
#include "exercise/cluster_view.h"
#include "exercise/exercise.h"

#include <cstdint>
#include <string>
#include <vector>

namespace halab::lab {

struct IncidentCause {
    std::string id; ///< The name of its file, without the extension.
    std::string exercise = {}; ///< The folder name of the exercise that teaches it. May be empty.
    std::uint64_t firstNumber = 1; ///< Lower numbers never select it, so that they keep their incidents.
    int level = 1; ///< Its part of the board, from 1.
    std::string name = {}; ///< What the board calls it once it is solved. Only the IncidentCatalog has it.
    std::string caseId = {}; ///< The case of which it is a variant. May be empty.
};

/// One tile of the board.
struct IncidentCase {
    std::string title, story;
    std::vector<IncidentCause> variants; ///< Never empty.
};

/// All causes of a lab, with their texts in the reader's language.
struct IncidentCatalog {
    std::vector<std::string> levels; ///< The titles of the levels. There is at least one.
    std::vector<IncidentCause> causes;
    /// In the order of lab.yaml. Each cause that names no case follows as a case of its own.
    std::vector<IncidentCase> cases;
};

/// One fault of a cause, with the texts of its debrief.
struct IncidentFault {
    std::string title, explanation;
    std::string proofCommand;
    std::string proofOutput; ///< A text that `proofCommand` prints only while the fault is there.
    std::string repairedOutput; ///< A text that it prints only after the lab's repair. May be empty.
    std::string warningExpression; ///< The PromQL of an alert that would have warned. Empty if no metric shows it.
    std::string prevention; ///< Replaces an empty `warningExpression` in the debrief.
    std::vector<Regex> evidence; ///< A line of the IncidentRecord shows this fault if it matches one of these.
};

struct Incident {
    /// The range of the numbers that HA Lab draws. Any seed opens.
    static constexpr std::uint64_t drawnNumberMin = 100'000, drawnNumberMax = 899'999;

    /// The ID of the question that asks for a line which shows the cause.
    static constexpr char evidenceQuestion[] = "evidence";

    /// The choices that are right for one of the questions about the cause.
    struct Answer {
        std::string question;
        std::vector<std::string> choices;
    };

    std::uint64_t number = 0;
    IncidentCause cause;
    std::string complaint; ///< Its key in lab.yaml.
    std::string caseTitle, story; ///< Empty if the cause names no case.
    std::vector<IncidentFault> faults; ///< Never empty.
    std::vector<Answer> answers;
    std::vector<std::string> recentChanges; ///< Harmful and harmless ones. Empty unless there are several faults.
    std::vector<Action> repair; ///< The lab's own.
    std::vector<NodeSpec> initialNodes; ///< With the files and flags of their first start.
    std::vector<LinkView> plannedLinks; ///< The links of the system without the cause.

    /// Returns true if `line`, of the IncidentRecord, shows one of the faults.
    bool isEvidence(const std::string& line) const;
};

/// Returns the rank of a cause for an incident number. The number selects the highest cause that it may select.
std::uint64_t rankCause(const std::string& id, std::uint64_t number);

/// Returns the cause of the incident with this number. `causes` must not be empty. A new cause takes a share of the
/// numbers from its firstNumber on, and all other numbers keep theirs (rendezvous hashing).
const IncidentCause& selectCause(const std::vector<IncidentCause>& causes, std::uint64_t number);

/// Returns the first number from `first` on that selects the cause `id`, which must be among `causes`.
std::uint64_t findIncidentNumber(
    const std::vector<IncidentCause>& causes, const std::string& id, std::uint64_t first = 1);

} // namespace halab::lab
