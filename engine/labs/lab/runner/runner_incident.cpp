// The Runner methods for an incident: its tries, its questions about the cause, and its report.

#include "base/i18n.h"
#include "exercise/incident_report.h"
#include "lab/action_wording.h"
#include "lab/runner/incident_debrief.h"
#include "lab/runner/incident_guide.h"
#include "lab/runner/incident_repairs.h"
#include "lab/runner/runner.h"

#include <algorithm>

namespace halab::lab {

/// Replaces applyStudentAction() and updateAnchors(): only a try starts the clock, and each change clears all checks.
void Runner::followTry()
{
    auto& progress = m_steps.front();
    auto& attempt = progress.attempt;
    const EventId reset = m_try->takeReset();
    if (reset == 0 && isIncidentRepaired())
        return;
    if (reset != 0) {
        attempt.restart(StepAttempt::RestartCause::Edited, reset);
        progress.trials.clear();
    }
    if (attempt.isLost())
        m_try->onVerdict();
    if (m_try->phase() != TryTracker::Phase::Running || attempt.anchor().set)
        return;
    if (const auto* event = firstFit(*progress.step->anchor, m_try->start(), m_evidence))
        setAnchor(0, *event);
}

bool Runner::isTryOver() const
{
    return m_try && (m_try->phase() == TryTracker::Phase::Interrupted || m_try->phase() == TryTracker::Phase::Over);
}

bool Runner::isIncidentRepaired() const
{
    return std::ranges::all_of(m_steps.front().attempt.judges(), [](const Judge& judge) {
        return judge.check().predicate->question() || judge.verdict() == ExerciseVerdict::Pass || judge.isUntold();
    });
}

/// A script gets no questions, and "Solve it" answers them itself. Both count as having named the cause.
bool Runner::isCauseNamed() const
{
    const auto asks = [](const Judge& judge) { return judge.check().predicate->question() != nullptr; };
    const auto& progress = m_steps.front();
    return progress.solved || std::ranges::none_of(progress.attempt.judges(), asks) || hasNamedCause(m_evidence);
}

void Runner::chargeEarlierHints()
{
    auto& progress = m_steps.front();
    const auto count =
        std::min(progress.hintsShown.size(), std::size_t(std::max(0, m_options.earlierAttempts.hintCount)));
    for (std::size_t i = 0; i < count; ++i) {
        m_hintCost += progress.hintsShown[i] ? 0 : progress.step->hints[i].cost;
        progress.hintsShown[i] = true;
    }
}

IncidentReport Runner::makeIncidentReport() const
{
    using enum IncidentReport::Outcome;
    const auto& progress = m_steps.front();
    IncidentReport out{.asksForCause = m_ready && !m_finished && isIncidentRepaired()};
    if (!m_ready)
        return out;
    out.firstOutage = recordFirstOutage(m_evidence, m_readyEvent);
    out.evidenceLines = m_options.evidenceLines ? m_options.evidenceLines() : nullptr;
    if (out.asksForCause && out.evidenceLines)
        out.evidencePrompt = findEvidencePrompt(m_evidence);
    if (m_try && m_try->phase() == TryTracker::Phase::Preparing)
        out.latestTry.emplace();
    else if (const EventId start = m_try ? m_try->start() : progress.attempt.anchor().event; start != 0)
        out.latestTry = recordOutage(m_evidence, start, newest() + 1);
    if (!m_finished)
        return out;
    const bool isOwnRepair = isIncidentRepaired() && (!progress.solved || m_options.solveCounts);
    out.outcome = !isOwnRepair ? GivenUp : isCauseNamed() ? Solved : Repaired;
    out.duration = m_evidence.now() - progress.currentSince;
    addDebrief(out, m_evidence);
    out.labRepair = summarizeLabRepair(m_exercise);
    if (isOwnRepair)
        out.ownRepair = summarizeOwnRepair(m_evidence, m_readyEvent);
    return out;
}

void Runner::showIncident(GuideView& guide) const
{
    adaptGuideToIncident(guide, m_debrief ? m_debrief : std::make_shared<const IncidentReport>(makeIncidentReport()),
        m_evidence, m_begin);
    if (m_try && m_try->phase() == TryTracker::Phase::Interrupted && !isIncidentRepaired())
        guide.steps.front().retryInstructions =
            formatText(I18n::tr("A change has ended this drill, so it does not count. %1 to test the new state.",
                           "%1 is an instruction"),
                {wordAction({.verb = "play", .arguments = {guide.steps.front().id}}, m_exercise)});
}

} // namespace halab::lab
