#pragma once

// The part of a Snapshot that the guide displays: steps, checks, questions, hints and the student's score.

#include "base/time.h"
#include "exercise/lab_command.h"
#include "exercise/lab_part.h"
#include "exercise/lint_finding.h"
#include "exercise/move_rules.h"
#include "exercise/step_display.h"
#include "exercise/step_kind.h"
#include "exercise/verdict.h"
#include "host/trace.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

struct StepOutcome;
struct DrillTrials;
struct IncidentReport;

/// One phase of a measured latency, such as the time that an alert spends pending before it fires.
struct LatencyPart {
    std::string text; ///< Names the phase, e.g. "the rule holds".
    /// The name of the colour in which the phase is drawn: "scrape", "pending", "alert", "notification" or "gossip".
    std::string colorRole;
    /// The length of this phase of the measured delay. It is rounded to tenths of a second, such that all phases add up
    /// exactly to the total.
    Duration duration{};
    EventId from = 0, to = 0; ///< The IDs of the events that start and end this phase of the measured delay.
    /// Display text that describes the events at which this phase of the delay starts and ends.
    std::string boundsText;
};

/// The location in a node's configuration that a question's choice refers to.
struct ChoiceLocationView {
    std::string node;
    /// The configuration file that contains the setting. Empty if the setting is one of the node's flags.
    std::string file;
    int line = 0; ///< The setting's 1-based line number, or 0 if the setting no longer exists.
};

/// The verdict on one choice of a question with several right answers.
struct ChoiceReply {
    std::string choice;
    bool isWrong = false;
    std::string feedback = {};
};

struct GuideQuestionView {
    std::string id;
    std::string prompt;
    /// The possible answers in display order: shuffled with the lab's seed, or sorted by the configuration location
    /// that they refer to. Empty if the answer is a number in [min, max].
    std::vector<std::string> choices;
    double min = 0, max = 0;
    std::string answer; ///< The student's answer. Empty if the student has not answered.
    std::string name = {}; ///< A short label that names the subject of the question.
    std::string feedback = {}; ///< The feedback on `answer`, if it is wrong.
    std::string actualAnswer = {}; ///< The measured outcome of a prediction. Empty if not known yet or not measured.
    bool isTime = false; ///< True if the question asks for a time. Its numbers are then in seconds.
    /// The phases that make up the measured time, such as the group wait. Empty if they cannot be derived from the
    /// lab's event trace.
    std::vector<LatencyPart> latencyParts = {};
    /// A text that explains the measured outcome (`actualAnswer`) of a prediction question. Used if there is no
    /// breakdown of the measured time (`latencyParts`).
    std::string explanation = {};
    /// True if the question has several correct choices and the student must submit all of them, one at a time.
    bool requiresAllCorrect = false;
    /// The correct and the wrong choices that the student has submitted so far. Used only if `requiresAllCorrect` is
    /// true.
    std::vector<std::string> correctChoices = {}, wrongChoices = {};
    /// Maps an answer choice to the place in a node's configuration that the choice refers to.
    std::map<std::string, ChoiceLocationView> choiceLocations = {};
    /// The text to display for each choice. Only choices with an id or a translation have an entry.
    std::map<std::string, std::string> displayTexts = {};
    std::string firstAnswer = {}; ///< What the student answered before any feedback.
    /// The verdicts on the choices before `answer`, in order. Used only if `requiresAllCorrect` is true.
    std::vector<ChoiceReply> earlierReplies = {};

    /// Returns the display text of the answer choice `choice`, or `choice` itself if it has no separate text. The
    /// fields `answer` and `actualAnswer` are also valid arguments. To submit an answer, use `choice`, not the display
    /// text.
    const std::string& displayText(const std::string& choice) const
    {
        const auto found = displayTexts.find(choice);
        return found == displayTexts.end() ? choice : found->second;
    }
    /// Returns the display text of an answer: a choice, or a number with its unit. An empty `value` stays empty.
    std::string answerText(const std::string& value) const;
    /// Returns true if the predicted `answer` matches `actualAnswer`. A time may be off by a tenth, or by a second.
    bool isPredictionCorrect() const;
    /// Returns a sentence that compares the predicted `answer` with `actualAnswer`, such as "You said 8 s. That was
    /// close."
    std::string predictionVerdict() const;
};

