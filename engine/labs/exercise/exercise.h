#pragma once

// An exercise as its file (labs/NAME/lab.yaml) describes it, for one of its timings: plain
// values. Durations are those of the chosen timing; node configurations are final texts.

#include "base/result.h"
#include "base/time.h"
#include "exercise/action.h"
#include "exercise/controls.h"
#include "exercise/event_pattern.h"
#include "exercise/lab_part.h"
#include "exercise/node_state.h"
#include "exercise/predicate.h"
#include "exercise/step_display.h"
#include "exercise/step_kind.h"
#include "exercise/storyboard.h"
#include "exercise/translation.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// What a node cannot send to another one, from the start.
enum class Blocked { All, Udp };

struct NodeSpec {
    std::string name;
    NodeKind kind = NodeKind::Receiver;
    std::vector<std::string> arguments; ///< real flags, "--cluster.peer=alertmanager-1:9094"
    std::map<std::uint16_t, std::uint16_t> publish; ///< container port → port on 127.0.0.1
    std::map<std::string, std::string> files; ///< path in the container → text, of this timing
    std::map<std::string, std::string> originalFiles; ///< the same, as the author wrote them
    std::map<std::string, std::string> sources; ///< path in the container → path beside lab.yaml
    std::map<std::string, std::string> environment; ///< variables that its program sees
    std::uint16_t webPort = 0; ///< of its HTTP API, inside the lab
    bool start = true; ///< from the beginning
    std::vector<std::string> names = {}; ///< by which the others reach it, too: see nodes/names.h
    std::string machine = {}; ///< with which it fails; empty = not said. See also localhostOf()
    std::string plays = {}; ///< whom it stands in for: "hooks.slack.com"; empty = nobody
    bool hasGenericName = false; ///< True for a mock whose name says nothing about the receivers that it serves.
    bool sharesDisk = false; ///< its data lie on one disk with those of all others that say so
    bool isWatched = false; ///< the linter wants an alert about its program
    std::map<std::string, Blocked> blocked = {}; ///< by the other node's name
    bool hasOwnLocalhost = false; ///< a container or a pod: it does not share localhost with the others of its machine
    bool hasVolume = true; ///< its data outlast a stop, a restart and its machine's failure. A kill never loses them
    bool mayShareMachine = false; ///< its place is not known: it may run on one machine with another such node
    bool isInvented = false; ///< HA Lab added it to a deployment that has no such node
    Duration replay{}; ///< of a Prometheus: so long it is not ready when it starts with data
    std::vector<std::string> originalArguments = {}; ///< `arguments` without those of the timing. Set by the loader.
    /// Addresses that the node scrapes but cannot reach in the real deployment. They get no mock.
    std::vector<std::string> unreachable = {};
    bool isDerived = false; ///< True for a mock that withMocks() added. It is not part of the design.
};

/// Returns the node with this name, or nullptr.
template <class Nodes> auto* findNodeByName(Nodes& nodes, const std::string& name)
{
    const auto found = std::ranges::find(nodes, name, &NodeSpec::name);
    return found == nodes.end() ? nullptr : &*found;
}

/// Nodes with the same text are localhost to each other.
std::string localhostOf(const NodeSpec& node);

struct MachineSpec {
    std::string name;
    std::string zone = {}; ///< empty = not said
    std::string address = {}; ///< The IP address of the real machine, for exports. May be empty.

    bool operator==(const MachineSpec&) const = default;
};

/// What fails together: the nodes of a machine, and the machines of a zone. Both may be empty.
struct Site {
    static constexpr std::size_t machinesMax = 1000, zonesMax = 100, nameBytesMax = 253;

    std::vector<MachineSpec> machines = {};
    std::vector<std::string> zones = {};

