#pragma once

// What came into a lab::Session from outside, each thing with its exact place in the run, and the options that decide
// a run. In a simulated world that is the whole run: whoever does the same at the same places has the same trace, bit
// for bit, however fast time ran and wherever it stood still.
//
//     auto session = journal::open(options);               // a lab::Session that writes one (journaled_session.h)
//     const auto text = journal::toJson(session->journal());
//     auto again = journal::repeat(*journal::journalFrom(text), session->place(), options); // repeat.h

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

/// Where a run is. Places of one run are in order by each of these.
struct Place {
    Duration at{}; ///< since the lab began
    std::uint64_t step = 0; ///< of a simulated world (host/steps.h); time can stand still between two of one time
    EventId event = 0; ///< the newest of the trace

    /// All that happens until then, and at that very time.
    static Place endOf(Duration at)
    {
        return {.at = at, .step = std::numeric_limits<std::uint64_t>::max(), .event = 0};
    }
    bool operator==(const Place&) const = default;
};

// What can come in, as the functions of lab::Session.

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
struct Play { };
struct SkipStep { };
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

struct Journal {
    std::string lab{}; ///< the name of its folder
    std::string runtime{}, timing{};
    std::uint64_t seed = 0;
    bool headless = false, solveCounts = false;
    SavedRun resume{};
    std::vector<Entry> entries{}; ///< in order
};

inline constexpr std::size_t entriesMax =
    100'000; ///< a session writes no more, and says so (JournaledSession::isComplete)
inline constexpr std::size_t bytesMax = 32 * 1024 * 1024; ///< of a journal as JSON

std::string toJson(const Journal& journal);
/// Says what is wrong and in which entry. Unknown members are errors: they would have changed the run.
Result<Journal> journalFrom(std::string_view json);

} // namespace halab::lab::journal
