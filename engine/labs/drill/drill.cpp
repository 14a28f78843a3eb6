#include "drill/drill.h"

#include "base/i18n.h"
#include "drill/caching_run_simulator.h"
#include "drill/failure_effects.h"
#include "drill/findings.h"
#include "drill/plan.h"
#include "drill/run_simulator.h"
#include "drill/story.h"
#include "drill/summary.h"
#include "drill/symmetry.h"
#include "drill/texts.h"
#include "host/branches.h"

#include <algorithm>
#include <atomic>
#include <cassert>
#include <map>
#include <numeric>
#include <ranges>

namespace halab::drill {

/// One planned row of the drill report: the failures to inject together, and the alerting guarantees (promises) to
/// check.
struct PlannedRow {
    std::vector<DrillFailure> failures;
    DrillPromiseSet promisesToCheck;
    /// The earlier row whose runs represent this one, which then has none of its own.
    std::optional<std::size_t> representative = {};
};

namespace {

/// Maximum number of two-failure combinations that a drill tests. If the drill is split into shards, the limit applies
/// to each shard.
constexpr std::size_t pairsMax = 20'000;

/// Plays the failure-free run, from which the runs with failures branch off.
class DrillTrunk final : public SimulationTrunk {
public:
    // Plays a branch to its end and returns its serialized result.
    using FinishBranch = std::function<std::string(RunSimulator& player, std::size_t branch)>;

    DrillTrunk(const Scenario& scenario, std::vector<Duration> branchTimes, FinishBranch finish,
        std::function<bool()> isCancelled)
        : m_player(scenario)
        , m_branchTimes(std::move(branchTimes))
        , m_finishBranch(std::move(finish))
        , m_isCancelled(std::move(isCancelled))
    {
    }

    void advanceToBranch(std::size_t branch) override
    {
        assert(branch < m_branchTimes.size());
        assert(branch == 0 || m_branchTimes[branch - 1] <= m_branchTimes[branch]);
        const Duration at = m_branchTimes[branch];
        (void)m_player.runUnlessCancelled(
            {.failures = {}, .failureStart = at, .failureEnd = at, .end = at}, at, m_isCancelled);
    }
    std::string finishBranch(std::size_t branch) override { return m_finishBranch(m_player, branch); }

private:
    RunSimulator m_player;
    /// For each run with failures, the time at which it branches off from the shared failure-free run.
    std::vector<Duration> m_branchTimes;
    FinishBranch m_finishBranch;
    std::function<bool()> m_isCancelled;
};

/// Returns true if all nodes, machines and zones that `failure` names exist in the cluster.
bool isApplicable(const DrillCluster& cluster, const DrillFailure& failure)
{
    return !failure.names.empty() && std::ranges::all_of(failure.names, [&](const std::string& name) {
        return nodeNamed(cluster, name) != nullptr || cluster.site.has(false, name) || cluster.site.has(true, name);
    });
}

} // namespace

struct Drill::State {
    enum class Phase { Prepare, Baseline, SingleFailures, FailurePairs, Done };

    DrillCluster cluster;
    DrillOptions options;
    Phase phase = Phase::Prepare;
    bool isCancelled = false;
    Duration startTime{}; ///< When the drill started, measured by the real steady clock rather than in simulated time.
    std::string error = {}; ///< Why the cluster cannot be drilled; empty if it can.
    std::shared_ptr<const Scenario> scenario = {};
    /// Checks each run against the guarantees (promises) that the drill tests. Created from the result of the baseline
    /// run, which has no failure.
    std::optional<PromiseEvaluator> evaluator = {};
    std::vector<PlannedRow> rows = {};
    std::map<std::string, std::size_t> rowBySymmetryKey = {};
    std::vector<PlannedRun> trials = {};
    std::size_t nextTrial = 0; ///< The index in `trials` of the next run to simulate. All earlier runs have finished.
    std::size_t completedRuns = 0;
    std::size_t estimatedPairs = 0; ///< Upper estimate of the number of failure pairs; 0 once they are planned.
    /// The number of failure pairs that are not simulated because they exceed the limit pairsMax.
    std::size_t skippedPairs = 0;
    std::vector<std::string> failedRuns = {}; ///< Descriptions of failures that could not be run or gave no result.
    /// The simulator of the drill run in progress, `trials[nextTrial]`. nullptr between runs.
    std::unique_ptr<CachingRunSimulator> player = {};
    std::string inputDigest = {}; ///< The start of the keys in `options.cache`.