    const MachineSpec* machine(const std::string& name) const; ///< nullptr: there is none
    /// Whether it has such a zone or machine. The error names those that it has.
    Status has(bool isZone, const std::string& name) const;
    /// With the machines that only nodes name, and the zones that only machines name, behind the others.
    Site completedBy(const std::vector<NodeSpec>& nodes) const;
    bool operator==(const Site&) const = default;
};

/// How a check's predicate has to hold over the time after its step's anchor.
struct Temporal {
    /// A window of at least this length only waits for the student. It is not displayed, and restarts with each action.
    static constexpr std::chrono::minutes studentWindowMin{10};

    enum class Kind {
        Once, ///< as soon as it holds; no clock
        Eventually, ///< at some moment within `to`
        Always, ///< at every moment until `to`
        Never, ///< at no moment until `to`
        Count, ///< occurrences between `from` and `to` are at least min and at most max; none outside
    };
    Kind kind = Kind::Once;
    Duration from{}, to{};
    int min = 1, max = 1;
    Duration apartMin{}, apartMax{}; ///< of Count: between the first and the last of them; 0 = whatever
    Duration tolerance{}; ///< added at both ends
};

/// What is said while a check has not passed: the first whose condition holds.
struct Feedback {
    PredicatePtr when; ///< none: in any case
    std::string say;
    bool isProgress = false; ///< True if `say` reports that the student is on the right way, and only has to wait.
    bool advisesRetry = false; ///< True if `say` tells the student to try the step again.
    bool namesRetryAction = false; ///< True if it does so with {{do again}}, which each interface words itself.
};

struct Check {
    std::string id;
    std::string title;
    int points = 0;
    PredicatePtr predicate;
    Temporal temporal;
    std::vector<std::string> runtimes; ///< empty = all of the exercise's
    bool skipHeadless = false; ///< it is about the window
    bool isOnlyHeadless = false; ///< True if only scripts and `halab grade` judge it, in place of a skipped check.
    bool guard = false; ///< holds already before the student acts
    std::string pass;
    std::vector<Feedback> feedback;
    std::string say; ///< of an invariant: the warning
    std::string round = {}; ///< the one that it judges; empty = its step has none
};

struct Hint {
    std::string say;
    int cost = 0;
    Duration after{}; ///< in the step
    int afterAttempts = 0; ///< failed ones; 0 = by time
    bool showsLine = false; ///< True if the editor marks the setting to change only after this hint.
};

/// Time stands still at the first event that fits, while its step is the current one.
struct Pause {
    EventPattern on;
    PredicatePtr when; ///< it happens only where this is true then; none: always
    std::string say;
    std::optional<std::string> demoCaption = {}; ///< See Narration::demoCaption.
};

/// One of several times that a step does the same, with something else missing each time.
struct Round {
    std::string name;
    std::string title; ///< "prometheus-1 stopped"
};

/// “What if”: the run once more from the beginning of a step, with something else done in it.
struct Fork {
    std::string title;
    std::string say; ///< what to look at; may be empty
    std::string from; ///< the step
    std::vector<Action> actions;
    Duration lasts{}; ///< 0 = until its actions have had their effect
};

/// A “What if” for each value of one setting, which the nodes have from their first start.
struct Slider {
    static constexpr std::size_t valuesMax = 21;

    Fork fork;
    std::vector<std::string> nodes;
    std::string flag; ///< without dashes; empty: it is in a file
    std::string file, path;
    std::vector<std::string> values; ///< durations, as they are written
    std::size_t start = 0; ///< the value that the lab has itself, else the first

    /// "--cluster.peer-timeout", "group_interval".
    std::string setting() const { return flag.empty() ? path.substr(path.rfind('.') + 1) : "--" + flag; }
};

/// The rules of a step that has a goal and no instructions: “moves” and “lost” in lab.yaml.
struct Challenge {
    static constexpr char silence[] = "silence"; ///< the move that creates, changes or expires one

