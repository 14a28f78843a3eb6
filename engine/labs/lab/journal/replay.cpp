#include "lab/journal/replay.h"

#include "base/human_duration.h"
#include "cluster/nodes/kinds.h"
#include "host/steps.h"

#include <algorithm>
#include <cassert>

namespace halab::lab::journal {

namespace {

constexpr auto replaySlice = std::chrono::seconds{1}; ///< Lab time between two checks for cancellation.

/// Runs a simulated lab forward to given positions in its journal (the log of the run's inputs). Reports the progress
/// of the replay.
class ReplayCursor {
public:
    ReplayCursor(JournaledSession& run, const JournalPosition& until, const ReplayProgressCallback& onProgress)
        : m_run(run)
        , m_world(run.world())
        , m_onProgress(onProgress)
        , m_startTime(run.position().at)
        , m_totalDuration(until.at - m_startTime)
    {
    }

    Status advanceTo(const JournalPosition& position)
    {
        assert(m_run.journal().runtime == "simulated");
        const auto end = m_run.startedAt() + position.at;
        const auto isReached = [&] { return executedSteps(m_world) >= position.step; };
        const auto never = [] { return false; };
        m_isCaughtUp = false;
        while (m_world.now() < end || !(m_isCaughtUp || isReached())) {
            if (m_onProgress && !m_onProgress(progress()))
                return fail(ErrorKind::Canceled, "the run was not restored, because you canceled it");
            m_world.setSpeed(1);
            const auto limit = std::min<Duration>(replaySlice, end - m_world.now());
            // Once the step count is reached, nothing else is due before the target time, so only time advances.
            m_isCaughtUp = !(isReached() ? m_world.runUntil(never, limit) : m_world.runUntil(isReached, limit)) &&
                m_world.speed() > 0; // otherwise an event paused the world, and more may be due at this time
        }
        return {};
    }

private:
    double progress() const
    {
        return m_totalDuration > Duration::zero()
            ? std::clamp(seconds(m_run.position().at - m_startTime) / seconds(m_totalDuration), 0.0, 1.0)
            : 1;
    }

    JournaledSession& m_run;
    World& m_world;
    const ReplayProgressCallback& m_onProgress;
    Duration m_startTime, m_totalDuration;
    bool m_isCaughtUp = false; ///< True if the simulation has executed all events that are due at the current lab time.
};

/// Applies journal inputs to a session, and discards the results.
struct InputApplier {
    Session& session;

    void operator()(const CommandInput& input) const { (void)session.perform(input.command, input.by); }
    void operator()(const HttpRequestInput& input) const
    {
        session.request(input.node, input.request, input.timeout, [](const auto& /*response*/) {});
    }
    void operator()(const CancelRequestInput& input) const { session.cancelRequest(input.requestId); }
    void operator()(const FireAlertInput& input) const
    {
        (void)session.fire(input.alert, [](const Status& /*status*/) {});
    }
    void operator()(const ResolveAlertInput& input) const { (void)session.resolve(input.alertId); }
    void operator()(const PageOpenedInput& input) const { session.opened(input.page); }
    void operator()(const AnswerInput& input) const { session.answer(input.question, input.value); }
    void operator()(const ShowHintInput& input) const { (void)session.showHint(input.index); }
    void operator()(const SolveStepInput& /*input*/) const { (void)session.solveStep(); }
    void operator()(const PlayInput& /*input*/) const { (void)session.play(); }
    void operator()(const SkipStepInput& /*input*/) const { (void)session.skipStep(); }
    void operator()(const TryForkInput& input) const { (void)session.tryFork(input.index); }
    void operator()(const AddNodeInput& input) const
    {
        (void)session.redesign(
            {.verb = DesignEdit::addLinkedNode, .name = std::string(kindOf(input.kind).keyword)}, input.by);
    }
    void operator()(const RemoveNodeInput& input) const
    {
        (void)session.redesign({.verb = DesignEdit::remove, .name = input.node}, input.by);
    }
    void operator()(const RedesignInput& input) const { (void)session.redesign(input.change, input.by); }
    void operator()(const RestoreNodeInput& input) const
    {
        (void)session.redesign({.verb = DesignEdit::restore, .name = input.node}, input.by);
    }
};

bool isAtOrBefore(const JournalPosition& entry, const JournalPosition& until)
{
    return entry.at <= until.at && entry.step <= until.step;
}

} // namespace

SessionOptions replayOptions(const Journal& journal, const SessionOptions& options)
{
    auto merged = options;
    merged.runtime = journal.runtime;
    merged.timing = journal.timing;
    merged.part = labPartNamed(journal.part);
    merged.seed = journal.seed;
    merged.headless = journal.headless;
    merged.solveCounts = journal.solvedStepsKeepPoints;
    merged.resume = journal.resume;
    merged.usesLegacyEditing = !journal.editsDesign;
    return merged;
}

Status continueReplay(JournaledSession& run, const Journal& journal, const JournalPosition& until,
    const ReplayProgressCallback& onProgress)
{
    if (journal.runtime != "simulated")
        return fail(ErrorKind::Unsupported, "only simulated runs can be repeated, and this one ran in real time");
    ReplayCursor cursor(run, until, onProgress);
    const InputApplier applier{run};
    for (auto i = run.journal().entries.size(); i < journal.entries.size(); ++i) {
        const auto& entry = journal.entries[i];
        if (!isAtOrBefore(entry.position, until))
            break;
        HALAB_TRY(cursor.advanceTo(entry.position));
        if (run.position() != entry.position)
            return fail(ErrorKind::InvalidInput,
                "the repeated run differs before " + formatHumanDuration(entry.position.at) +
                    ", because it was made with another version of the lab or of HA Lab");
        std::visit(applier, entry.input);
    }
    return cursor.advanceTo(until);
}

Result<std::unique_ptr<JournaledSession>> replay(const Journal& journal, const JournalPosition& until,
    const SessionOptions& options, const ReplayProgressCallback& onProgress)
{
    auto run = open(replayOptions(journal, options));
    HALAB_TRY(run);
    HALAB_TRY(continueReplay(**run, journal, until, onProgress));
    (*run)->run(1, RunUntil::Nothing);
    return run;
}

} // namespace halab::lab::journal
