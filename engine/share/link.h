#pragma once

// A situation that travels behind the # of an address: a lab, a seed, and what was done in it. Whoever plays that in
// the simulated world has the same run. docs/links.md describes the format.

#include "drill/report.h"
#include "lab/journal/journal.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>

namespace halab::links {

enum class Kind {
    Step, ///< of an exercise; the lab plays the steps before it
    Cluster, ///< of one's own, from its start
    Moment, ///< of a simulated run
    Finding, ///< of a drill: its whole run
};

using Files = std::map<std::string, std::string>; ///< as RecordedLab::files: "lab.yaml", "../../conf/rules.yml"

struct Link {
    Kind kind = Kind::Step;
    Files files = {}; ///< none: the exercise of HA Lab that the journal names
    lab::journal::Journal journal = {};
    std::string step = {}; ///< the id, of Kind::Step
    lab::journal::Place until = {}; ///< of the other kinds
    std::uint64_t digest = 0; ///< of the trace up to there, where the link was made
    lab::drill::Finding finding = {}; ///< only its headline and its story. Nothing shows that they are true
};

inline constexpr std::size_t lettersMax = 32'000; ///< of a link; a longer one is passed on as a file
inline constexpr std::size_t fileLettersMax = 500'000;
inline constexpr std::size_t unpackedMax = 8UL * 1024 * 1024;
inline constexpr std::size_t filesMax = 200, pathBytesMax = 200, nodesMax = 60, entriesMax = 50'000;
inline constexpr std::size_t storyLinesMax = 100, sentenceBytesMax = 1000;
inline constexpr std::uint64_t eventsMax = 2'000'000;
inline constexpr std::chrono::hours labTimeMax{6};
inline constexpr std::chrono::seconds workMax{60}; ///< that the machine computes to reach the link's moment

} // namespace halab::links
