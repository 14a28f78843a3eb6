#pragma once

// Plays an exercise: knows which step is current, when each step's clock began, what every
// check says, the score and the verdict. It only looks; who acts is the student or the Solver.
//
// A check runs from its step's anchor on, whether or not the guide has got to the step, so that
// who acts ahead is judged fairly. A step with a failed check starts again with the next event
// that fits its anchor: each is an attempt (step_attempt.h).

#include "lab/checks/judge.h"
#include "exercise/guide_view.h"
#include "lab/runner/step_log.h"
#include "lab/runner/challenge_tracker.h"
#include "lab/runner/narrator.h"
#include "lab/runner/runner_command.h"
#include "lab/runner/round_tracker.h"
#include "lab/runner/step_attempt.h"
#include "lab/runner/prediction_outcomes.h"
#include "lab/runner/try_tracker.h"
#include "lab/saved_run.h"

#include <functional>
#include <string>
#include <vector>

namespace halab::lab {

struct RunnerOptions {
    std::string runtime = "simulated";
    bool headless = false;    ///< checks about the window are left out
    bool solveCounts = false; ///< solved steps keep their points (grading a lab, not a student)
    std::function<bool()> prepare = {}; ///< asked once all is ready, until it says that the first step may begin
    std::function<void(const RunnerCommand&)> heard = {}; ///< hears each order, for who takes the run down
    /// Returns the lines among which an incident's evidence is. A recording has none.
    std::function<std::shared_ptr<const std::vector<std::string>>()> evidenceLines = {};
    EarlierAttempts earlierAttempts = {};
};

class Runner {
public:
    /// Writes an event of the lab itself: step.started, check.changed …
    using Record = std::function<EventId(std::string_view kind, Fields fields)>;

    Runner(const Exercise& exercise, RunnerOptions options, Evidence& evidence, Record record);

    /// Looks at everything again. Call when something happened, and a few times a second.
    void update();
    /// One event of the trace, as it comes; only notes it for update().
    void noteNarration(const Event& event);
    /// What the exercise had to say to this event, which was noted last; null: nothing.
    const Narration* narrationAt(EventId event) const { return event == m_newest ? m_said : nullptr; }
    const std::string& narration() const { return m_narrator.latest(); } ///< the last sentence, with its names
    const Evidence& evidence() const { return m_evidence; }
    /// One that the student is not told of until the end.
    void noteSecret(const Event& event);

    Status showHint(std::size_t index); ///< of the current step
    Status skipStep();
    void beginPlay(); ///< somebody has pressed the current step's button: a new attempt
    void markSolved(); ///< the current step, by the Solver
    void endSolving();
    void endPreparation(); ///< The checks of a step with a preparation begin only now.

    // For who comes back (pilot/resumer.h).
    void beginReplay(); ///< the current step is done once more
    /// The step counts as passed, with the points and the commands of that time.
    void giveBack(std::size_t step, const SavedStep& saved);
    void payForHints(int cost);
    void withholdPoints(std::size_t step);
    /// One of those above, as `heard` was told of it.
    void obey(const RunnerCommand& order);

    /// stopped, survivor, sender, not-sender, holder (see exercise.h), and the placeholder attempt_suffix.
    std::optional<std::string> role(const std::string& name) const;

    bool isReady() const { return m_ready; }
    bool isSolving() const { return m_isSolving; } ///< from markSolved() or beginReplay() to endSolving()
    bool isPreparing() const { return m_current >= 0 && m_steps[std::size_t(m_current)].awaitsPreparation; }
    /// Returns true once the student works on the lab's goal. In a lab with no other step, that is from the start.
    bool countsMoves() const;
    bool isFinished() const { return m_finished; }
    ExerciseVerdict verdict() const { return m_verdict; }
    int currentStep() const { return m_current; }
    const Step* step() const; ///< the current one
    /// The event with which its clock begins has not come yet.
    bool awaitsAnchor() const;
    /// A clock of the current step runs, or the step pauses the lab at some moment: time must not pass unseen.
    bool dependsOnTime() const;
    /// Every check that is judged here passed (regardless of points).
    bool allPassed() const;
    /// The worst that a check says: fail before unknown before pass.
    ExerciseVerdict worst() const;
    /// A check of the current step failed.
    bool hasFailed() const;
    /// One of them cannot be judged, because this machine was too slow.
    bool isDoubtful() const;
    const Judge* judge(const std::string& checkId) const;
    /// Returns true if this check belongs to a step that the lab's part lacks, and its condition has not become true
    /// during the current step.
    bool awaitsOmittedCheck(const std::string& checkId) const;
    /// Returns the checks of the zero-based `step`.
    const std::vector<Judge>& judgesOf(std::size_t step) const { return m_steps[step].attempt.judges(); }
    /// Returns the drill that a check of the current step is waiting for, or nullptr.
    const DrillWish* pendingDrill() const;
    /// Returns true if an incident's latest try has ended, although its outage may go on.
    bool isTryOver() const;
    int score() const;

