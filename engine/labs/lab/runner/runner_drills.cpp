// The Runner methods for checks that a drill decides.

#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/predicates/drill.h"
#include "lab/runner/runner.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::lab {

/// Collects the trials of the current step's drill. A changed file or flag makes them obsolete.
void Runner::noteTrial(const Event& event)
{
    if (m_current < 0)
        return;
    auto& progress = m_steps[static_cast<std::size_t>(m_current)];
    const bool isEdit = event.kind == kind::configChanged || event.kind == kind::flagsChanged;
    if (isEdit)
        m_lastEdit = event.id;
    if (isEdit || event.kind == kind::drillStarted)
        progress.trials.clear();
    else if (event.kind == kind::drillTrial &&
        findCurrentDrill(m_try ? m_try->start() : progress.seenSince, m_evidence))
        progress.trials.push_back({.title = field::title(event), .finding = event.fieldText("finding")});
}

/// Returns the anchor of a check that needs a drill. It is set once all other checks of the current step have passed,
/// because their feedback is more specific and a drill takes CPU time from the running nodes.
Judge::Anchor Runner::drillAnchor(const Progress& progress, const Judge& judge) const
{
    const auto isDone = [&](const Judge& other) {
        return &other == &judge || other.verdict() == ExerciseVerdict::Pass || other.isUntold() ||
            (m_exercise.incident && other.check().predicate->question()); // an incident asks after the repair
    };
    if (progress.state != StepState::Current || !std::ranges::all_of(progress.attempt.judges(), isDone))
        return {};
    if (m_try)
        return progress.attempt.anchor();
    return {.set = true, .event = progress.seenSince, .at = progress.currentSince};
}

const DrillWish* Runner::pendingDrill() const
{
    if (m_current < 0)
        return nullptr;
    for (const auto& judge : m_steps[static_cast<std::size_t>(m_current)].attempt.judges()) {
        const auto* request = judge.check().predicate->requiredDrill();
        if (request && judge.isRunning() && !findCurrentDrill(judge.anchor().event, m_evidence) &&
            describeUnloadedChange(m_evidence).empty())
            return request;
    }
    return nullptr;
}

} // namespace halab::lab