    DrillPromiseSet requestedPromises() const;
    /// Returns true if the drill is done or cancelled. Cancels it if the time budget is used up.
    bool isOver();
    bool isInShard(std::size_t number) const
    {
        return options.shards < 2 || number % options.shards + 1 == options.shard;
    }
    bool wantsPairs() const { return options.simultaneousFailures > 1 && options.explicitFailures.empty(); }
    /// Builds the scenario and plans the baseline run.
    void prepare();
    /// Adds a report row for this combination of `failures`, and plans the simulation runs that test it.
    void addRow(const std::vector<DrillFailure>& failures, DrillPromiseSet rowPromises);
    void planSingles();
    std::vector<PlannedRow> candidatePairs() const;
    void planPairs();
    void advancePhase();
    /// Returns `trials`, followed by a copy of each for every row that it represents.
    std::vector<PlannedRun> runsOfAllRows() const;
    RunSimulator::EndConditions makeEndConditions(const PlannedRun& trial) const;
    /// Checks `result`, the outcome of a finished run, against the drill's guarantees (DrillPromise). Stores the
    /// verdicts in `trial`.
    void recordResult(PlannedRun& trial, const RunResult& result);
    /// Advances the drill's simulation by one short increment, on the calling thread.
    void playStep();
    /// Simulates all remaining runs of the drill's current phase in parallel.
    void playRemaining(const std::function<void()>& progress, const std::function<bool()>& shouldStop);
    /// Lists in `report` what was not tried because of options, limits, errors or cancellation.
    void reportUntried(DrillReport& report) const;
};

DrillPromiseSet Drill::State::requestedPromises() const
{
    DrillPromiseSet out;
    for (const DrillPromise promise : options.promises)
        out.set(indexOf(promise));
    return out.none() ? out.set() : out;
}

bool Drill::State::isOver()
{
    if (phase != Phase::Prepare && phase != Phase::Done && options.timeBudget > Duration{})
        isCancelled = isCancelled || steadyTime() - startTime >= options.timeBudget;
    return phase == Phase::Done || isCancelled;
}

void Drill::State::prepare()
{
    assert(phase == Phase::Prepare && rows.empty() && trials.empty());
    startTime = steadyTime();
    auto built = buildScenario(cluster, options.seed);
    if (!built) {
        error = built.error().toString();
        phase = Phase::Done;
        return;
    }
    if (options.isExhaustive)
        built->readMetrics.clear();
    scenario = std::make_shared<const Scenario>(std::move(*built));
    if (options.cache)
        inputDigest = digestDrillInputs(cluster, options);
    rows.push_back({.failures = {}, .promisesToCheck = requestedPromises()});
    trials.push_back({.run = planBaselineRun(*scenario), .promisesToCheck = requestedPromises()});
    phase = Phase::Baseline;
}

void Drill::State::addRow(const std::vector<DrillFailure>& failures, DrillPromiseSet rowPromises)
{
    assert(scenario && evaluator && !failures.empty());
    if (failures.size() == 1 && !options.isExhaustive) {
        const auto [first, isNew] = rowBySymmetryKey.try_emplace(
            symmetryKeyOf(*scenario, evaluator->baseline(), failures.front()), rows.size());
        if (!isNew)
            return rows.push_back(
                {.failures = failures, .promisesToCheck = rowPromises, .representative = first->second});
    }
    for (DrillRun& run : planRuns(*scenario, *evaluator, failures, options.isBrief))
        trials.push_back({.row = rows.size(), .run = std::move(run), .promisesToCheck = rowPromises});
    if (const auto truthful = rowPromises & DrillPromiseSet().set(indexOf(DrillPromise::Truthful));
        truthful.any() && !options.isBrief)
        for (DrillRun& run : planLongHoldRuns(*scenario, *evaluator, failures))
            trials.push_back({.row = rows.size(), .run = std::move(run), .promisesToCheck = truthful});
    rows.push_back({.failures = failures, .promisesToCheck = rowPromises});
}

void Drill::State::planSingles()
{
    assert(phase == Phase::Baseline && rows.size() == 1);
    for (const std::vector<DrillFailure>& failures : options.explicitFailures) {
        const auto isInCluster = [&](const DrillFailure& failure) { return isApplicable(scenario->cluster, failure); };
        if (!std::ranges::all_of(failures, isInCluster))
            failedRuns.push_back(describeFailures(failures));
        else if (!failures.empty())
            addRow(failures, requestedPromises());
    }
    if (!options.explicitFailures.empty() || options.simultaneousFailures < 1)
        return;
    std::size_t number = 0;
    for (const DrillFailure& failure : listSingleFailures(*scenario, *evaluator)) {
        const bool isRequestedKind = (options.kinds.empty() || std::ranges::contains(options.kinds, failure.kind)) &&
            (!options.hasOnlyTypicalFailures || isTypicalFailure(scenario->cluster, failure));
        const auto isRequestedName = [&](const std::string& name) {
            return std::ranges::contains(options.targetNames, name);
        };
        if (isRequestedKind && (options.targetNames.empty() || std::ranges::any_of(failure.names, isRequestedName)) &&
            (wantsPairs() || isInShard(number++)))
            addRow({failure}, requestedPromises());
    }
    std::ranges::stable_partition(trials | std::views::drop(1),
        [&](const PlannedRun& trial) { return isTypicalFailure(scenario->cluster, trial.run.failures.front()); });
    estimatedPairs = wantsPairs() ? std::min(candidatePairs().size(), pairsMax) : 0;
}

/// Returns the pairs of simultaneous failures that this shard of the drill should test, each with the alerting
/// guarantees to check. A guarantee is skipped if it is already violated without any failure, or by either failure
/// alone. An unavoidable violation does not cause a skip.
std::vector<PlannedRow> Drill::State::candidatePairs() const
{
    std::vector<DrillPromiseSet> unbroken(rows.size(), requestedPromises());
    for (const PlannedRun& trial : runsOfAllRows())
        for (std::size_t i = 0; i < promises.size() && trial.results; ++i)
            if (hasAvoidableViolation(trial.results->at(i)))
                unbroken[trial.row].reset(i);
    std::vector<PlannedRow> out;
    std::size_t number = 0;
    for (std::size_t i = 1; i < rows.size(); ++i)
        for (std::size_t k = i + 1; k < rows.size(); ++k) {
            const DrillFailure &first = rows[i].failures.front(), &second = rows[k].failures.front();
            const DrillPromiseSet rowPromises = unbroken[0] & unbroken[i] & unbroken[k];
            if (isTestedInPairs(first) && isTestedInPairs(second) &&
                haveDistinctEffects(scenario->cluster, first, second) && isInShard(number++) && rowPromises.any())
                out.push_back({.failures = {first, second}, .promisesToCheck = rowPromises});
        }
    // Server failures come first, because they are the simplest and the time budget may end the drill.
    std::ranges::stable_sort(out, {}, [](const auto& row) { return sectionOf({row.failures.back()}); });
    return out;
}

void Drill::State::planPairs()
{
    assert(phase == Phase::SingleFailures && nextTrial == trials.size());
    const auto candidates = candidatePairs();
    const std::size_t count = std::min(candidates.size(), pairsMax);
    for (std::size_t i = 0; i < count; ++i)
        addRow(candidates[i].failures, candidates[i].promisesToCheck);
    skippedPairs = candidates.size() - count;
    estimatedPairs = 0;
}

/// Moves to the drill's next phase once all planned runs have finished. Skips phases that have nothing to run.
void Drill::State::advancePhase()
{
    while (nextTrial == trials.size() && phase != Phase::Done) {
        if (phase == Phase::Baseline && !evaluator->expectedNotifications().empty()) {
            planSingles();
            phase = Phase::SingleFailures;
        } else if (phase == Phase::SingleFailures && wantsPairs()) {
            planPairs();
            phase = Phase::FailurePairs;
        } else {
            phase = Phase::Done;
        }
    }
}

std::vector<PlannedRun> Drill::State::runsOfAllRows() const
{
    std::vector<PlannedRun> out = trials;
    for (std::size_t row = 0; row < rows.size(); ++row)
        for (std::size_t i = 0; rows[row].representative && i < trials.size(); ++i)
            if (trials[i].row == rows[row].representative) {
                PlannedRun& copy = out.emplace_back(trials[i]);
                copy.row = row;
                copy.run.failures = rows[row].failures;
            }
    return out;
}

RunSimulator::EndConditions Drill::State::makeEndConditions(const PlannedRun& trial) const
{
    RunSimulator::EndConditions out;
    if (!evaluator)
        return out;
    out.onTime = [this, rowPromises = trial.promisesToCheck](const DrillRun& run, const RunResult& result) {
        const bool checksDelivery =
            rowPromises[indexOf(DrillPromise::Notified)] || rowPromises[indexOf(DrillPromise::InTime)];
        return !(checksDelivery && evaluator->isUndecided(DrillPromise::Notified, run, result)) &&
            !(rowPromises[indexOf(DrillPromise::Noticed)] &&
                evaluator->isUndecided(DrillPromise::Noticed, run, result));
    };
    // A rolling restart has further restarts to come, and the restart of every Prometheus affects a long `for` late.
    // What a paused server does when it goes on depends on how long it was paused.
    const auto& failures = trial.run.failures;
    const auto includes = [&](DrillFailure::Kind kind) {
        return std::ranges::contains(failures, kind, &DrillFailure::kind);
    };
    if (!options.isExhaustive && !restartsEveryPrometheus(scenario->cluster, failures) &&
        !includes(DrillFailure::Kind::RollingRestart) && !includes(DrillFailure::Kind::Pause))
        out.early = [this](const DrillRun& run, const RunResult& result) { return evaluator->isClean(run, result); };
    return out;
}

void Drill::State::recordResult(PlannedRun& trial, const RunResult& result)
{
    assert(!trial.results && trial.row < rows.size());
    assert(evaluator || trial.run.failures.empty());
    if (!evaluator)
        evaluator.emplace(*scenario, result, options.allowedDelay);
    trial.run.failureEnd = result.failureEnd;
    trial.run.end = result.end;
    trial.results = evaluator->evaluate(trial.run, result);
    for (std::size_t i = 0; i < promises.size(); ++i)
        if (!trial.promisesToCheck[i] || evaluator->expectedNotifications().empty())
            trial.results->at(i) = {};
    ++completedRuns;
}

void Drill::State::playStep()
{
    if (phase == Phase::Prepare)
        return prepare();
    assert(nextTrial < trials.size());
    if (!player)
        player = std::make_unique<CachingRunSimulator>(
            *scenario, options.cache.get(), inputDigest + '-' + std::to_string(nextTrial));
    if (const auto started = player->startStatus(); !started) {
        error = started.error().toString();
        phase = Phase::Done;
        return;
    }
    const auto result = player->advance(trials[nextTrial].run, makeEndConditions(trials[nextTrial]));
    if (!result)
        return;
    recordResult(trials[nextTrial++], *result);
    player.reset();
    advancePhase();
}

void Drill::State::playRemaining(const std::function<void()>& progress, const std::function<bool()>& shouldStop)
{
    assert(evaluator && !player && nextTrial <= trials.size());
    std::vector<PlannedRun> batch(trials.begin() + static_cast<std::ptrdiff_t>(nextTrial), trials.end());
    std::vector<std::size_t> order(batch.size());
    // NOLINTNEXTLINE(modernize-use-ranges): the web build lacks std::ranges::iota
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(order, {}, [&](std::size_t i) { return batch[i].run.failureStart; });
    std::vector<Duration> branchTimes;
    branchTimes.reserve(order.size());
    for (const std::size_t i : order)
        branchTimes.push_back(batch[i].run.failureStart);
    // Ends the branches on other threads early. Their results are no longer reported by then.
    std::atomic<bool> hasStopped = false;
    const auto isAbandoned = [&] { return hasStopped.load(); };
    const auto finish = [&](RunSimulator& branchPlayer, std::size_t branch) {
        DrillRun run = batch[order[branch]].run;
        const auto conditions = makeEndConditions(batch[order[branch]]);
        while (!isAbandoned() && !branchPlayer.advance(run, conditions)) { }
        return serializeRunResult(branchPlayer.result());
    };
    const auto onBranchDone = [&](std::size_t branch, const Result<std::string>& bytes) {
        PlannedRun& trial = trials[nextTrial + order[branch]];
        if (const auto result = bytes.and_then(parseRunResult))
            recordResult(trial, *result);
        else
            failedRuns.push_back(describeFailures(trial.run.failures) + " (" + result.error().message + ")");
        if (progress)
            progress();
    };
    runBranches({.count = batch.size(),
        .makeTrunk = [&] { return std::make_unique<DrillTrunk>(*scenario, branchTimes, finish, isAbandoned); },
        .onBranchDone = onBranchDone,
        .isCancelled = [&] { return hasStopped = shouldStop(); },
        .cores = options.cores});
    if (isCancelled)
        return;
    nextTrial = trials.size();
    advancePhase();
}

void Drill::State::reportUntried(DrillReport& report) const
{
    const auto addIf = [&](bool condition, std::string sentence) {
        if (condition)
            report.notTested.insert(report.notTested.begin(), std::move(sentence));
    };
    const auto remainingRuns = static_cast<int>(report.runs - report.runsDone);
    addIf(!wantsPairs(), I18n::tr("Two failures at once."));
    addIf(wantsPairs(),
        I18n::tr("Three failures at once. Pairs at other moments, and what follows their end. Pairs with a stop, with "
                 "restarts in turn, or with a receiver that answers after 5 s."));
    addIf(skippedPairs > 0,
        I18n::tr("%n more pair of failures.|%n more pairs of failures.", nullptr, static_cast<int>(skippedPairs)));
    addIf(options.isBrief, I18n::tr("Other moments for each failure, and what follows its end."));
    addIf(options.hasOnlyTypicalFailures, I18n::tr("Stops, pauses, restarts, slow receivers and the other links."));
    addIf(!options.kinds.empty() || !options.targetNames.empty() || !options.explicitFailures.empty() ||
            options.simultaneousFailures < 1,
        I18n::tr("Failures that were not asked for."));
    addIf(options.shards > 1,
        formatText(I18n::tr("The failures of the other shards. This is shard %1 of %2."),
            {std::to_string(options.shard), std::to_string(options.shards)}));
    addIf(!failedRuns.empty(),
        formatText(I18n::tr("Failures that could not be played: %1."), {formatShortList(failedRuns)}));
    addIf(isCancelled && remainingRuns > 0,
        I18n::tr("%n run, because the drill was ended early.|%n runs, because the drill was ended early.", nullptr,
            remainingRuns));
}

Drill::Drill(DrillCluster cluster, DrillOptions options)
    : m_state(std::make_unique<State>(State{.cluster = std::move(cluster), .options = std::move(options)}))
{
    assert(m_state->options.shard >= 1 && m_state->options.shard <= m_state->options.shards);
}

Drill::~Drill() = default;

bool Drill::advance()
{
    if (!m_state->isOver())
        m_state->playStep();
    return m_state->isOver();
}

void Drill::finish(const std::function<void()>& progress, const std::function<bool()>& isCancelled)
{
    State& state = *m_state;
    const auto shouldStop = [&] {
        state.isCancelled = state.isCancelled || (isCancelled && isCancelled());
        return state.isOver();
    };
    while (!shouldStop()) {
        const std::size_t before = state.completedRuns;
        if (state.evaluator && !state.player) {
            state.playRemaining(progress, shouldStop);
            continue;
        }
        state.playStep();
        if (progress && state.completedRuns > before)
            progress();
    }
}

std::size_t Drill::runs() const { return m_state->trials.size() + m_state->estimatedPairs; }
std::size_t Drill::runsDone() const { return m_state->completedRuns; }
std::shared_ptr<const Scenario> Drill::scenario() const { return m_state->scenario; }

DrillReport Drill::report() const
{
    const State& state = *m_state;
    DrillReport out{
        .headline = state.error, .assumptions = state.cluster.notes, .runs = runs(), .runsDone = runsDone()};
    out.caveats = state.cluster.caveats;
    out.isEndedEarly = (state.isCancelled && out.runsDone < out.runs) || !state.failedRuns.empty();
    out.shard = state.options.shard;
    out.shards = state.options.shards;
    out.isBrief = state.options.isBrief;
    out.hasOnlyTypicalFailures = state.options.hasOnlyTypicalFailures;
    if (!state.error.empty())
        return out;
    for (const PlannedRow& row : state.rows)
        out.rows.push_back({.section = sectionOf(row.failures),
            .part = failedPartOf(state.scenario->cluster, row.failures),
            .failures = row.failures,
            .title = describeFailures(row.failures)});
    const auto plannedRuns = state.runsOfAllRows();
    for (const PlannedRun& trial : std::views::reverse(plannedRuns))
        out.rows[trial.row].firstRun = trial.run;
    out.isComplete = state.phase == State::Phase::Done && out.runsDone == out.runs && state.failedRuns.empty();
    if (state.evaluator) {
        const Scenario& scenario = *state.scenario;
        out.assumptions.insert(out.assumptions.begin(), scenario.assumptions.begin(), scenario.assumptions.end());
        out.notTested = scenario.notTested;
        addFindings(scenario, plannedRuns, out);
        if (const bool hasHeartbeat = state.evaluator->hasHeartbeat();
            hasHeartbeat || state.requestedPromises()[indexOf(DrillPromise::Noticed)])
            out.hasHeartbeat = hasHeartbeat;
        out.notifiesNobody = state.evaluator->expectedNotifications().empty();
        if (out.notifiesNobody) {
            out.findings = {makeNobodyNotifiedFinding(scenario, state.trials.front().run)};
            out.rows.front().cells.front() = {.verdict = DrillCell::Verdict::Broken,
                .text = I18n::tr("nobody", "is notified"),
                .findingIndex = 0,
                .losesAllAlerts = true};
        } else {
            addPlanNotes(scenario, *state.evaluator, out);
            if (!state.options.isExhaustive)
                out.assumptions.push_back(I18n::tr("A failure ends earlier if it can no longer break a promise. Of "
                                                   "failures that hit equal replicas, only one is simulated."));
        }
    }
    state.reportUntried(out);
    summarizeReport(out);
    return out;
}

Status replayRun(const Scenario& scenario, const DrillRun& run, const Trace::Subscriber& listener,
    const std::function<bool()>& isCancelled)
{
    RunSimulator player(scenario, listener);
    HALAB_TRY(player.startStatus());
    return player.runUnlessCancelled(run, run.end, isCancelled);
}

} // namespace halab::drill
