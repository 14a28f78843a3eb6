#pragma once

// The part of a Snapshot that the guide displays: steps, checks, questions, hints and the student's score.

#include "base/time.h"
#include "exercise/lint_finding.h"
#include "exercise/step_display.h"
#include "exercise/verdict.h"
#include "host/trace.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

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

/// What somebody has done in a challenge.
struct MovesView {
    int count = 0;
    std::string text; ///< "Actions: 2. Fewest known: 1."
    std::string names; ///< of the newest actions: "Stop (alertmanager-1), Cut (prometheus-1 – app)"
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

} // namespace halab::lab