    bool countsLines = false; ///< changed ones, in files and flags; else actions
    int fewest = 0; ///< that are known to reach the goal
    int most = 0; ///< 0 = any number
    std::vector<std::string> only; ///< the moves that are allowed, by their words; empty = all
    std::vector<std::string> spared; ///< nodes that no move may touch, nor their links and machines
    std::vector<Feedback> lost; ///< as soon as one of them is true
    std::vector<Feedback> ways = {}; ///< The known solutions. The first whose condition holds explains a win.
};

/// How a student does a step in a node's web page. Parsed from the `browser` key of a step.
struct BrowserWay {
    std::vector<std::string> nodes = {}; ///< Nodes or roles. The first one that is known has the page.
    std::string page = {}; ///< Relative to the node's URL.
    std::string text = {};
    bool plays = false; ///< The lab presses the step's button for a student who works from outside.
};

struct Step {
    std::string id, title, text;
    StepKind kind;
    std::string production;
    std::optional<EventPattern> anchor; ///< none: the moment the step becomes current
    std::vector<Action> solve;
    std::vector<Check> checks;
    std::vector<Hint> hints;
    std::string playTitle; ///< of a button that does what is in `play`, as often as it is pressed; empty = none
    std::vector<Action> play;
    std::vector<Pause> pauses;
    std::vector<Round> rounds; ///< that `play` goes through; each has checks of its own
    std::optional<EventPattern> roundAnchor; ///< from which their clocks run
    std::optional<TopologyDisplayOptions> picture = {}; ///< none: as the exercise says
    std::optional<StepEvidence> evidence = {}; ///< std::nullopt derives it from the nodes and from `picture`
    std::string evidenceSubject = {}; ///< The value of `log`, `alert` or `silence` in `evidence`.
    std::optional<Slider> slider = {}; ///< offered once the step is done
    std::optional<Challenge> challenge = {}; ///< of the kind "challenge"
    std::vector<StepChart> charts = {};
    std::string takeaway = {}; ///< The lesson of the step, shown once it is done. May be empty.
    std::string tryCommand = {}; ///< A shell command that works on the running lab's published ports. May be empty.
    std::string tryLook = {}; ///< What to look for in the output of `tryCommand`. May be empty.
    BrowserWay browser = {};
    StepStage stage = {};
    StepDemo demo = {};
    std::vector<std::string> highlightedNodes = {}; ///< The nodes or roles that are framed once the step has passed.
    std::optional<Storyboard> storyboard = {}; ///< std::nullopt selects the default scenes.
    std::optional<LabPart> onlyIn = {}; ///< The only part that has this step. Parsed from the `only` key.
    std::vector<Action> preparation = {}; ///< What the lab does when the step begins, before the student may act.
};

struct Narration {
    EventPattern on;
    PredicatePtr when; ///< it is said only where this is true then; none: always
    std::string say;
    bool once = true;
    /// The caption in a demo. std::nullopt selects the default, and an empty string leaves the scene out.
    std::optional<std::string> demoCaption = {};
};

struct Variable {
    std::string name;
    std::vector<std::string> pool;
    bool bySeed = false; ///< else the first
    std::string like; ///< of another variable: the value at the same place as its
};

/// What the card at the end of a lab shows. Parsed from `finish.card`.
struct CardSpec {
    static constexpr std::size_t runsMax = 3;

    struct Run {
        std::string step, title;
    };

    std::string sentence, description;
    std::vector<Run> runs; ///< Empty if the lab has no card.
};

struct Incident;

/// A recording is graded again by the rules of the release that made it.
enum class GradingRules {
    Release11, ///< Checks neither reopen nor wait for peers.
    Release14, ///< The student's actions restart only deadlines without a countdown.
    Release15, ///< A deadline counts from the first attempt, even if the student has taken that back.
    Current,
};

struct Exercise {
    std::string file, folder;
    std::string text; ///< of lab.yaml
    std::map<std::string, std::string> material; ///< the other files that it was read from, as lab.yaml names them
    std::string id, title, locale = "en", level = "beginner";
    int minutes = 5;
    std::vector<std::string> objectives;
    std::vector<std::string> runtimes;
    std::uint64_t seed = 1;

