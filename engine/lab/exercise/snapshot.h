#pragma once

// What the window (and `halab run`) shows of a running lab: immutable values, made on the
// engine thread up to 25 times a second, folded from the trace and the nodes' own HTTP
// answers. Nothing here points into the engine.

#include "base/time.h"
#include "host/trace.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

enum class NodeKind { Prometheus, Alertmanager, Receiver, Target, Balancer, Store, Kubernetes };
enum class NodeState { Starting, Settling, Running, Stopping, Stopped, Killed, Paused, Failed };

std::string_view nodeStateName(NodeState state); ///< "settling"

struct NodeView {
    static constexpr int unknown = -1; ///< a count that a watched server did not tell

    std::string name;
    NodeKind kind = NodeKind::Target;
    NodeState state = NodeState::Stopped;
    bool isGuest = false; ///< no node of the lab: a real program that has joined from outside
    std::string stateText; ///< e.g. "ready, 2 of 2 peers", "stopped by you, 01:48", "3 of 4 targets up"
    Time stateSince = zeroTime;
    std::string address; ///< where its HTTP API is reached from this machine, "127.0.0.1:9093"
    std::string ownAddress; ///< the node's own IP address, without a port
    std::string addressNote; ///< why it is not where the chapter has it; empty if it is
    int position = -1; ///< of an Alertmanager in its cluster; -1 = unknown
    int members = 0; ///< that it sees
    int membersExpected = 0;
    bool clusterReady = false;
    double turn = -1; ///< seconds that an Alertmanager waits for those before it, until it sends; -1 = unknown
    int targetsUp = 0, targetsTotal = 0; ///< Prometheus
    int alertsPending = 0, alertsFiring = 0; ///< Prometheus' rules, or alerts an Alertmanager holds (firing)
    int silencesActive = 0, silencesExpired = 0; ///< Alertmanager
    int notificationsSent = 0; ///< in the whole run. Alertmanager: by it; receiver: received
    int notificationsFiring = 0; ///< receiver: firing ones
    std::string badge; ///< what it does about the newest alert, e.g. "sent 1 notification", "waits 15 s, 9.1 left"; may
                       ///< be empty
    std::string badgeKind; ///< "notification" | "pending" | "alert" | "gossip" | ""
    double waitFraction = -1; ///< of a wait that runs: 0–1; -1 = none
    Duration skew{};
    std::string plays = {}; ///< of a stand-in: whom it plays, "hooks.slack.com"; empty = it is what it is
    std::string machine = {}; ///< that it runs on, where the lab says it
    bool hasVolume = true; ///< its data outlast a restart
    bool mayShareMachine = false; ///< its place is not known: it may run on one machine with another such node
    std::string trouble = {}; ///< of a receiver that was made slow or faulty: "answers 503"; also in stateText

    bool operator==(const NodeView&) const = default;
};

/// Its nodes are those that name it; it may have none.
struct MachineView {
    std::string name;
    std::string zone = {}; ///< empty = not said
    bool isOff = false;
    bool isCutOff = false; ///< by itself, not with its zone
    bool isCordoned = false; ///< Kubernetes places no pod on it

    bool operator==(const MachineView&) const = default;
};

struct ZoneView {
    std::string name;
    bool isOff = false; ///< it has machines, and all of them are
    bool isCutOff = false;

    bool operator==(const ZoneView&) const = default;
};

/// What fails together, in the order of the lab. It has every machine that a node names, and every zone of a machine.
struct SiteView {
    std::vector<MachineView> machines = {};
    std::vector<ZoneView> zones = {};

    bool operator==(const SiteView&) const = default;
};

enum class LinkLayer { Scrape, Alert, Gossip, Notification, Write };

/// A line of the picture; message glyphs travel along it.
struct LinkView {
    std::string from, to;
    LinkLayer layer = LinkLayer::Scrape;
    bool cut = false; ///< this direction; where answers come back on it, either
    bool degraded = false; ///< delay, loss …
    double perSecond = 0; ///< messages over the last seconds
    std::string fault = {}; ///< of one that is cut or bad: "cut by you, 00:24"
    bool isOneWay = false; ///< cut for what one end sends, and so for the answers or the requests of the other
    bool areStrangers = false; ///< of gossip: neither end has the other among its peers
    /// What a firewall drops between the two nodes: "UDP", "port 9094", "UDP, port 9093". The link is then `cut` if it
    /// needs that port, `degraded` if it is gossip without UDP, and else neither.
    std::string blocked = {};
    std::string job = {}; ///< of a scrape; empty = not known, or there are several
    int addresses = 1; ///< at which the other end is scraped: a stand-in has those of many targets
    static constexpr int addressesMax = 1000;

