#pragma once

// One lab being worked on: a world, its nodes and the runner of its exercise. The window and
// the command line both drive this, and see it through snapshot() and the trace only.
//
// Lives on one thread (the engine thread in the window).

#include "base/result.h"
#include "host/http/message.h"
#include "host/world.h"
#include "exercise/controls.h"
#include "exercise/lab_command.h"
#include "exercise/node_state.h"
#include "exercise/design_edit.h"
#include "lab/saved_run.h"
#include "exercise/lab_part.h"

#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

inline constexpr double speedMin = 0.1, speedMax = 50; ///< what a lab's time may be asked to run at
inline constexpr long long seedMax = std::numeric_limits<long long>::max();

struct SessionOptions {
    std::string labFolder = {};            ///< labs/NAME, holding lab.yaml
    std::string runtime = "loopback"; ///< or "simulated", or "binaries"
    std::vector<std::string> binaries = {}; ///< folders in which to look for real programs before the PATH
    std::string timing = {};         ///< empty = the lab's first
    std::uint64_t seed = 0;           ///< 0 = the lab's
    bool hidesByChance = false;       ///< without a seed, what a lab hides by its seed is another each time
    double speed = 1;
    bool headless = false;    ///< no window: checks about it are left out
    Controls controls = Controls::Window;
    Reach reach = Reach::Lab; ///< beyond the lab only where the student has agreed
    bool openToPages = false; ///< web pages of every origin may talk to the nodes, as to the originals
    bool solveCounts = false; ///< solved steps keep their points (a lab is graded, not a student)
    SavedRun resume = {};     ///< the steps that are done already: the lab plays them again
    bool labPauses = false;   ///< time stands still where the exercise has something to say
    bool records = false;     ///< all of it is taken down, for recording()
    /// True while a journal from before release 1.4 is replayed. Its cluster got no stand-ins, and its undo took back
    /// only gestures.
    bool usesLegacyEditing = false;
    MachineClocks clocks = {}; ///< Those of a loopback lab.
    std::function<void(const Event&)> listener = {}; ///< hears the trace from before the first node starts, but no secrets
    LabPart part = LabPart::Long; ///< SavedRun::part of `resume` takes precedence.
};

/// Where time is to stand still by itself.
enum class RunUntil {
    Nothing,
    NextEvent,    ///< one that matters to somebody who watches, or a message that leaves
    Notification, ///< one leaves an Alertmanager
    Decision,     ///< an Alertmanager decides to send or not to
    Scene,        ///< the demo has its next scene
    Check,        ///< a check of the exercise passes or fails
};

struct DemoStart {
    bool isStepBegun = false; ///< Somebody has acted in the current step, so its solution may no longer work.
    int repeatedStep = -1; ///< The step to which the demo has just returned. If it fails again, it is skipped.
};

/// What the driver of a demo must do to reach the next scene, besides letting lab time run.
struct DemoMove {
    enum class Kind { Wait, SolveStep, SkipStep, ReturnToStep };

    Kind kind = Kind::Wait;
    int step = -1; ///< For Kind::ReturnToStep.
};

struct DesignState;
struct Exercise;
struct PostedAlert;
struct Snapshot;
class Runner;

/// What a node runs with: as it is now, and as the lab gave it.
struct NodeSettings {
    struct File {
        std::string path, text, given;
    };
    std::vector<File> files;
    std::vector<std::string> flags, givenFlags; ///< "--cluster.peer-timeout=15s"
};

class Session {
public:
    /// Loads the lab, makes its world and starts its nodes. Errors are those of the lab's file
    /// (file:line:column) or of the world.
    static Result<std::unique_ptr<Session>> open(SessionOptions options);
    /// The same with an exercise that is loaded already.
    static Result<std::unique_ptr<Session>> open(SessionOptions options, Exercise exercise);
    virtual ~Session() = default;

    virtual World& world() = 0;
    /// Whether an event would tell what the student has to find out: it is not to be shown.
    virtual bool isSecret(const Event& event) const = 0;
    virtual Time startedAt() const = 0;
    virtual Snapshot snapshot() = 0;