struct CheckView {
    std::string id;
    std::string title; ///< The check's short display name, such as "Alert firing".
    ExerciseVerdict verdict = ExerciseVerdict::Unknown;
    std::string text; ///< The pass message, or feedback on why the check has not passed.
    int points = 0;
    Duration elapsed{}; ///< Time since the event that started the step's timer. Frozen once the check passes.
    Duration windowFrom{}; ///< Start of the expected time window, relative to the event that started the step's timer.
    /// End of the time window in which the check is expected to pass, relative to the start of the step's timer. 0 if
    /// there is no such window.
    Duration windowTo{};
    /// The check's progress from 0 to 1. For a timed check, this is the elapsed fraction of its time limit.
    double progress = 0;
    bool running = false; ///< The check's timer is running.
    std::vector<GuideQuestionView> questions;
    int earned = 0; ///< Points earned, out of `points`.
    int wrongAnswers = 0; ///< Number of wrong answers before the correct one.
    /// True if the check's condition must hold during its entire time window, not just once.
    bool mustHoldThroughout = false;
    /// The time left until the check passes or fails. Set only while the check is waiting for nothing but time to pass.
    Duration remaining{};
    /// The name of the check's round. A step can repeat its checks in several rounds, each under different conditions.
    /// Empty if the step has no rounds.
    std::string round = {};
    /// Selects the lint findings that count for this check. std::nullopt if the check does not use the linter.
    std::optional<LintFilter> lintFilter = {};
    std::vector<LintFinding> findings = {}; ///< The lint findings that prevent the check from passing.
    std::vector<LatencyPart> latencyParts = {}; ///< Breakdown of the time until the notification, once it has arrived.
    /// True if `text` is the lab's feedback on a mistake. The check need not have failed yet.
    bool reportsMistake = false;
    bool reportsProgress = false; ///< True if `text` says that the student has done their part, and only has to wait.
    bool advisesRetry = false; ///< True if `text` tells the student to try the step again.
    Duration deadlineExtension{}; ///< How far the student's actions have postponed `windowTo`.
    Duration tolerance{}; ///< How long after `windowTo` the check can still pass.
    bool canExpire = true; ///< False if the window begins again whenever it ends, as for a goal.
    bool isNewAttempt = false; ///< True if the check's timer has started again with another attempt at the step.

    /// Returns true if the servers have a limited time. A very long window only waits for the student.
    bool hasDeadline() const;
    /// Returns how long the verdict can take at most. Returns 0 if no clock is running.
    Duration timeLeft() const;
    bool isAnswerWrong(const GuideQuestionView& question) const;
};

/// One round of a step that repeats an experiment with a different failure each time.
struct RoundView {
    std::string name;
    /// The round's display title, which names the failure being tested, such as "prometheus-1 stopped".
    std::string title;
    /// The combined verdict of all checks in this round (one failure experiment of an exercise step).
    ExerciseVerdict verdict = ExerciseVerdict::Unknown;
    bool running = false;
    /// The number of notifications counted in this round (one failure experiment of a step), or -1 if the round has not
    /// started.
    int notificationCount = -1;
    Duration timeToFirstNotification{};
    std::string text = {}; ///< Describes what went wrong in the round.
    int earned = 0, points = 0;
};

/// One failure that a step's drill has tried on a copy of the cluster.
struct TrialView {
    std::string title;
    std::string finding; ///< What went wrong. Empty if the trial passed.

    bool operator==(const TrialView&) const = default;
};

struct HintView {
    std::string text;
    int cost = 0;
    bool available = false; ///< True if the student can request this hint now.
    bool shown = false;
    /// True if the guide should offer this hint, because enough time has passed or the student has made enough
    /// attempts.
    bool due = false;
    bool showsLine = false; ///< True if this hint reveals FormDefaultsView::settings.
};

/// The feedback that a step gave on a student's mistake.
struct MistakeFeedback {
    std::string answer; ///< Quotes the wrong answer, if there was one: "You answered “3”."
    std::string message;
};

/// A problem that blocks progress, such as a required node that is down or a link that was cut unexpectedly.
struct Obstacle {
    std::string text; ///< Describes the problem to the student, such as "prometheus-2 is stopped."
    std::string node;
    /// The lab command that removes this obstacle, such as "start" or "heal" (see nodes/faults.h). Empty if the step
    /// explains what to do.
    std::string repairAction;
    std::string otherNode = {}; ///< If the obstacle is a faulty link: the node at the opposite end from `node`.
    /// The machine or zone to which `repairAction` applies. Empty if it applies to a node.
    std::string machineOrZone = {};
};

/// A variation that the student can try in a new run after finishing the exercise.
struct ForkView {
    std::string title, description;
};

/// A setting for which the student can try other values, each in a separate run.
struct SliderView {
    std::string title, description, setting;
    std::vector<std::string> values;
    int initialIndex = 0;
};

