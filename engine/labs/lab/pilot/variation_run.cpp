#include "lab/pilot/variation_run.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "host/vocabulary.h"
#include "lab/loading/theory.h"
#include "lab/pilot/variation_focus.h"
#include "lab/runner/runner.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

namespace {

constexpr Duration variationTimeSlice = std::chrono::seconds{2};
/// The maximum duration of an entire what-if run, in lab time.
constexpr Duration variationTimeMax = std::chrono::hours{2};
constexpr int targetFrameCount = 40;
constexpr std::size_t listedNotificationsMax = 6;

/// Estimates how long it takes until all effects of an action have occurred. Allows time for one alert to pass through
/// to the last Alertmanager, and then for a second alert that results from the first.
Duration settleTimeOf(const Exercise& exercise)
{
    const auto intervals = intervalsOf(exercise);
    return 2 * (intervals.detectionDelayMax() + intervals.holdDuration + intervals.groupWait + intervals.peerTimeout) +
        intervals.groupInterval;
}

/// Describes the notifications of a what-if run in `result.summary` and `result.details`. Counts only notifications
/// received since the first snapshot in `result.frames`.
void summarizeNotifications(VariationResult& result)
{
    const auto from = result.frames.front()->now;
    std::vector<Time> times;
    for (const auto& event : result.events) {
        if (event.kind != kind::notificationReceived || event.at < from)
            continue;
        times.push_back(event.at);
        const auto text =
            field::isResolved(event) ? I18n::tr("“resolved” after %1 from %2") : I18n::tr("“firing” after %1 from %2");
        if (times.size() <= listedNotificationsMax)
            result.details += (times.size() > 1 ? " · " : "") +
                formatText(text, {formatHumanDuration(event.at - from), field::from(event)});
    }
    result.details += times.size() > listedNotificationsMax ? " · …" : "";
    result.summary = times.size() == 2
        ? formatText(I18n::tr("2 notifications, %1 apart"), {formatHumanDuration(times.back() - times.front())})
        : formatText(I18n::tr("%n notification in %1|%n notifications in %1", nullptr, static_cast<int>(times.size())),
              {formatHumanDuration(result.frames.back()->now - from)});
}

} // namespace

Result<std::unique_ptr<VariationRun>> VariationRun::open(const Variation& variation)
{
    const auto machine = makeMachineHost();
    auto exercise = loadVariation(machine->host().disk(), variation);
    HALAB_TRY(exercise);
    std::unique_ptr<VariationRun> run(new VariationRun);
    run->m_result.diagram = exercise->picture;
    run->m_settleTime = settleTimeOf(*exercise);
    const auto onEvent = [&events = run->m_result.events](const Event& event) {
        if (event.kind != kind::log)
            events.push_back(event);
    };
    auto session = Session::open(
        {.runtime = "simulated", .seed = variation.seed, .headless = true, .listener = onEvent}, std::move(*exercise));
    HALAB_TRY(session);
    run->m_session = std::move(*session);
    return run;
}

/// Advances the simulation by a short interval towards the step at which the what-if scenario begins (the fork).
/// Repeated calls solve the preceding steps and then start the scenario's actions.
Status VariationRun::advanceToFork()
{
    const auto& runner = m_session->runner();
    const auto& fork = m_session->exercise().forks.front();
    const auto& steps = m_session->exercise().steps;
    const auto forkStep = std::ranges::find(steps, fork.from, &Step::id) - steps.begin();
    const auto canStartNextStep = [&] { return runner.currentStep() > m_lastStartedStep && !m_session->isSolving(); };
    if (!m_session->world().runUntil([&] { return canStartNextStep() || runner.isFinished(); }, variationTimeSlice))
        // Skip a step that fails because of the changed slider value.
        return runner.hasFailed() && !m_session->isSolving() ? m_session->skipStep() : Status{};
    m_lastStartedStep = runner.currentStep();
    if (m_lastStartedStep < 0 || m_lastStartedStep > forkStep)
        return fail(ErrorKind::InvalidInput, "the step “" + fork.from + "” was over before it began");
    if (m_lastStartedStep == forkStep) {
        m_end = m_session->world().now() + (fork.lasts > Duration::zero() ? fork.lasts : m_settleTime);
        captureFrame();
    }
    return m_session->solveStep();
}

Result<bool> VariationRun::advance()
{
    auto& world = m_session->world();
    if (!m_session->solveError().empty())
        return fail(ErrorKind::InvalidInput, m_session->solveError());
    if (world.now() - m_session->startedAt() > variationTimeMax || m_result.events.size() > eventsMax)
        return fail(ErrorKind::Limit,
            "the simulation takes too long (limit: " + std::to_string(variationTimeMax / std::chrono::hours{1}) +
                " hours of lab time and " + std::to_string(eventsMax) + " events)");
    if (isZero(m_end)) {
        HALAB_TRY(advanceToFork());
        return false;
    }
    if (world.now() >= m_end)
        return true;
    const auto forkDuration = m_session->exercise().forks.front().lasts;
    const auto frameAt = m_result.frames.back()->now +
        (forkDuration > Duration::zero() ? forkDuration : m_settleTime) / targetFrameCount;
    const auto next = m_result.frames.size() < framesMax ? std::min(frameAt, m_end) : m_end;
    world.runUntil([] { return false; }, std::min<Duration>(next - world.now(), variationTimeSlice));
    if (forkDuration == Duration::zero() && m_session->isSolving())
        m_end = world.now() + m_settleTime;
    if (world.now() >= next)
        captureFrame();
    return false;
}

Result<VariationResult> VariationRun::runToEnd(const Variation& variation)
{
    const auto run = open(variation);
    HALAB_TRY(run);
    for (bool isFinished = false; !isFinished;) {
        const auto advanced = (*run)->advance();
        HALAB_TRY(advanced);
        isFinished = *advanced;
    }
    return (*run)->takeResult();
}

VariationResult VariationRun::takeResult()
{
    auto out = std::exchange(m_result, {});
    if (out.diagram.evidence == StepEvidence::Alert)
        focusOnAlert(out, out.diagram.evidenceSubject);
    summarizeNotifications(out);
    return out;
}

} // namespace halab::lab
