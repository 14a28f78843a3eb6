#include "lab/pilot/variation_run.h"

#include "base/human_duration.h"
#include "base/words.h"
#include "host/vocabulary.h"
#include "lab/loading/theory.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace variation_run_detail {

constexpr Duration slice = std::chrono::seconds{2};
constexpr Duration timeMax = std::chrono::hours{2}; ///< Limit for the lab time of the entire run.
constexpr int framesWanted = 40;
constexpr std::size_t toldMax = 6;

/// Estimates how long the effects of an action take: one alert passing through to the last Alertmanager, plus a second
/// alert caused by it.
Duration effectsIn(const Exercise& exercise)
{
    const auto times = intervalsOf(exercise);
    return 2 * (times.seen() + times.hold + times.groupWait + times.peerTimeout) + times.groupInterval;
}

/// Fills in `summary` and `details` from the notifications received since the first frame.
void tell(PlayedVariation& played)
{
    const auto from = played.frames.front()->now;
    std::vector<Time> times;
    for (const auto& event : played.events) {
        if (event.kind != kind::notificationReceived || event.at < from)
            continue;
        times.push_back(event.at);
        const auto text = event.fieldText("status") == "resolved" ? Words::tr("“resolved” after %1 from %2")
                                                                  : Words::tr("“firing” after %1 from %2");
        if (times.size() <= toldMax)
            played.details += (times.size() > 1 ? " · " : "") +
                filled(text, {formatHumanDuration(event.at - from), event.fieldText("from")});
    }
    played.details += times.size() > toldMax ? " · …" : "";
    played.summary = times.size() == 2
        ? filled(Words::tr("2 notifications, %1 apart"), {formatHumanDuration(times.back() - times.front())})
        : filled(Words::tr("%n notification in %1|%n notifications in %1", nullptr, static_cast<int>(times.size())),
              {formatHumanDuration(played.frames.back()->now - from)});
}

} // namespace variation_run_detail

Result<std::unique_ptr<VariationRun>> VariationRun::open(const Variation& variation)
{
    const auto machine = makeMachineHost();
    auto exercise = loadVariation(machine->host().disk(), variation);
    HALAB_TRY(exercise);
    std::unique_ptr<VariationRun> run(new VariationRun);
    run->m_played.picture = exercise->picture;
    run->m_effects = variation_run_detail::effectsIn(*exercise);
    const auto hear = [&events = run->m_played.events](const Event& event) {
        if (event.kind != kind::log)
            events.push_back(event);
    };
    auto session = Session::open(
        {.runtime = "simulated", .seed = variation.seed, .headless = true, .listener = hear}, std::move(*exercise));
    HALAB_TRY(session);
    run->m_session = std::move(*session);
    return run;
}

/// Does one slice of work towards the fork: solves the preceding steps, then starts the fork's actions.
Status VariationRun::approach()
{
    const auto& runner = m_session->runner();
    const auto& fork = m_session->exercise().forks.front();
    const auto& steps = m_session->exercise().steps;
    const auto from = std::ranges::find(steps, fork.from, &Step::id) - steps.begin();
    const auto isNext = [&] { return runner.currentStep() > m_solved && !m_session->isSolving(); };
    if (!m_session->world().runUntil([&] { return isNext() || runner.isFinished(); }, variation_run_detail::slice))
        // Skip a step that fails because of the changed slider value.
        return runner.hasFailed() && !m_session->isSolving() ? m_session->skipStep() : Status{};
    m_solved = runner.currentStep();
    if (m_solved < 0 || m_solved > from)
        return fail(ErrorKind::InvalidInput, "the step “" + fork.from + "” was over before it began");
    if (m_solved == from) {
        m_end = m_session->world().now() + (fork.lasts > Duration::zero() ? fork.lasts : m_effects);
        takeFrame();
    }
    return m_session->solveStep();
}

Result<bool> VariationRun::advance()
{
    namespace detail = variation_run_detail;
    auto& world = m_session->world();
    if (!m_session->solveError().empty())
        return fail(ErrorKind::InvalidInput, m_session->solveError());
    if (world.now() - m_session->startedAt() > detail::timeMax || m_played.events.size() > eventsMax)
        return fail(ErrorKind::Limit, "the simulation takes too long");
    if (isZero(m_end)) {
        HALAB_TRY(approach());
        return false;
    }
    if (world.now() >= m_end)
        return true;
    const auto lasts = m_session->exercise().forks.front().lasts;
    const auto frameAt =
        m_played.frames.back()->now + (lasts > Duration::zero() ? lasts : m_effects) / detail::framesWanted;
    const auto next = m_played.frames.size() < framesMax ? std::min(frameAt, m_end) : m_end;
    world.runUntil([] { return false; }, std::min<Duration>(next - world.now(), detail::slice));
    if (lasts == Duration::zero() && m_session->isSolving())
        m_end = world.now() + m_effects;
    if (world.now() >= next)
        takeFrame();
    return false;
}

PlayedVariation VariationRun::take()
{
    auto out = std::exchange(m_played, {});
    variation_run_detail::tell(out);
    return out;
}

} // namespace halab::lab