    bool operator==(const LinkView&) const = default;
};

/// What a node last said to GET `path`; the same text stays the same object.
struct AnswerView {
    std::string node, path;
    std::shared_ptr<const std::string> body;
};

enum class Verdict { Unknown, Pass, Fail };

std::string_view verdictName(Verdict verdict);

/// A part of a measured time, and what took it.
struct SumPart {
    std::string text; ///< "the rule holds"
    std::string meaning; ///< its colour's: scrape | pending | alert | notification | gossip
    Duration took{}; ///< in tenths of a second; the parts make exactly the whole
    EventId from = 0, to = 0; ///< the events between which it lies
    std::string between; ///< the same in words
};

/// Where a choice stands among what a node is given.
struct PlaceView {
    std::string node;
    std::string file; ///< empty: its flags
    int line = 0; ///< from 1; 0 = not there any more
};

struct QuestionView {
    std::string id;
    std::string ask;
    std::vector<std::string>
        choices; ///< in the order of the lab's seed, or of their places; empty: a number in [min, max]
    double min = 0, max = 0;
    std::string answer; ///< given by the student; empty if none
    std::string name = {}; ///< what it asks for in a few words
    std::string told = {}; ///< what the answer was told, if it is a wrong one
    std::string truth = {}; ///< what really came; empty: not known yet, or nothing measures it
    bool isTime = false; ///< the numbers are seconds
    std::vector<SumPart> sum = {}; ///< what the true time is made of, where the trace tells
    std::string because = {}; ///< why the truth is as it is, where no sum says that
    bool wantsAll = false; ///< several choices are right, and each is given by itself
    std::vector<std::string> found = {}, missed = {}; ///< of those: the right and the wrong ones that were given
    std::map<std::string, PlaceView> places = {}; ///< by choice
    std::map<std::string, std::string> shownTexts = {}; ///< of choices with an id, or in the reader's language

    /// What a reader sees of a choice, an answer or the truth. The answer that is given stays the choice.
    const std::string& shown(const std::string& choice) const
    {
        const auto found = shownTexts.find(choice);
        return found == shownTexts.end() ? choice : found->second;
    }
};

/// Something that the linter has against the nodes.
struct LintFinding {
    enum class Weight { Error, Warning, Hint };

    std::string rule; ///< as `halab check` calls it
    Weight weight = Weight::Warning;
    std::string message, fix;
    std::string node = {}; ///< where it stands
    std::string file = {}; ///< empty: its flags
    int line = 0; ///< from 1; 0 = the whole of it

    /// In the place of a rule, for a file that somebody is writing: the linter knows nothing of what it cannot read.
    static constexpr char unreadable[] = "unreadable";

    bool operator==(const LintFinding&) const = default;
};

/// Which findings somebody wants to hear of.
struct LintWish {
    std::vector<std::string> rules; ///< these alone; empty = all
    std::vector<std::string> except;
    LintFinding::Weight atLeast = LintFinding::Weight::Warning;

    bool wants(const LintFinding& finding) const;
    bool operator==(const LintWish&) const = default;
};

struct CheckView {
    std::string id;
    std::string title; ///< short, e.g. "Alert firing"
    Verdict verdict = Verdict::Unknown;
    std::string text; ///< what it says now: pass text, or feedback of why not (yet)
    int points = 0;
    Duration elapsed{}; ///< since the step's anchor; of a passed check when it passed
    Duration windowFrom{}; ///< expected window after the anchor
    Duration windowTo{}; ///< 0 = none
    double progress = 0; ///< 0–1 of the window
    bool running = false; ///< its clock runs
    std::vector<QuestionView> questions;
    int earned = 0; ///< of its points
    int wrongAnswers = 0; ///< before the right one
    bool isLasting = false; ///< it has to hold for the whole window, not once within it
    Duration left{}; ///< while it runs and only time can decide it: until then
    std::string round = {}; ///< the one that it judges, of a step with rounds
    std::optional<LintWish> lintWish = {}; ///< if it asks the linter
    std::vector<LintFinding> findings = {}; ///< those that keep it from passing
    std::vector<SumPart> sum = {}; ///< what the time until the notification is made of, as soon as it has come
};

