#pragma once

// A journal records every external input to a lab::Session with its exact position in the run, and the options that
// determine the run. That fully describes a simulated run: the same inputs at the same positions produce an identical
// trace, regardless of speed and pauses.
//
//     auto session = journal::open(options); // journaled_session.h
//     const auto text = journal::toJson(session->journal());
//     auto copy = journal::replay(*journal::parseJournal(text), session->position(), options); // replay.h

#include "cluster/nodes/faults.h"
#include "host/http/message.h"
#include "host/trace.h"
#include "lab/runner/posted_alerts.h"
#include "lab/saved_run.h"
#include "lab/session.h"

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace halab::lab::journal {

/// A position in a run. Within one run, none of the fields ever decreases.
struct JournalPosition {
    Duration at{}; ///< Time since the lab started.
    /// Number of simulation steps executed (host/steps.h). Distinguishes positions with the same time.
    std::uint64_t step = 0;
    EventId event = 0; ///< The ID of the newest event that the lab had recorded at this position.

    /// Returns the position after everything that happens up to and including the time `at`.
    static JournalPosition endOf(Duration at)
    {
        return {.at = at, .step = std::numeric_limits<std::uint64_t>::max(), .event = 0};
    }
    bool operator==(const JournalPosition&) const = default;
};

// The inputs. Each holds the arguments of one call to lab::Session.

struct CommandInput {
    LabCommand command;
    Actor by = Actor::Student;
};
struct HttpRequestInput {
    std::string node;
    http::Request request;
    Duration timeout{};
};
struct CancelRequestInput {
    std::uint64_t requestId = 0;
};
struct FireAlertInput {
    PostedAlert alert;
};
struct ResolveAlertInput {
    std::uint64_t alertId = 0;
};
struct PageOpenedInput {
    std::string page;
};
struct AnswerInput {
    std::string question, value;
};
struct ShowHintInput {
    std::uint64_t index = 0;
};
struct SolveStepInput { };
/// A journal input that presses the current exercise step's action button, which runs the step's predefined actions.
struct PlayInput { };
struct SkipStepInput { };
/// Runs one of the exercise's what-if alternatives (Exercise::forks).
struct TryForkInput {
    std::uint64_t index = 0;
};
// Only older journals have the next three. They are replayed as edits.
struct AddNodeInput {
    NodeKind kind = NodeKind::Alertmanager;
    Actor by = Actor::Student;
};
struct RemoveNodeInput {
    std::string node;
    Actor by = Actor::Student;
};
struct RestoreNodeInput {
    std::string node;
    Actor by = Actor::Student;
};
/// A journal input that records an edit of the cluster.
struct RedesignInput {
    DesignEdit change;
    Actor by = Actor::Student;
};

using JournalInput = std::variant<CommandInput, HttpRequestInput, CancelRequestInput, FireAlertInput, ResolveAlertInput,
    PageOpenedInput, AnswerInput, ShowHintInput, SolveStepInput, PlayInput, SkipStepInput, TryForkInput, AddNodeInput,
    RemoveNodeInput, RestoreNodeInput, RedesignInput>;

struct JournalEntry {
    JournalPosition position;
    JournalInput input;
    int exerciseStep = -1; ///< The index of the step that was current. Not serialized; a replay sets it again.
};

/// The session options and external inputs of one run.
struct Journal {
    std::string lab{}; ///< Name of the lab's folder.
    std::string runtime{}, timing{};
    std::uint64_t seed = 0;
    bool headless = false, solvedStepsKeepPoints = false;
    /// The saved progress from which the run started, if any.
    SavedRun resume{};
    std::vector<JournalEntry> entries{}; ///< The recorded inputs of the run, in chronological order.
    /// True for a cluster, unless the journal is from before release 1.4. See SessionOptions::usesLegacyEditing.
    bool editsDesign = false;
    std::string part{}; ///< See labPartNamed().
};

/// Maximum number of entries in a journal. Beyond it, only inputs that change the cluster are recorded, and
/// JournaledSession::isComplete() returns false.
inline constexpr std::size_t journalEntriesMax = 100'000;
/// Maximum size of a journal that is serialized as JSON.
inline constexpr std::size_t journalBytesMax = 32 * 1024 * 1024;

std::string toJson(const Journal& journal);
/// Parses a journal. Errors name the problem and its entry. Unknown keys are errors, because they could have affected
/// the run.
Result<Journal> parseJournal(std::string_view json);

/// Serializes `run` with the student's edits, as a journal without entries. Only the student may read the result.
std::string toPrivateJson(const SavedRun& run);
/// Returns `run` with the edits from toPrivateJson(). Returns it unchanged if they are damaged or from another run.
SavedRun withPrivateEdits(SavedRun run, std::string_view privateJson);

} // namespace halab::lab::journal