/// A summary of the student's actions in a challenge.
struct MovesView {
    int count = 0;
    std::string text; ///< The summary line for the student, such as "Actions: 2. Fewest known: 1."
    /// The student's latest actions in the challenge, as display text: "Stop (alertmanager-1), Cut (prometheus-1 –
    /// app)".
    std::string names;
    MoveRules rules = {};
    bool canUndo = false;
    int wayCount = 0; ///< The number of known solutions.
    int foundWay = -1; ///< The index of the known solution that won, or -1.
};

enum class StepState { Waiting, Current, Passed, Skipped };

/// How the student can do a step in a node's web page.
struct BrowserWayView {
    std::string node = {};
    std::string text = {}; ///< In Markdown.
    std::string url = {}; ///< Empty if the step has no such way, or if no browser can reach the node.

    bool operator==(const BrowserWayView&) const = default;
};

struct StepView {
    std::string id;
    std::string title;
    std::string text; ///< The step's instructions for the student, in Markdown.
    StepKind kind;
    std::string productionCommand; ///< The equivalent command line on a real cluster. May be empty.
    /// Label of the button that runs the step's scripted actions. Empty if there is no button.
    std::string playButtonText = {};
    StepState state = StepState::Waiting;
    bool solved = false; ///< True if the lab solved the step for the student, for example through "Solve this step".
    std::vector<CheckView> checks;
    /// The step's rounds, in order. Each round repeats an experiment with a different failure. If there are rounds,
    /// every check belongs to a round.
    std::vector<RoundView> rounds = {};
    std::vector<HintView> hints;
    std::vector<MistakeFeedback> mistakes = {};
    std::vector<std::string> commands = {}; ///< What the lab did to solve the step, e.g. "Stopped prometheus-2."
    int earned = 0, points = 0;
    std::string retryInstructions = {}; ///< Tells the student how to try again after a failed check.
    bool advisesRetry = false; ///< True if `retryInstructions` or a check names the button that restarts the step.
    TopologyDisplayOptions topologyOptions = {};
    /// The student's earlier predictions whose outcome this step revealed.
    std::vector<GuideQuestionView> predictions = {};
    /// True if the lab replayed this step automatically to resume a saved session. The step's times and names then come
    /// from the replay, not from the student's own run.
    bool isReplayed = false;
    std::optional<SliderView> slider = {};
    std::optional<MovesView> moves = {}; ///< A summary of the student's actions. Set only if the step is a challenge.
    std::vector<StepChart> charts = {};
    std::vector<TrialView> trials = {}; ///< The results of the step's latest drill. Empty once a file or flag changes.
    std::shared_ptr<const DrillTrials> trialRuns = {}; ///< The data for replaying `trials`. nullptr in a recording.
    std::string takeaway = {}; ///< The lesson of the step. Empty until it has passed, or if the lab states none.
    /// A shell command that works on the running lab. Empty if the step has none, or if the lab has no real sockets.
    std::string tryCommand = {};
    std::string tryLook = {}; ///< What to look for in the output of `tryCommand`, in Markdown. May be empty.
    BrowserWayView browser = {};
    /// True if a prediction adds this step's notifications to those of an earlier step. The phone then does the same.
    bool continuesCount = false;
    StepStage stage = {};
    /// When the step's clock started, if the phone counts notifications from then on, as the checks do. That is the
    /// case in a repeated attempt, after a preparation, and if a prediction is about them. Otherwise zeroTime.
    Time countsFrom = zeroTime;
    /// What the picture holds while the student reads the finished step. nullptr if there is nothing to hold.
    std::shared_ptr<const StepOutcome> outcome = {};
    bool isJudgedOnCopy = false; ///< True if the step has passed, and its main check is a drill.
    std::set<std::string> highlightedNodes = {}; ///< The nodes whose cards show the cause, once the step has passed.
    /// The student's edits in this step and their loads, or nullptr. They may contain secrets.
    std::shared_ptr<const std::vector<LabCommand>> edits = {};
    bool hasFailedAttempt = false;
    bool earnsNoPoints = false; ///< True if the lab's solution has replaced a repair that failed in this step.

    /// Returns the last of the checks that observe the cluster and are worth the most points, or nullptr.
    const CheckView* mainCheck() const;
    bool isDone() const { return state == StepState::Passed || state == StepState::Skipped; }
    /// Returns true if a check reports that the student only has to wait.
    bool awaitsCluster() const { return std::ranges::any_of(checks, &CheckView::reportsProgress); }
    /// Returns true if the student may try the slider now: during a repair, and otherwise once the step is done.
    bool offersSlider() const { return slider && (isDone() || (state == StepState::Current && kind.judgesEdits)); }
};