/// One of several times that the same is tried, with something else missing each time.
struct RoundView {
    std::string name;
    std::string title; ///< "prometheus-1 stopped"
    Verdict verdict = Verdict::Unknown; ///< of all its checks together
    bool running = false;
    int told = -1; ///< how often somebody was told; -1 = it has not begun
    Duration after{}; ///< until the first time
    std::string text = {}; ///< what is wrong with it
    int earned = 0, points = 0;
};

struct HintView {
    std::string text;
    int cost = 0;
    bool available = false; ///< it can be had now
    bool shown = false;
    bool due = false; ///< its time or attempts have come: the guide offers it
};

/// What a step said when something went wrong in it.
struct WrongWay {
    std::string answer; ///< where it was a wrong answer: "You answered “3”."
    std::string said;
};

/// What stands in the way: a node that is away although it is needed, a link that nobody was asked to cut.
struct Obstacle {
    std::string text; ///< "prometheus-2 is stopped."
    std::string node;
    std::string cure; ///< the fault that helps (nodes/faults.h), such as start or heal; empty: the step says what to do
    std::string other = {}; ///< the other end of a link
    std::string place = {}; ///< the machine or zone to which the cure is done
};

/// Something else that can be tried in another run, once the exercise is finished.
struct ForkView {
    std::string title, say;
    std::string from; ///< the id of the step in which it is done
};

/// A setting that can be tried with other values, in runs of their own.
struct SliderView {
    std::string title, say, setting;
    std::vector<std::string> values;
    int start = 0;
};

/// Which state of the nodes the picture shows during a step: the key “picture” of lab.yaml.
struct PictureParts {
    bool samples = false; ///< of each Prometheus, and who scrapes a target
    bool log = false; ///< the notification log of each Alertmanager
    bool silences = false;
    bool phone = false; ///< a receiver is one
    bool heartbeat = false; ///< the phone expects its notifications at regular intervals

    bool operator==(const PictureParts&) const = default;
};

/// What somebody has done in a challenge.
struct MovesView {
    int count = 0;
    std::string text; ///< "Actions: 2. Fewest known: 1."
    std::string names; ///< of the newest actions: "Stop (alertmanager-1), Cut (prometheus-1 – app)"
};

/// An expression that a step offers to draw over the run so far.
struct StepChart {
    static constexpr std::size_t countMax = 4; ///< of a step
    static constexpr std::chrono::seconds reach{3600}, step{1};

    std::string title, node, expression;
};

enum class StepState { Waiting, Current, Passed, Skipped };

struct StepView {
    std::string id;
    std::string title;
    std::string text; ///< Markdown
    std::string kind; ///< do | observe | predict | quiz | explain
    std::string production; ///< the same step on a real cluster, a command line; may be empty
    std::string play = {}; ///< a button that plays something (Session::play); empty = none
    StepState state = StepState::Waiting;
    bool solved = false; ///< by "Solve this step"
    std::vector<CheckView> checks;
    std::vector<RoundView> rounds = {}; ///< in their order; each of the checks then belongs to one
    std::vector<HintView> hints;
    std::vector<WrongWay> wrongWays = {};
    std::vector<std::string> commands = {}; ///< of the lab, where it solved the step: "Stopped prometheus-2."
    int earned = 0, points = 0;
    std::string again = {}; ///< after a failure: what to do for another try
    PictureParts picture = {};
    std::vector<QuestionView> predictions = {}; ///< of the student in earlier steps, whose truth this one has shown
    bool isReplayed = false; ///< for a student who came back: its times and names are not those of the student's run
    std::optional<SliderView> slider = {};
    std::optional<MovesView> moves = {}; ///< of a challenge
    std::vector<StepChart> charts = {};
};

/// A line or a flag of a node that a step is about.
struct SettingView {
    std::string node;
    std::string file = {}; ///< empty: a flag
    int line = 0; ///< from 1; 0 = not known
    std::string flag = {}; ///< without dashes; the node may not have it yet
};