    std::vector<std::string> timings; ///< all, in file order
    std::string timing; ///< the one that this value is for
    std::map<std::string, std::string> values; ///< of the timing, for {{texts}}

    std::vector<std::string> expected; ///< what is wrong with the lab on purpose: rules of `halab check`
    std::vector<Variable> variables;
    std::vector<NodeSpec> nodes;
    Site site; ///< the loader has completed it
    bool hasRealIntervals = false; ///< True if an export must keep the intervals and releases of the nodes.
    std::vector<Action> setup; ///< done before the first step; the student finds out
    std::shared_ptr<const Incident> incident; ///< nullptr unless lab.yaml has `incidents`.
    std::vector<Check> ready, invariants;
    std::vector<Narration> narration;
    std::vector<Step> steps;
    TopologyDisplayOptions picture; ///< of the steps that say nothing about it
    LabPart part = LabPart::Long; ///< The part to which `steps` belong.
    std::set<LabPart> otherParts; ///< The parts that offer more steps after this one.
    std::vector<Check> omittedChecks; ///< Those of the steps that `part` lacks. A preparation may wait for them.
    bool offersExport = false; ///< True if a step of any part tests the cluster in rounds.
    std::string finishText;
    CardSpec card;
    LabDemo demo;
    std::vector<Fork> forks; ///< offered at the end
    int passPoints = 70;
    std::vector<SourceText> texts; ///< all that a reader sees
    std::vector<SourceText> eventKinds; ///< Each event kind that lab.yaml names, for `halab lint`.
    GradingRules gradingRules = GradingRules::Current;
    TranslationPtr translation; ///< of these, where somebody reads another language
    std::string translationFault; ///< why it is not there although its file is
    Controls controls = Controls::Window;

    /// In the reader's language. What the file says stays what answers, checks and saved runs go by.
    const std::string& shown(const std::string& text) const
    {
        return translation ? translation->translate(text) : text;
    }

    /// Without steps: a cluster to play with, which is never finished and has no score.
    bool isCluster() const { return steps.empty(); }
    /// Its one step has a goal, and no instructions.
    bool isChallenge() const { return steps.size() == 1 && goal() != nullptr; }
    /// Returns the last step if it has the kind `challenge`, or nullptr.
    const Step* goal() const { return !steps.empty() && steps.back().challenge ? &steps.back() : nullptr; }
    bool isCheckOfGoal(const Check& check) const;
    /// What it does before the first step depends on the seed.
    bool hidesBySeed() const;
    /// Returns true if the picture of at least one step has this part.
    bool showsInAnyStep(bool TopologyDisplayOptions::*part) const;
    const NodeSpec* node(const std::string& name) const;
    const Check* check(const std::string& id) const; ///< of the steps
    const Question* question(const std::string& id) const; ///< nullptr: nobody asks that
    /// A variable's value for a seed; nullptr-like empty where there is none.
    std::string variable(const std::string& name, std::uint64_t seed) const;
};

/// Whether what is made for these runtimes can be played on this one. The real programs do what is made for loopback.
bool runsOn(const std::vector<std::string>& runtimes, const std::string& runtime);

/// Names that stand for a node which is only known while the exercise runs.
/// - stopped: the node whose stop (or kill) anchored a step last
/// - survivor: the other node of the same kind
/// - sender: the Alertmanager whose firing notification arrived first after that
/// - not-sender: the other Alertmanager
/// - any: each node that the predicate can be asked of, one is enough
/// - first, second: the Alertmanager that has this place in the cluster now
/// - holder: the node that the last check with `exactly` found
/// - elected: the sender whose samples a store has chosen last
bool isRole(std::string_view name);
/// Of the last four a node may have the name itself: they came after labs were written.
bool canNameNode(std::string_view role);

} // namespace halab::lab
