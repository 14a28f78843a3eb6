#include "lab/journal/again.h"

#include "exercise/exercise.h"
#include "lab/runner/runner.h"

#include <algorithm>

namespace halab::lab::journal {

namespace again_detail {

constexpr auto slice = std::chrono::seconds{1}; ///< Lab time between two checks for cancellation.
constexpr auto replayMax = std::chrono::hours{2};

bool isQuestion(const http::Request& request)
{
    return request.method.empty() || request.method == "GET" || request.method == "HEAD" ||
        request.path.starts_with("/api/v1/query"); // long queries use POST
}

/// Returns whether the input leaves the cluster unchanged.
bool isHarmless(const Input& input)
{
    if (const auto* ask = std::get_if<Ask>(&input))
        return isQuestion(ask->request);
    return std::holds_alternative<Cancel>(input) || std::holds_alternative<Opened>(input) ||
        std::holds_alternative<Answer>(input) || std::holds_alternative<ShowHint>(input);
}

/// Returns whether a check of the current step has failed and can no longer pass.
bool hasFailed(const JournaledSession& run)
{
    const auto* step = run.runner().step();
    return step && std::ranges::any_of(step->checks, [&](const Check& check) {
        const auto* judge = run.runner().judge(check.id);
        return judge && judge->isSettled() && judge->verdict() != Verdict::Pass;
    });
}

/// Returns a plan without the journal entries of the current step, but with the hints shown in it.
WayBack cut(const Journal& journal, const StepStart& start)
{
    WayBack out{.journal = journal, .until = start.place, .hints = {}};
    auto& entries = out.journal.entries;
    const auto first = entries.begin() + static_cast<std::ptrdiff_t>(start.entries);
    for (auto entry = first; entry != entries.end(); ++entry) {
        if (const auto* hint = std::get_if<ShowHint>(&entry->input))
            out.hints.push_back(static_cast<int>(hint->index));
    }
    entries.erase(first, entries.end());
    return out;
}

/// Runs the world until the lab has solved the finished steps again.
Status playFinished(JournaledSession& run, const GoOn& goOn)
{
    const auto end = run.world().now() + replayMax;
    const auto isThere = [&] { return run.runner().isReady() && !run.isResuming(); };
    const auto all = std::max<std::size_t>(1, run.journal().resume.steps.size());
    for (bool arrived = false; !arrived;) {
        const auto done = static_cast<double>(std::max(0, run.runner().currentStep())) / static_cast<double>(all);
        if (goOn && !goOn(std::min(1.0, done)))
            return fail(ErrorKind::Canceled, "the step was not started again, because you canceled it");
        if (run.world().now() > end || !run.solveError().empty())
            return fail(ErrorKind::Internal, "the finished steps could not be repeated: " + run.solveError());
        run.run(1, RunUntil::Nothing);
        arrived = run.world().runUntil(isThere, slice);
    }
    return {};
}

} // namespace again_detail

Result<WayBack> wayBack(JournaledSession& run, Beginning beginning)
{
    if (run.runner().currentStep() < 0)
        return fail(ErrorKind::InvalidInput, "no step is under way");
    const auto& journal = run.journal();
    const auto& start = run.stepStart();
    const bool isKnown = journal.runtime == "simulated" && !run.isResuming() && start.entries < entriesMax;
    if (beginning == Beginning::AsItWas && isKnown)
        return again_detail::cut(journal, start);
    WayBack out{.journal = journal, .until = {}, .hints = {}};
    out.journal.entries.clear();
    if (!run.isResuming()) // while resuming, the existing saved run is still current
        out.journal.resume = savedRunOf(run.snapshot().guide, journal.timing, journal.seed);
    return out;
}

Status goBack(JournaledSession& run, const WayBack& way, const GoOn& goOn)
{
    if (!way.until)
        return run.world().kind() == "simulated" ? again_detail::playFinished(run, goOn) : Status{};
    HALAB_TRY(follow(run, way.journal, *way.until, goOn));
    for (const int hint : way.hints)
        HALAB_TRY(run.showHint(static_cast<std::size_t>(hint)));
    return {};
}

bool isTouched(const JournaledSession& run)
{
    const auto& entries = run.journal().entries;
    const auto first = std::min(run.stepStart().entries, entries.size());
    const auto isCommand = [](const Entry& entry) { return !again_detail::isHarmless(entry.input); };
    return again_detail::hasFailed(run) ||
        std::any_of(entries.begin() + static_cast<std::ptrdiff_t>(first), entries.end(), isCommand);
}

} // namespace halab::lab::journal
