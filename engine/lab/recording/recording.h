#pragma once

// A run of a lab as it lies in a file: the lab itself, all that happened, what the checks had seen, and how the picture
// looked. It opens on any machine, and is judged again from the file alone.
//
// docs/recordings.md has the format; recorder.h writes it.

#include "base/result.h"
#include "exercise/cluster_view.h"
#include "exercise/exercise.h"
#include "exercise/verdict.h"
#include "host/disk.h"
#include "lab/runner/order.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace halab::lab {

using SharedText = std::shared_ptr<const std::string>;

/// The lab, and how it was opened.
struct RecordedLab {
    std::string id, title;
    std::string runtime, timing;
    std::uint64_t seed = 0;
    bool isCluster = false; ///< one to play with, where nothing is judged
    bool headless = false, solveCounts = false; ///< see SessionOptions
    Time startedAt = zeroTime;
    std::map<std::string, std::string>
        files; ///< by their paths as seen from the lab's folder: "lab.yaml", "../../conf/…"
};

/// An event as it came. A secret one is what the student had to find out.
struct HeardEvent {
    Event event;
    bool isSecret = false;
};

/// What Evidence answers from here on.
struct Fact {
    enum class Of { State, Role, Guest, Delay, Late, Speed };

    Of of = Of::State;
    std::string about; ///< a node, a role, an address, a time
    std::optional<std::string> is;
};

/// What a node's API had answered to a check; without a body: nothing yet.
struct FactOfApi {
    std::string node, path;
    Time askedAt = zeroTime;
    int status = 0;
    bool isJson = false;
    SharedText body;
};

/// What a node is given from here on.
struct FactOfNode {
    std::string node;
    std::map<std::string, std::string> files;
    std::vector<std::string> flags;
};

/// The checks looked at everything, and this many of the events that follow came of it.
struct Look {
    Time at = zeroTime;
    std::size_t events = 0;
};

/// How the picture changed.
struct ViewChange {
    Time at = zeroTime;
    double speed = 1; ///< by which time ran
    std::vector<NodeView> nodes;
    std::vector<std::string> gone; ///< nodes
    std::vector<LinkView> links; ///< all of them; empty = as before
    std::vector<AnswerView> answers;
    std::optional<SiteView> site = {}; ///< none = as before
};

using RecordedEntry = std::variant<HeardEvent, Fact, FactOfApi, FactOfNode, Look, Order, ViewChange>;

/// What the run had come to when it was saved.
struct RecordedResult {
    Time at = zeroTime;
    int score = 0, scoreMax = 0;
    bool isFinished = false;
    Verdict verdict = Verdict::Unknown;
    bool isCut = false; ///< the run went on, but a recording has no more room
    std::string journal = {}; ///< what came in from outside, as JSON (journal/journal.h); empty = nobody wrote it
};

struct Recording {
    static constexpr int version = 1;
    static constexpr std::size_t fileBytesMax = 64UL * 1024 * 1024;

    RecordedLab lab;
    std::vector<RecordedEntry> entries;
    RecordedResult result;

    Duration length() const { return result.at - lab.startedAt; }
};

/// Whether a file that begins so is a recording.
inline constexpr std::size_t beginBytes = 4096;
bool looksLikeRecording(std::string_view begin);

/// The whole file. The error is a sentence that says whether it is none of ours, damaged, or from a later version.
Result<Recording> readRecording(std::string_view bytes);
Result<Recording> readRecordingFile(const Disk& disk, const std::string& path);

/// The exercise as it was played.
Result<Exercise> exerciseOf(const RecordedLab& lab);

/// The files of the lab as they have to lie beside each other to be opened: "labs/silence-sync/lab.yaml", "conf/…".
std::map<std::string, std::string> layoutOf(const RecordedLab& lab);
std::string labFolder(const RecordedLab& lab); ///< "labs/silence-sync"

} // namespace halab::lab
