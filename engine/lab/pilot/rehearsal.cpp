#include "lab/pilot/rehearsal.h"

#include "base/words.h"
#include "exercise/exercise.h"
#include "lab/pilot/solving.h"
#include "lab/runner/runner.h"

#include <algorithm>
#include <span>

namespace halab::lab {

namespace rehearsal_detail {

constexpr auto slice = std::chrono::seconds{1}; ///< Lab time between two polls of the solution.
constexpr double usualSeconds = 30; ///< Used to estimate progress, which a solution does not report.

/// Runs the current step's solution. Returns true if the step passes, and false if it needs a restart or is cancelled.
bool solves(journal::JournaledSession& run, const journal::GoOn& goOn)
{
    Solving solving;
    solving.begin();
    const auto begun = run.world().now();
    while (!solving.look(run)) {
        if (!solving.isBusy())
            return true;
        const double took = seconds(run.world().now() - begun);
        if (goOn && !goOn(0.5 + 0.5 * took / (took + usualSeconds)))
            return false;
        run.run(1, RunUntil::Nothing);
        run.world().runUntil([] { return false; }, slice);
    }
    return false;
}

} // namespace rehearsal_detail

journal::Beginning passableBeginning(journal::JournaledSession& run, const journal::GoOn& goOn)
{
    const auto way = journal::wayBack(run);
    if (!way || !way->until)
        return journal::Beginning::AsSolved;
    if (run.runner().currentStep() == 0) // no earlier step can interfere
        return journal::Beginning::AsItWas;
    const auto firstHalf = [&](double done) { return !goOn || goOn(done / 2); };
    const auto unseen = journal::repeat(way->journal, *way->until, {.labFolder = run.exercise().folder}, firstHalf);
    return unseen && rehearsal_detail::solves(**unseen, goOn) ? journal::Beginning::AsItWas
                                                              : journal::Beginning::AsSolved;
}

std::string whyNotAsItWas()
{
    return Words::tr("Something from an earlier step was in the way, so the lab has replayed the finished steps. "
                     "You keep your points.");
}

bool hasEarlierEdits(const journal::JournaledSession& run)
{
    const std::span entries(run.journal().entries);
    return std::ranges::any_of(
        entries.first(std::min(run.stepStart().entries, entries.size())), [](const journal::Entry& entry) {
            const auto* done = std::get_if<journal::Perform>(&entry.input);
            return done && changesConfiguration(done->command);
        });
}

} // namespace halab::lab
