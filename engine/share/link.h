#pragma once

// The content of a share link, which is encoded in a URL fragment: a lab, a seed and the actions performed in it.
// Replaying it in the simulated world reproduces the same run. docs/links.md describes the format.

#include "drill/report.h"
#include "lab/journal/journal.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>

namespace halab::links {

enum class ShareLinkKind {
    Step, ///< A step of an exercise. The lab solves the steps before it.
    Cluster, ///< The link opens a user's own cluster and runs it from the beginning.
    Moment, ///< A point in time of a simulated run.
    Finding, ///< A drill finding, with its complete run.
};

/// Maps paths to contents, like RecordedLab::files. Paths look like "lab.yaml" or "../../conf/rules.yml".
using LinkFiles = std::map<std::string, std::string>;

struct ShareLink {
    ShareLinkKind kind = ShareLinkKind::Step;
    /// The lab files embedded in the link. If empty, the link refers to the built-in exercise named in `journal`.
    LinkFiles files = {};
    lab::journal::Journal journal = {};
    std::string stepId = {}; ///< The ID of the exercise step that the link opens. Only used by ShareLinkKind::Step.
    /// The position at which the replay stops. Not used by ShareLinkKind::Step.
    lab::journal::JournalPosition until = {};
    /// The digest of the trace at the end of the replay, as computed by the link's creator.
    std::uint64_t traceDigest = 0;
    /// The drill finding that the link shares. Only its headline and its story (the account of what happened) are set.
    /// They come from the link's creator, and are not verified.
    lab::drill::DrillFinding finding = {};
};

/// The maximum length of a share link, in characters. A longer link is shared as a file.
inline constexpr std::size_t linkLengthMax = 32'000;
/// Limit on the characters of a link that is shared as a file.
inline constexpr std::size_t linkFileLengthMax = 500'000;
inline constexpr std::size_t unpackedBytesMax = 8UL * 1024 * 1024;
inline constexpr std::size_t filesMax = 200, pathBytesMax = 200, nodesMax = 60, journalEntriesMax = 50'000;
/// Limits for a drill finding in a link: the number of lines that describe what happened, and the size in bytes of each
/// of its texts.
inline constexpr std::size_t storyLinesMax = 100, sentenceBytesMax = 1000;
/// Limit on the trace events of a replay.
inline constexpr std::uint64_t eventsMax = 2'000'000;
/// Limit on the simulated time of a replay.
inline constexpr std::chrono::hours labTimeMax{6};
inline constexpr std::chrono::seconds computeTimeMax{60}; ///< Limit on the real time that a replay may take.

} // namespace halab::links
