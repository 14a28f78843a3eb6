#include "drill/drill.h"

#include "base/ranges.h"
#include "base/words.h"
#include "drill/damage.h"
#include "drill/findings.h"
#include "drill/plan.h"
#include "drill/player.h"
#include "drill/story.h"
#include "drill/words.h"
#include "host/branches.h"

#include <algorithm>
#include <bitset>
#include <numeric>

namespace halab::lab::drill {

namespace drill_detail {

constexpr std::size_t pairsMax = 20'000; ///< Maximum number of failure pairs that one shard tries.

using Asked = std::bitset<promises.size()>;

/// One row of the report: a combination of failures and the promises to evaluate for it.
struct PlannedRow {
    std::vector<Failure> failures;
    Asked asked;
};

/// Plays the failure-free run, from which the runs with failures branch off.
class DrillTrunk final : public Trunk {
public:
    // Plays a branch to its end and returns its serialized result.
    using Finish = std::function<std::string(Player& player, std::size_t branch)>;

    DrillTrunk(const Scenario& scenario, std::vector<Duration> moments, Finish finish)
        : m_player(scenario)
        , m_moments(std::move(moments))
        , m_finish(std::move(finish))
    {
    }

    void reach(std::size_t branch) override
    {
        const Duration at = m_moments[branch];
        m_player.playTo({.failures = {}, .at = at, .until = at, .end = at}, at);
    }
    std::string finish(std::size_t branch) override { return m_finish(m_player, branch); }

private:
    Player m_player;
    /// The time at which each branch leaves the trunk.
    std::vector<Duration> m_moments;
    Finish m_finish;
};

/// Returns true if all nodes, machines and zones that `failure` names exist in the cluster.
bool fits(const Cluster& cluster, const Failure& failure)
{
    return !failure.names.empty() && std::ranges::all_of(failure.names, [&](const std::string& name) {
        return nodeNamed(cluster, name) != nullptr || cluster.site.has(false, name) || cluster.site.has(true, name);
    });
}

} // namespace drill_detail

struct Drill::State {
    enum class Phase { Prepare, Usual, Singles, Pairs, Done };
    using Asked = drill_detail::Asked;

    Cluster cluster;
    Options options;
    Phase phase = Phase::Prepare;
    bool isCalledOff = false;
    Duration begun{}; ///< Steady-clock time, not simulated time.
    std::string error = {}; ///< Why the cluster cannot be drilled; empty if it can.
    std::shared_ptr<const Scenario> scenario = {};
    /// Created from the result of the baseline run.
    std::optional<Judges> judges = {};
    std::vector<drill_detail::PlannedRow> rows = {};
    std::vector<Trial> trials = {};
    std::size_t next = 0; ///< Index into `trials`; all earlier ones have finished.
    std::size_t done = 0;
    std::size_t pairsToCome = 0; ///< Upper estimate of the number of failure pairs; 0 once they are planned.
    /// Failure pairs skipped because of pairsMax.
    std::size_t pairsLeftOut = 0;
    std::vector<std::string> mishaps = {}; ///< Descriptions of failures that could not be run or gave no result.
    std::unique_ptr<Player> player = {}; ///< Plays the trial at `nextTrial`; nullptr between trials.