    GuideView view() const;

private:
    struct Progress {
        const Step* step = nullptr;
        StepState state = StepState::Waiting;
        bool solved = false;
        bool earnsNoPoints = false;
        bool awaitsPreparation = false;
        StepAttempt attempt;
        EventId seenSince = 0; ///< when it became current
        Time currentSince = zeroTime;
        RoundTracker rounds;
        std::vector<bool> hintsShown;
        std::vector<TrialView> trials;
        std::string title, text, takeaway; ///< of a step that is done, as it read then
        std::optional<std::map<std::string, int>> givenBack; ///< points by check, of another time
    };

    bool applies(const Check& check) const;
    void tell(const RunnerCommand& order) const;
    void beginSolving();
    void updateTruths();
    void hear(std::size_t step, const Judge& judge);
    std::vector<Obstacle> obstacles() const;
    std::vector<Obstacle> missedNodes() const;
    bool isWanted(const Event& command) const;
    bool isOffPath() const;
    bool restoresEarlierStop(const Event& command) const;
    std::optional<std::string> holder() const;
    std::string whoStarts() const; ///< of a cluster; empty = all have
    void updateReady();
    void updateAnchors();
    void setAnchor(std::size_t index, const Event& event);
    /// Of this step, and of the later ones that build on it.
    void restart(std::size_t index, StepAttempt::RestartCause cause, const Event& event);
    void restartNow(Progress& progress, StepAttempt::RestartCause cause) const;
    void forgetStopTakenBack(std::size_t index);
    void followRepeatedAnchor(std::size_t index);
    bool mayFail(const Progress& progress) const;
    void forgetEarlyFailure(Progress& progress) const;
    void updateAttempt(Progress& progress);
    void applyStudentAction();
    void noteTrial(const Event& event);
    // Incidents (runner_incident.cpp).
    void followTry();
    bool isIncidentRepaired() const;
    bool isCauseNamed() const;
    /// Charges the hints of earlier attempts that this one has not shown.
    void chargeEarlierHints();
    IncidentReport makeIncidentReport() const;
    void showIncident(GuideView& guide) const;
    Judge::Anchor drillAnchor(const Progress& progress, const Judge& judge) const;
    /// False where it has failed although `mayFail` is false: then it begins again.
    bool updateJudge(Progress& progress, Judge& judge, bool mayFail);
    /// The student has not begun with what the step asks for.
    bool isUntouched(const Progress& progress) const;
    bool isLost(const Progress& progress) const { return progress.step->challenge && !m_moves->lossReason().empty(); } ///< a challenge
    bool wantsRetry(const Progress& progress) const;
    /// It would pass because nothing more came, but a guard of its step has failed.
    static bool provesNothing(const Progress& progress, const Judge& judge);
    void updateInvariants();
    bool isLasting(std::size_t invariant) const;
    void advance();
    void begin(std::size_t index);
    void finishIfDone();
    bool stepPassed(const Progress& progress) const;
    int scoreMax() const;
    int doubtfulPoints() const;
    EventId newest() const { return m_newest; }
    StepView stepView(std::size_t index) const;
    std::string finishText() const;
    int earned(const Progress& progress) const;
    int earned(const Progress& progress, const Judge& judge) const;

    const Exercise& m_exercise;
    RunnerOptions m_options;
    Evidence& m_evidence;
    Record m_record;
    std::vector<Judge> m_readyJudges, m_invariants;
    std::vector<Time> m_brokenSince; ///< of the invariants
    std::vector<Progress> m_steps;
    Narrator m_narrator;
    const Narration* m_said = nullptr; ///< to the newest event
    bool m_isSettled = false; ///< all that has to be ready was so at once
    bool m_ready = false, m_finished = false;
    EventId m_readyEvent = 0, m_newest = 0;
    Time m_begin = zeroTime;
    int m_current = -1, m_hintCost = 0;
    int m_solved = -1; ///< the step that the lab did last
    int m_playCount = 0; ///< How often the current step's button or solution has been started.
    bool m_isSolving = false;
    EventId m_appliedAction = 0; ///< The student's latest action that applyStudentAction() has handled.
    EventId m_lastEdit = 0; ///< The latest change of a file or flag since the last update(), or 0.
    ExerciseVerdict m_verdict = ExerciseVerdict::Unknown;
    StepLog m_diary;
    PredictionOutcomes m_truths;
    std::optional<ChallengeTracker> m_moves; ///< of a challenge
    std::optional<TryTracker> m_try; ///< Set if the step's button has the action `try.begin`.
    std::shared_ptr<const IncidentReport> m_debrief; ///< Set when an incident ends.
    std::string m_stopped;      ///< role
    EventId m_stoppedEvent = 0;
};

} // namespace halab::lab