/// The location of a setting that an exercise step refers to. The setting is either a line in a node's configuration
/// file or a node's command-line flag.
struct SettingView {
    std::string node;
    std::string file = {}; ///< The configuration file that contains the setting. Empty if the setting is a flag.
    int line = 0; ///< The setting's 1-based line number in the configuration file, or 0 if unknown.
    std::string flag = {}; ///< The flag name without dashes. The node may not have this flag yet.
};

/// Initial values for the configuration editor and the silence form.
struct FormDefaultsView {
    /// The settings that the current step is about. The configuration editor opens at these settings.
    std::vector<SettingView> settings;
    /// Initial matchers for the silence form, taken from a step that creates a silence. The current step or the closest
    /// earlier step is preferred. Otherwise the closest later step is used.
    std::string silenceMatchers;
};

/// Whether the student or the LessonController is driving the lab.
enum class LabMode {
    Student,
    Solving, ///< The lab is solving the current step.
    Preparing, ///< The lab is performing the preparation of the current step.
    Resuming, ///< The lab is replaying the finished steps of a returning student.
    Replaying, ///< The lab is fast-forwarding a simulated run to a given moment.
    Rehearsing, ///< The lab is testing in a hidden run whether the current step's solution still passes.
};

/// The texts of the card at the end of a lab.
struct CardView {
    struct Run {
        int step = 0; ///< The zero-based step whose timeline the card shows.
        std::string title;
    };

    std::string sentence, description;
    std::vector<Run> runs; ///< Empty until the lab has finished, and if it has no card.
};

struct IncidentView {
    std::uint64_t number = 0;
    /// The IDs of the cause and of the exercise that teaches it. Views must not show them while the incident is open.
    std::string cause = {}, exercise = {};
    std::shared_ptr<const IncidentReport> report = {}; ///< Never nullptr in a Runner's view.
};

struct GuideView {
    std::string labId;
    std::string title;
    std::vector<StepView> steps;
    int currentStep = -1; ///< Index into `steps`, or -1 if the lab is not ready yet or has finished.
    bool isCluster = false; ///< The lab is a sandbox cluster without steps, score or end.
    std::string waitingFor; ///< The precondition that is still unmet before the first step.
    int score = 0;
    int scoreMax = 100;
    int passPoints = 70; ///< Points needed to pass, out of 100.
    bool ready = false;
    bool finished = false;
    ExerciseVerdict verdict = ExerciseVerdict::Unknown;
    std::string finishText;
    std::vector<ForkView> forks; ///< Variations offered once the exercise is finished.
    FormDefaultsView formDefaults = {};
    std::vector<std::string> warnings; ///< A message for each of the exercise's invariants that is currently violated.
    std::vector<Obstacle> obstacles; ///< Problems that block progress, and how to repair them.
    int hintCost = 0; ///< Total points deducted for hints.
    LabMode mode = LabMode::Student;
    int stepsToResume = 0; ///< Number of steps to replay in LabMode::Resuming.
    bool playing = false; ///< The actions started by the current step's play button are running.
    std::string solveError; ///< Why automatic solving failed. Empty if it did not.
    std::string narration; ///< The caption that holds now. May be empty.
    /// Identifies the latest sentence of narration. It changes with every sentence, even if the same text is repeated.
    std::uint64_t narrationNumber = 0;
    std::string translationNote; ///< Says who translated the texts, or why they are untranslated. May be empty.
    std::optional<IncidentView> incident = {};
    std::string resumeNote = {}; ///< Says whose files the nodes have in a resumed run. May be empty.
    LabPart part = LabPart::Long;
    std::set<LabPart> otherParts = {}; ///< See Exercise::otherParts.
    bool offersExport = false;
    CardView card = {};

    /// Returns the moves of the lab's goal once the student has reached it, or nullptr.
    const MovesView* goalMoves() const { return !steps.empty() && steps.back().moves ? &*steps.back().moves : nullptr; }
    /// Returns true while the student may see only what real servers offer.
    bool hasOpenIncident() const { return incident && !finished; }
    /// Returns true while the lab replays earlier progress, which the student has already seen.
    bool isCatchingUp() const { return mode == LabMode::Resuming || mode == LabMode::Replaying; }
    /// Returns true while the student still has to find a cause, which the views must therefore not name.
    bool awaitsDiagnosis() const
    {
        return std::ranges::any_of(steps, [](const StepView& step) {
            return step.kind.hidesCause && (step.state == StepState::Waiting || step.state == StepState::Current);
        });
    }
    /// Returns the rules of the challenge in progress. Outside a challenge, they allow everything.
    MoveRules moveRules() const { return !finished && goalMoves() ? goalMoves()->rules : MoveRules(); }
};

} // namespace halab::lab