    /// Lets time run at this speed (0: not at all) and stand still at the very event that is asked for.
    virtual void run(double speed, RunUntil until) = 0;
    virtual void setLabPauses(bool on) = 0;
    /// The guide keeps a finished step in sight until the student goes on. Then one of the lab's pauses comes before
    /// each step whose clock would run meanwhile (PauseView::beforeStep).
    virtual void setWaitsForReader(bool on) = 0;
    /// Makes the lab pause for the scenes of a demo (Snapshot::scenes), or ends that if `start` is std::nullopt.
    virtual void setDemo(const std::optional<DemoStart>& start) = 0;
    /// Returns what leads to the demo's next scene. LessonController::continueDemo() carries it out.
    virtual DemoMove takeDemoMove() = 0;

    /// Does something to a node or a link (faults.h). Unknown names and what cannot be done now (start what runs) are errors.
    virtual Status perform(const LabCommand& command, Actor by) = 0;

    /// One request to a node's public HTTP API, sent from the student's own host; `timeout` is of the lab's time.
    /// Returns its number for cancelRequest; 0 where it was answered at once.
    using Answer = std::function<void(Result<http::Response>)>;
    virtual std::uint64_t request(const std::string& node, http::Request request, Duration timeout, Answer answer) = 0;
    /// Closes the connection, which tells the node; the answer then does not come. Unknown numbers are ignored.
    virtual void cancelRequest(std::uint64_t number) = 0;

    /// Fires an alert (runner/posted_alerts.h) as a Prometheus would: it is told again and again until it ends, or until
    /// resolve(). `done` hears when all have taken it, or what the first one said that did not; it goes on in any case.
    virtual Result<std::uint64_t> fire(const PostedAlert& alert, std::function<void(Status)> done) = 0;
    virtual Status resolve(std::uint64_t alert) = 0;

    // The guide.
    virtual void opened(const std::string& what) = 0; ///< "alertmanager-1/silences"
    virtual void answer(const std::string& questionId, const std::string& value) = 0;
    virtual Status showHint(std::size_t index) = 0;
    /// Does the current step's `solve` actions; the verdict comes from the checks.
    virtual Status solveStep() = 0;
    /// Does what the current step offers as a button (`play`): an alert that somebody posts, for instance.
    virtual Status play() = 0;
    /// Does what the exercise offers to try in another run (Exercise::forks), by its place there.
    virtual Status tryFork(std::size_t index) = 0;
    /// `play` of a step with rounds goes on to this one.
    virtual void beginRound(const std::string& name, const std::string& title) = 0;
    virtual bool isSolving() const = 0;
    /// The lab still plays the finished steps of SessionOptions::resume.
    virtual bool isResuming() const = 0;
    virtual std::string solveError() const = 0; ///< why the solving, or the lab's setup, gave up; empty if it did not
    /// Goes on to the next step without this one's points.
    virtual Status skipStep() = 0;

    // Of a cluster to play with (Exercise::isCluster); an exercise answers with a sentence.

    /// Changes its nodes, links, machines or zones. Returns the name of what was added, or that something went to.
    virtual Result<std::string> redesign(const DesignEdit& change, Actor by) = 0;
    /// Returns the design from which the running nodes are derived. An exercise has one too, without a history.
    /// `pendingEdits` are typed changes that no node has got yet. They are applied to the returned design only.
    virtual DesignState designState(const std::vector<LabCommand>& pendingEdits) const = 0;
    /// The design as it is now, with the lab's timing as a preset, as the files of a lab folder: "lab.yaml", "conf/alertmanager.yml".
    virtual std::map<std::string, std::string> asLabFiles() const = 0;

    /// The run so far as the bytes of a file (recording/recording.h), where the options asked for it. `journal`: what came
    /// in from outside, as JSON, if somebody has written it; empty = nobody has.
    virtual Result<std::string> recording(const std::string& /*journal*/)
    {
        return fail(ErrorKind::Unsupported, "this run is not recorded");
    }

    virtual const Exercise& exercise() const = 0;
    virtual const Runner& runner() const = 0; ///< for who waits: cheaper than a snapshot

    virtual NodeSettings settings(const std::string& node) const = 0;
    /// The mounted configuration of a node as it is now (file name → text).
    virtual std::vector<std::pair<std::string, std::string>> configuration(const std::string& node) const = 0;
};

} // namespace halab::lab