/// What the window's forms propose.
struct FormsView {
    std::vector<SettingView> settings; ///< of the current step: where the editor opens
    std::string silence; ///< matchers: of the last step so far that creates one, else of the first that will
};

/// Who drives the lab (pilot/pilot.h).
enum class LabMode {
    Student,
    Solving, ///< the lab does the current step
    Resuming, ///< it plays the finished steps of a student who comes back
    Repeating, ///< it plays a simulated run up to a moment, at once
    Rehearsing, ///< it tries the current step in a run that nobody sees
};

struct GuideView {
    std::string labId;
    std::string title;
    std::vector<StepView> steps;
    int currentStep = -1; ///< -1: not ready yet or finished
    bool isCluster = false; ///< no exercise, but a cluster to play with: no steps, no score, no end
    std::string waitingFor; ///< before step 1: what must hold yet
    int score = 0;
    int scoreMax = 100;
    int passPoints = 70; ///< of 100
    bool ready = false;
    bool finished = false;
    Verdict verdict = Verdict::Unknown;
    std::string finishText;
    std::vector<ForkView> forks; ///< in a finished exercise
    FormsView forms = {};
    std::vector<std::string> warnings; ///< invariants that do not hold
    std::vector<Obstacle> obstacles; ///< why the lab does not go on, with the cure
    int hintCost = 0; ///< points that hints have taken
    LabMode mode = LabMode::Student;
    int stepsToResume = 0; ///< while it is Resuming
    bool playing = false; ///< what the current step's button plays is under way
    std::string solveError; ///< why it gave up; empty if it did not
    std::string narration; ///< last sentence spoken
    std::uint64_t narrationNumber = 0; ///< another one for each sentence, also where it is said again
    std::string translation; ///< who has translated the texts, or why they are not; empty = nothing to say

    /// The lab is still on its way to where the student goes on: nothing that it shows is new.
    bool isCatchingUp() const { return mode == LabMode::Resuming || mode == LabMode::Repeating; }
};

/// The last time that the lab stood still by itself.
struct PauseView {
    std::uint64_t number = 0; ///< 0 = it never did
    EventId event = 0; ///< the one at which it did
    std::string text; ///< what happened, or what the exercise says about it
    std::string asWritten = {}; ///< the same as the exercise has it, without this run's names; empty: it says nothing
    bool byLab = false; ///< the exercise has placed it; else somebody asked for it
    std::string question = {}; ///< its id, where the lab's solution answers it next
    int beforeStep = -1; ///< time waits until this step is shown, from 0; -1 = it waits for something else
};

/// An alert that somebody fires by hand, and that has not ended yet.
struct FiredAlert {
    std::uint64_t id = 0;
    std::map<std::string, std::string> labels;
    std::vector<std::string> nodes; ///< the Alertmanagers that are told
    Time since = zeroTime;
    Time until = zeroTime; ///< when it ends by itself; zeroTime = when somebody resolves it
};

struct Snapshot {
    std::uint64_t serial = 0;
    std::string runtime; ///< "loopback" | "simulated"
    std::string timing; ///< "workshop" | "classroom"
    std::uint64_t seed = 0;
    double speed = 1; ///< 0 = paused
    double speedReached = 1; ///< less than `speed` where this machine is too slow for it
    Duration clockBehind{}; ///< how far this machine's date is ahead of the lab's; negative = the lab is ahead
    Time startedAt = zeroTime;
    Time now = zeroTime; ///< the world's time
    std::vector<NodeView> nodes;
    std::vector<LinkView> links;
    SiteView site;
    std::vector<AnswerView> answers; ///< of the nodes' public APIs, as far as the lab itself asks for them
    std::vector<FiredAlert> fired; ///< in the order in which they began
    GuideView guide;
    PauseView pause;
    bool hasSecrets = false; ///< a link may be worse than it looks: the student has to find out
    std::uint64_t eventsDropped = 0;
    std::string error; ///< the lab cannot go on: why
};

using SnapshotPtr = std::shared_ptr<const Snapshot>;
using EventBatch = std::shared_ptr<const std::vector<Event>>;

} // namespace halab::lab