    Asked asked() const;
    /// Returns true if the drill is done or cancelled. Cancels it if the time budget is used up.
    bool isOver();
    bool isInShard(std::size_t number) const
    {
        return options.shards < 2 || number % options.shards + 1 == options.shard;
    }
    bool wantsPairs() const { return options.failures > 1 && options.only.empty(); }
    /// Builds the scenario and plans the baseline run.
    void prepare();
    /// Plans a report row and its trials.
    void addRow(const std::vector<Failure>& failures, Asked its);
    void planSingles();
    std::vector<drill_detail::PlannedRow> pairs() const;
    void planPairs();
    void goOn();
    /// Returns the callback that decides whether the trial's failures must last longer because a promise is still
    /// undecided.
    Player::IsOpen isOpen(const Trial& trial) const;
    /// Evaluates the promises for a finished trial and stores the result in it.
    void take(Trial& trial, const Seen& seen);
    /// Does one short step of work on the calling thread.
    void playSome();
    /// Plays all remaining trials of the current phase in parallel.
    void playAll(const std::function<void()>& progress, const std::function<bool()>& isEnded);
    /// Lists in `report` what was not tried because of options, limits, errors or cancellation.
    void tellOfOptions(Report& report) const;
};

Drill::State::Asked Drill::State::asked() const
{
    Asked out;
    for (const Promise promise : options.promises)
        out.set(indexOf(promise));
    return out.none() ? out.set() : out;
}

bool Drill::State::isOver()
{
    if (phase != Phase::Prepare && phase != Phase::Done && options.budget > Duration{})
        isCalledOff = isCalledOff || steadyTime() - begun >= options.budget;
    return phase == Phase::Done || isCalledOff;
}

void Drill::State::prepare()
{
    begun = steadyTime();
    auto made = scenarioOf(cluster, options.seed);
    if (!made) {
        error = made.error().toString();
        phase = Phase::Done;
        return;
    }
    scenario = std::make_shared<const Scenario>(std::move(*made));
    rows.push_back({.failures = {}, .asked = asked()});
    trials.push_back({.run = usualRun(*scenario)});
    phase = Phase::Usual;
}

void Drill::State::addRow(const std::vector<Failure>& failures, Asked its)
{
    for (Run& run : runsOf(*scenario, *judges, failures, options.isBrief))
        trials.push_back({.row = rows.size(), .run = std::move(run)});
    rows.push_back({.failures = failures, .asked = its});
}

void Drill::State::planSingles()
{
    for (const std::vector<Failure>& failures : options.only) {
        const auto isThere = [&](const Failure& one) { return drill_detail::fits(scenario->cluster, one); };
        if (!std::ranges::all_of(failures, isThere))
            mishaps.push_back(textOf(failures));
        else if (!failures.empty())
            addRow(failures, asked());
    }
    if (!options.only.empty() || options.failures < 1)
        return;
    std::size_t number = 0;
    for (const Failure& failure : singleFailures(*scenario, *judges)) {
        const bool isOfKind = options.kinds.empty() || std::ranges::count(options.kinds, failure.kind) > 0;
        const auto isAsked = [&](const std::string& name) { return containsValue(options.names, name); };
        if (isOfKind && (options.names.empty() || std::ranges::any_of(failure.names, isAsked)) &&
            (wantsPairs() || isInShard(number++)))
            addRow({failure}, asked());
    }
    pairsToCome = wantsPairs() ? std::min(pairs().size(), drill_detail::pairsMax) : 0;
}

/// Returns the failure pairs of this shard. A pair is not checked for promises that fewer failures already break.
std::vector<drill_detail::PlannedRow> Drill::State::pairs() const
{
    std::vector<Asked> open(rows.size(), asked());
    for (const Trial& trial : trials)
        for (std::size_t i = 0; i < promises.size() && trial.judgements; ++i)
            if (isBroken(trial.judgements->at(i)))
                open[trial.row].reset(i);
    std::vector<drill_detail::PlannedRow> out;
    std::size_t number = 0;
    for (std::size_t i = 1; i < rows.size(); ++i)
        for (std::size_t k = i + 1; k < rows.size(); ++k) {
            const Failure &one = rows[i].failures.front(), &other = rows[k].failures.front();
            const Asked its = open[0] & open[i] & open[k];
            if (joinsPairs(one) && joinsPairs(other) && areDistinct(scenario->cluster, one, other) &&
                isInShard(number++) && its.any())
                out.push_back({.failures = {one, other}, .asked = its});
        }
    // Server failures come first, because they are the simplest and the time budget may end the drill.
    std::ranges::stable_sort(out, {}, [](const auto& row) { return sectionOf({row.failures.back()}); });
    return out;
}

void Drill::State::planPairs()
{
    const auto all = pairs();
    const std::size_t count = std::min(all.size(), drill_detail::pairsMax);
    for (std::size_t i = 0; i < count; ++i)
        addRow(all[i].failures, all[i].asked);
    pairsLeftOut = all.size() - count;
    pairsToCome = 0;
}

/// Moves on to the next phase that has work, once all planned trials have finished.
void Drill::State::goOn()
{
    while (next == trials.size() && phase != Phase::Done) {
        if (phase == Phase::Usual && !judges->due().empty()) {
            planSingles();
            phase = Phase::Singles;
        } else if (phase == Phase::Singles && wantsPairs()) {
            planPairs();
            phase = Phase::Pairs;
        } else {
            phase = Phase::Done;
        }
    }
}

Player::IsOpen Drill::State::isOpen(const Trial& trial) const
{
    if (!judges)
        return {};
    return [this, its = rows[trial.row].asked](const Run& run, const Seen& seen) {
        const bool asksArrival = its[indexOf(Promise::Notified)] || its[indexOf(Promise::InTime)];
        return (asksArrival && judges->isOpen(Promise::Notified, run, seen)) ||
            (its[indexOf(Promise::Noticed)] && judges->isOpen(Promise::Noticed, run, seen));
    };
}

void Drill::State::take(Trial& trial, const Seen& seen)
{
    if (!judges)
        judges.emplace(*scenario, seen, options.within);
    trial.run.until = seen.until;
    trial.run.end = seen.end;
    trial.judgements = judges->judge(trial.run, seen);
    for (std::size_t i = 0; i < promises.size(); ++i)
        if (!rows[trial.row].asked[i] || judges->due().empty())
            trial.judgements->at(i) = {};
    ++done;
}

void Drill::State::playSome()
{
    if (phase == Phase::Prepare)
        return prepare();
    if (!player)
        player = std::make_unique<Player>(*scenario);
    if (!player->started()) {
        error = player->started().error().toString();
        phase = Phase::Done;
        return;
    }
    if (!player->advance(trials[next].run, isOpen(trials[next])))
        return;
    take(trials[next++], player->seen());
    player.reset();
    goOn();
}

void Drill::State::playAll(const std::function<void()>& progress, const std::function<bool()>& isEnded)
{
    std::vector<Trial> batch(trials.begin() + static_cast<std::ptrdiff_t>(next), trials.end());
    std::vector<std::size_t> order(batch.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(order, {}, [&](std::size_t i) { return batch[i].run.at; });
    std::vector<Duration> moments;
    moments.reserve(order.size());
    for (const std::size_t i : order)
        moments.push_back(batch[i].run.at);
    const auto finish = [&](Player& own, std::size_t branch) {
        Run run = batch[order[branch]].run;
        const auto isWaiting = isOpen(batch[order[branch]]);
        while (!own.advance(run, isWaiting)) { }
        return packed(own.seen());
    };
    const auto takeBranch = [&](std::size_t branch, const Result<std::string>& bytes) {
        Trial& trial = trials[next + order[branch]];
        if (const auto seen = bytes.and_then(unpacked))
            take(trial, *seen);
        else
            mishaps.push_back(textOf(trial.run.failures) + " (" + seen.error().message + ")");
        if (progress)
            progress();
    };
    branchOut({.count = batch.size(),
        .begin = [&] { return std::make_unique<drill_detail::DrillTrunk>(*scenario, moments, finish); },
        .done = takeBranch,
        .isCalledOff = isEnded,
        .cores = options.cores});
    if (isCalledOff)
        return;
    next = trials.size();
    goOn();
}

void Drill::State::tellOfOptions(Report& report) const
{
    const auto tell = [&](bool isSo, std::string sentence) {
        if (isSo)
            report.notTried.insert(report.notTried.begin(), std::move(sentence));
    };
    const auto left = static_cast<int>(report.runs - report.runsDone);
    tell(!wantsPairs(), Words::tr("Two failures at once."));
    tell(wantsPairs(),
        Words::tr("Three failures at once. Pairs at other moments, and what follows their end. Pairs with a stop, with "
                  "restarts in turn, or with a receiver that answers after 5 s."));
    tell(pairsLeftOut > 0,
        Words::tr("%n more pair of failures.|%n more pairs of failures.", nullptr, static_cast<int>(pairsLeftOut)));
    tell(options.isBrief, Words::tr("Other moments for each failure, and what follows its end."));
    tell(!options.kinds.empty() || !options.names.empty() || !options.only.empty() || options.failures < 1,
        Words::tr("Failures that were not asked for."));
    tell(options.shards > 1,
        filled(Words::tr("The failures of the other shards. This is shard %1 of %2."),
            {std::to_string(options.shard), std::to_string(options.shards)}));
    tell(!mishaps.empty(), filled(Words::tr("Failures that could not be played: %1."), {fewOf(mishaps)}));
    tell(isCalledOff && left > 0,
        Words::tr(
            "%n run, because the drill was ended early.|%n runs, because the drill was ended early.", nullptr, left));
}

Drill::Drill(Cluster cluster, Options options)
    : m_state(std::make_unique<State>(State{.cluster = std::move(cluster), .options = std::move(options)}))
{
}

Drill::~Drill() = default;

bool Drill::advance()
{
    if (!m_state->isOver())
        m_state->playSome();
    return m_state->isOver();
}

void Drill::finish(const std::function<void()>& progress, const std::function<bool()>& isCalledOff)
{
    State& state = *m_state;
    const auto isEnded = [&] {
        state.isCalledOff = state.isCalledOff || (isCalledOff && isCalledOff());
        return state.isOver();
    };
    while (!isEnded()) {
        const std::size_t before = state.done;
        if (state.judges && !state.player) {
            state.playAll(progress, isEnded);
            continue;
        }
        state.playSome();
        if (progress && state.done > before)
            progress();
    }
}

std::size_t Drill::runs() const { return m_state->trials.size() + m_state->pairsToCome; }
std::size_t Drill::runsDone() const { return m_state->done; }
std::shared_ptr<const Scenario> Drill::scenario() const { return m_state->scenario; }

Report Drill::report() const
{
    const State& state = *m_state;
    Report out{.headline = state.error, .assumed = state.cluster.notes, .runs = runs(), .runsDone = runsDone()};
    if (!state.error.empty())
        return out;
    for (const drill_detail::PlannedRow& row : state.rows)
        out.rows.push_back(
            {.section = sectionOf(row.failures), .failures = row.failures, .title = textOf(row.failures)});
    out.isComplete = state.phase == State::Phase::Done && out.runsDone == out.runs && state.mishaps.empty();
    if (state.judges) {
        const Scenario& scenario = *state.scenario;
        out.assumed.insert(out.assumed.begin(), scenario.assumed.begin(), scenario.assumed.end());
        out.notTried = scenario.notTried;
        addFindings(scenario, state.trials, out);
        out.notifiesNobody = state.judges->due().empty();
        if (out.notifiesNobody) {
            out.findings = {nobodyNotified(scenario, state.trials.front().run)};
            out.rows.front().cells.front() = {
                .verdict = Cell::Verdict::Broken, .text = Words::tr("nobody", "is notified"), .finding = 0};
        } else {
            tellOfPlan(scenario, *state.judges, out);
        }
    }
    state.tellOfOptions(out);
    conclude(out);
    return out;
}

Status repeat(const Scenario& scenario, const Run& run, const Trace::Subscriber& listener)
{
    Player player(scenario, listener);
    HALAB_TRY(player.started());
    player.playTo(run, run.end);
    return {};
}

} // namespace halab::lab::drill
