#pragma once

// The data model and the reader of a recording file: the lab itself, all events, the values that the checks read, and
// the changes of the topology view. A recording opens on any computer and can be graded again from the file alone.
//
// docs/runs.md describes the format, while recorder.h writes it.

#include "base/result.h"
#include "exercise/cluster_view.h"
#include "exercise/exercise.h"
#include "exercise/lab_part.h"
#include "exercise/verdict.h"
#include "host/disk.h"
#include "lab/runner/runner_command.h"
#include "lab/saved_run.h"

#include <cstdint>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace halab::lab {

using SharedText = std::shared_ptr<const std::string>;

/// The lab of a recording, and the session options with which it ran.
struct RecordedLab {
    std::string id, title;
    std::string runtime, timing;
    std::uint64_t seed = 0;
    bool isCluster = false; ///< True for a user's own cluster, which has no checks.
    /// The session options of the recorded run. If `headless` is true, checks about the GUI are skipped. If
    /// `solveCounts` is true, automatically solved steps still earn points.
    bool headless = false, solveCounts = false;
    bool reopensChecks = true; ///< False for release 1.1 and earlier; see GradingRules.
    bool restartsDeadlines = true; ///< False for release 1.4 and earlier.
    bool countsFromLastAttempt = true; ///< False for release 1.5 and earlier.
    LabPart part = LabPart::Long;
    EarlierAttempts earlierAttempts = {};
    Time startedAt = zeroTime;
    std::map<std::string, std::string>
        files; ///< The lab's file contents, keyed by path relative to the lab folder: "lab.yaml", "../../conf/…".
};

/// A trace event in a recording. `isSecret` marks an event that was hidden because the student was meant to discover
/// it.
struct RecordedEvent {
    Event event;
    bool isSecret = false;
};

/// A recorded value that the exercise's checks read through Evidence, such as a node's state. It applies from this
/// point of the recording on.
struct EvidenceFact {
    /// The kind of recorded value: a node's state (State), the node that has a role (Role), whether a peer is outside
    /// the lab (Guest), the polling delay (Delay), the timer lag (Late), or the lab's speed (Speed).
    enum class Kind { State, Role, Guest, Delay, Late, Speed };

    Kind kind = Kind::State;
    /// What the exercise's check asked about when it read this value. Depending on `kind`, it is a node name, a role,
    /// an address or a time.
    std::string argument;
    std::optional<std::string> value;
};

/// An API response that a check read. A null `body` means that there was no response yet.
struct RecordedApiResponse {
    std::string node, path;
    Time requestedAt = zeroTime;
    int status = 0;
    bool isJson = false;
    SharedText body;
};

/// A recording entry with a node's configuration files and flags. They apply from this point of the recording on.
struct RecordedNodeConfig {
    std::string node;
    std::map<std::string, std::string> files;
    std::vector<std::string> flags;
};

/// A recording entry that marks one evaluation of all exercise checks. That evaluation caused the next `eventCount`
/// events in the recording.
struct RecordedEvaluation {
    Time at = zeroTime;
    std::size_t eventCount = 0;
};

/// The difference between a snapshot and the previous one.
struct ViewChange {
    Time at = zeroTime;
    double speed = 1; ///< Speed of the lab's clock.
    /// Nodes that are new or changed.
    std::vector<NodeView> nodes;
    std::vector<std::string> removedNodes;
    std::vector<LinkView> links; ///< The complete list of links between nodes, or an empty list if no link has changed.
    std::vector<ResponseView> responses;
    std::optional<SiteView> site = {}; ///< The new state of the machines and zones, or std::nullopt if it is unchanged.
};

using RecordedEntry = std::variant<RecordedEvent, EvidenceFact, RecordedApiResponse, RecordedNodeConfig,
    RecordedEvaluation, RunnerCommand, ViewChange>;

/// The result of the run at the time it was saved.
struct RecordedResult {
    Time at = zeroTime;
    int score = 0, scoreMax = 0;
    bool isFinished = false;
    ExerciseVerdict verdict = ExerciseVerdict::Unknown;
    bool isTruncated = false; ///< True if release 1.6 or earlier cut off the end of a long run.
    std::string journal = {}; ///< The run's inputs as JSON (journal/journal.h); empty if it had no journal.
};

class RecordingReader;

/// The entries of a recording, as a range. Each iteration decodes them from the compressed file again, because the
/// entries of a long run do not fit into memory.
class RecordedEntries {
public:
    /// An input iterator. The entry that it points to is valid until it is incremented.
    class Iterator {
    public:
        explicit Iterator(std::string_view file);

        const RecordedEntry& operator*() const { return *m_entry; }
        Iterator& operator++();
        bool operator==(std::default_sentinel_t) const { return !m_entry; }

    private:
        std::shared_ptr<RecordingReader> m_reader;
        std::optional<RecordedEntry> m_entry;
    };

    RecordedEntries() = default;
    /// `file` must be a valid recording.
    explicit RecordedEntries(SharedText file)
        : m_file(std::move(file))
    {
    }

    const std::string& file() const { return *m_file; }
    Iterator begin() const { return Iterator(*m_file); }
    static std::default_sentinel_t end() { return {}; }

private:
    SharedText m_file = std::make_shared<const std::string>();
};

struct Recording {
    static constexpr int version = 1;

    RecordedLab lab;
    RecordedEntries entries;
    RecordedResult result;

    Duration length() const { return result.at - lab.startedAt; }
};

/// The number of leading bytes that looksLikeRecording() needs.
inline constexpr std::size_t recordingPrefixBytes = 4096;
bool looksLikeRecording(std::string_view prefix);

/// Parses a recording file. Returns a user-facing error if the file is not a recording, is damaged, or comes
/// from a newer version.
Result<Recording> readRecording(std::string_view bytes);
Result<Recording> readRecordingFile(const Disk& disk, const std::string& path);

/// Loads the exercise from the recorded files, with the recorded timing.
Result<Exercise> exerciseOf(const RecordedLab& lab);

/// Returns the lab's files by the paths that the loader expects: "labs/silence-sync/lab.yaml", "conf/…".
std::map<std::string, std::string> layoutOf(const RecordedLab& lab);
/// Returns the path in layoutOf() of the lab's file `path`, or std::nullopt if that path leads outside the layout.
std::optional<std::string> layoutPathOf(const RecordedLab& lab, const std::string& path);
std::string labFolder(const RecordedLab& lab); ///< Returns the lab's folder in layoutOf(), e.g. "labs/silence-sync".

} // namespace halab::lab
