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
struct Place {
    Duration at{}; ///< Time since the lab started.
    /// Number of simulation steps executed (host/steps.h). Distinguishes positions with the same time.
    std::uint64_t step = 0;
    EventId event = 0; ///< The newest event in the trace.

    /// Returns the position after everything that happens up to and including the time `at`.
    static Place endOf(Duration at)
    {
        return {.at = at, .step = std::numeric_limits<std::uint64_t>::max(), .event = 0};
    }
    bool operator==(const Place&) const = default;
};

// The inputs. Each holds the arguments of one call to lab::Session.

struct Perform {
    LabCommand command;
    Actor by = Actor::Student;
};
struct Ask {
    std::string node;
    http::Request request;
    Duration timeout{};
};
struct Cancel {
    std::uint64_t request = 0;
};
struct Fire {
    PostedAlert alert;
};
struct Resolve {
    std::uint64_t alert = 0;
};
struct Opened {
    std::string what;
};
struct Answer {
    std::string question, value;
};
struct ShowHint {
    std::uint64_t index = 0;
};
struct SolveStep { };
/// Runs the actions that the current step offers as a button.
struct Play { };
struct SkipStep { };
/// Runs one of the exercise's what-if alternatives (Exercise::forks).
struct TryFork {
    std::uint64_t index = 0;
};
struct AddNode {
    NodeKind kind = NodeKind::Alertmanager;
    Actor by = Actor::Student;
};
struct RemoveNode {
    std::string node;
    Actor by = Actor::Student;
};
struct RestoreNode {
    std::string node;
    Actor by = Actor::Student;
};
/// Changes the machines or zones of the cluster.
struct Design {
    Redesign change;
    Actor by = Actor::Student;
};

using Input = std::variant<Perform, Ask, Cancel, Fire, Resolve, Opened, Answer, ShowHint, SolveStep, Play, SkipStep,
    TryFork, AddNode, RemoveNode, RestoreNode, Design>;

struct Entry {
    Place place;
    Input input;
};

/// The session options and external inputs of one run.
struct Journal {
    std::string lab{}; ///< Name of the lab's folder.
    std::string runtime{}, timing{};
    std::uint64_t seed = 0;
    bool headless = false, solveCounts = false;
    /// The saved progress from which the run started, if any.
    SavedRun resume{};
    std::vector<Entry> entries{}; ///< In chronological order.
};

/// A session records no further entries, and JournaledSession::isComplete() then returns false.
inline constexpr std::size_t entriesMax = 100'000;
inline constexpr std::size_t bytesMax = 32 * 1024 * 1024; ///< Limit for the JSON form.

std::string toJson(const Journal& journal);
/// Parses a journal. Errors name the problem and its entry. Unknown keys are errors, because they could have affected
/// the run.
Result<Journal> journalFrom(std::string_view json);

} // namespace halab::lab::journal
