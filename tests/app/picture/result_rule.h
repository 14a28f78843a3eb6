#pragma once

// Compares what the result of a finished step counts and states with the picture that the window holds beside it.

#include "common/node_state/topology_state.h"
#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "lab/predicates/occurrence_predicate.h"
#include "lab/runner/runner.h"

#include <QStringList>

#include <algorithm>

namespace halab::test {

/// Returns the number of notifications that `judge` counts, and that the phone of `held` counts, too.
inline std::pair<int, int> countNotifications(
    const lab::Judge& judge, const lab::Snapshot& held, const app::TopologyState& state, const lab::Evidence& evidence)
{
    int inResult = 0, onPhone = 0;
    for (const auto* event : judge.check().predicate->asOccurrence()->matchingEvents({}, evidence)) {
        const auto card = state.cards.find(event->node);
        if (event->kind != kind::notificationReceived || card == state.cards.end() || !card->second.phone)
            continue;
        inResult += int(event->id > judge.anchor().event);
        onPhone += int(event->at >= std::max(state.stepStart, state.countStart) && event->at <= held.now);
    }
    return {inResult, onPhone};
}

/// Returns the contradictions between the result of the zero-based `step` and the picture `held`. Must be called as
/// soon as the step has passed.
inline QStringList findResultProblems(
    std::size_t step, const lab::Snapshot& held, const app::TopologyState& state, const lab::Runner& runner)
{
    QStringList out;
    const bool continuesCount = lab::continuesPredictedCount(runner.evidence().exercise(), step);
    for (const auto& judge : runner.judgesOf(step)) {
        const auto& check = judge.check();
        const auto id = QString::fromStdString(check.id);
        if (!check.predicate->questions().empty() || !check.round.empty() || check.skipHeadless)
            continue;
        const bool awaitsState =
            check.temporal.kind == lab::Temporal::Kind::Eventually || check.temporal.kind == lab::Temporal::Kind::Once;
        if (awaitsState && !check.predicate->requiredDrill() && judge.anchor().at + judge.elapsed() > held.now)
            out << id + " states what was not yet true in the picture";
        if (check.temporal.kind != lab::Temporal::Kind::Count || continuesCount)
            continue;
        if (const auto [inResult, onPhone] = countNotifications(judge, held, state, runner.evidence());
            inResult != onPhone)
            out << QString("%1 counts %2 notifications, and the phone %3").arg(id).arg(inResult).arg(onPhone);
    }
    return out;
}

} // namespace halab::test
