#include "lab/journal/repeat.h"

#include "base/human_duration.h"
#include "host/steps.h"
#include "lab/checks/judge.h"

#include <algorithm>

namespace halab::lab::journal {

namespace repeat_detail {

constexpr auto slice = std::chrono::seconds{1}; ///< Lab time between two checks for cancellation.

/// Advances a simulated world to journal positions, and reports the progress.
class Way {
public:
    Way(JournaledSession& run, const Place& until, const GoOn& goOn)
        : m_run(run)
        , m_world(run.world())
        , m_goOn(goOn)
        , m_from(run.place().at)
        , m_all(until.at - m_from)
    {
    }

    Status to(const Place& place)
    {
        const auto end = m_run.startedAt() + place.at;
        const auto isReached = [&] { return stepsOf(m_world) >= place.step; };
        const auto never = [] { return false; };
        m_isEven = false;
        while (m_world.now() < end || !(m_isEven || isReached())) {
            if (m_goOn && !m_goOn(done()))
                return fail(ErrorKind::Canceled, "the run was not restored, because you canceled it");
            m_world.setSpeed(1);
            const auto limit = std::min<Duration>(slice, end - m_world.now());
            // Once the step count is reached, nothing else is due before the target time, so only time advances.
            m_isEven = !(isReached() ? m_world.runUntil(never, limit) : m_world.runUntil(isReached, limit)) &&
                m_world.speed() > 0; // otherwise an event paused the world, and more may be due at this time
        }
        return {};
    }

private:
    double done() const
    {
        return m_all > Duration::zero() ? std::clamp(seconds(m_run.place().at - m_from) / seconds(m_all), 0.0, 1.0) : 1;
    }

    JournaledSession& m_run;
    World& m_world;
    const GoOn& m_goOn;
    Duration m_from, m_all;
    bool m_isEven = false; ///< All events that are due by now have run.
};

/// Applies journal inputs to a session, and discards the results.
class Doing {
public:
    explicit Doing(Session& session)
        : m_session(session)
    {
    }

    void operator()(const Perform& input) const { (void)m_session.perform(input.command, input.by); }
    void operator()(const Ask& input) const
    {
        m_session.request(input.node, input.request, input.timeout, [](const auto& /*answer*/) {});
    }
    void operator()(const Cancel& input) const { m_session.cancelRequest(input.request); }
    void operator()(const Fire& input) const
    {
        (void)m_session.fire(input.alert, [](const Status& /*status*/) {});
    }
    void operator()(const Resolve& input) const { (void)m_session.resolve(input.alert); }
    void operator()(const Opened& input) const { m_session.opened(input.what); }
    void operator()(const Answer& input) const { m_session.answer(input.question, input.value); }
    void operator()(const ShowHint& input) const { (void)m_session.showHint(input.index); }
    void operator()(const SolveStep& /*input*/) const { (void)m_session.solveStep(); }
    void operator()(const Play& /*input*/) const { (void)m_session.play(); }
    void operator()(const SkipStep& /*input*/) const { (void)m_session.skipStep(); }
    void operator()(const TryFork& input) const { (void)m_session.tryFork(input.index); }
    void operator()(const AddNode& input) const { (void)m_session.addNode(input.kind, input.by); }
    void operator()(const RemoveNode& input) const { (void)m_session.removeNode(input.node, input.by); }
    void operator()(const Design& input) const { (void)m_session.redesign(input.change, input.by); }
    void operator()(const RestoreNode& input) const { (void)m_session.restoreNode(input.node, input.by); }

private:
    Session& m_session;
};

bool isUntil(const Place& entry, const Place& until) { return entry.at <= until.at && entry.step <= until.step; }

} // namespace repeat_detail

SessionOptions optionsOf(const Journal& journal, const SessionOptions& options)
{
    auto same = options;
    same.runtime = journal.runtime;
    same.timing = journal.timing;
    same.seed = journal.seed;
    same.headless = journal.headless;
    same.solveCounts = journal.solveCounts;
    same.resume = journal.resume;
    return same;
}

Status follow(JournaledSession& run, const Journal& journal, const Place& until, const GoOn& goOn)
{
    namespace detail = repeat_detail;
    if (journal.runtime != "simulated")
        return fail(ErrorKind::Unsupported, "only simulated runs can be repeated, and this one ran in real time");
    detail::Way way(run, until, goOn);
    const detail::Doing doing(run);
    for (auto i = run.journal().entries.size(); i < journal.entries.size(); ++i) {
        const auto& entry = journal.entries[i];
        if (!detail::isUntil(entry.place, until))
            break;
        HALAB_TRY(way.to(entry.place));
        if (run.place() != entry.place)
            return fail(ErrorKind::InvalidInput,
                "the repeated run differs before " + formatHumanDuration(entry.place.at) +
                    ", because it was made with another version of the lab or of HA Lab");
        std::visit(doing, entry.input);
    }
    return way.to(until);
}

Result<std::unique_ptr<JournaledSession>> repeat(
    const Journal& journal, const Place& until, const SessionOptions& options, const GoOn& goOn)
{
    auto run = open(optionsOf(journal, options));
    HALAB_TRY(run);
    HALAB_TRY(follow(**run, journal, until, goOn));
    (*run)->run(1, RunUntil::Nothing);
    return run;
}

} // namespace halab::lab::journal
