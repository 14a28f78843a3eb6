#pragma once

// The content of a share link, which is encoded in a URL fragment: a lab, a seed and the actions performed in it.
// Replaying it in the simulated world reproduces the same run. docs/runs.md describes this format.

#include "drill/report.h"
#include "host/trace_digest.h"
#include "lab/journal/journal.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>

namespace halab::share {

enum class ShareLinkKind {
    Step, ///< The link opens an exercise at a given step. The earlier steps are solved automatically.
    Cluster, ///< The link opens a user's own cluster and runs it from the beginning.
    Moment, ///< The link opens a simulated run at a given point in time.
    /// The link opens a finding of the failure drill, with the complete simulated run in which the finding occurred.
    Finding,
};

/// The contents of the lab files embedded in a share link, keyed by path. Paths look like "lab.yaml" or
/// "../../conf/rules.yml", as in RecordedLab::files.
using LinkFiles = std::map<std::string, std::string>;

struct ShareLink {
    ShareLinkKind kind = ShareLinkKind::Step;
    /// The lab files embedded in the link. If empty, the link refers to the built-in exercise named in `journal`.
    LinkFiles files = {};
    lab::journal::Journal journal = {};
    std::string stepId = {}; ///< The ID of the exercise step that the link opens. Only used by ShareLinkKind::Step.
    /// The position in the recorded run at which the link's replay stops. Unused if the link only opens an exercise
    /// step (ShareLinkKind::Step).
    lab::journal::JournalPosition until = {};
    /// A hash of the lab's event trace at the end of the replay. It was computed when the link was created.
    std::uint64_t traceDigest = 0;
    int digestVersion = traceDigestVersion;
    /// The drill finding that the link shares. Only its headline and its story (the account of what happened) are set.
    /// They come from the link's creator, and are not verified.
    drill::DrillFinding finding = {};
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

} // namespace halab::share
