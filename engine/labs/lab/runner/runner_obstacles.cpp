// The Runner methods that find obstacles: conditions that prevent the student from passing a step.

#include "base/i18n.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"
#include "lab/evidence/common_obstacles.h"
#include "lab/evidence/node_availability.h"
#include "lab/runner/expected_commands.h"
#include "lab/runner/leftovers.h"
#include "lab/runner/runner.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::lab {

/// Returns the nodes that are down although the lab, an invariant or a check needs them.
std::vector<Obstacle> Runner::missedNodes() const
{
    std::vector<std::string> downNodes;
    const auto add = [&](const std::vector<std::string>& names) {
        std::ranges::copy(unavailableNodes(names, m_evidence), std::back_inserter(downNodes));
    };
    if (!m_isSettled && !m_exercise.isCluster()) {
        for (const auto& node : m_exercise.nodes) {
            if (node.start && isNodeUnavailable(m_evidence.state(node.name)))
                downNodes.push_back(node.name);
        }
    }
    for (std::size_t i = 0; i < m_invariants.size(); ++i) {
        if (isLasting(i))
            add(m_invariants[i].check().predicate->nodesRequiredByInvariant());
    }
    if (m_current >= 0) {
        for (const auto& judge : m_steps[static_cast<std::size_t>(m_current)].attempt.judges()) {
            const bool isWaiting = judge.verdict() != ExerciseVerdict::Pass && (judge.isRunning() || judge.isSettled());
            if (isWaiting && judge.check().temporal.kind != Temporal::Kind::Never)
                add(judge.check().predicate->requiredNodes());
        }
    }
    std::vector<Obstacle> out;
    for (const auto& node : downNodes) {
        if (!std::ranges::contains(out, node, &Obstacle::node))
            out.push_back(nodeDownObstacle(node, m_evidence));
    }
    return out;
}

/// Returns true if an exercise step accepts the student's `command`. Checks every step that has been current since the
/// command was performed. Also checks the next step, because a student may act one step ahead.
bool Runner::isWanted(const Event& command) const
{
    const auto current = static_cast<std::size_t>(m_current);
    auto first = current;
    while (first > 0 && m_steps[first].seenSince > command.id)
        --first;
    if (first > 0 && m_steps[first].step->kind.watchesPreviousStep)
        --first; // the step watches a fault of the previous one, so the student may repeat that fault
    for (auto i = first; i <= current + 1 && i < m_steps.size(); ++i) {
        if (isAcceptedByStep(*m_steps[i].step, command, m_evidence))
            return true;
    }
    return restoresEarlierStop(command);
}

/// Returns true while a fault of the student lasts that no step asks for. Returns false in a challenge, which has no
/// path, and in a diagnosis, whose cause a caption could reveal.
bool Runner::isOffPath() const
{
    if (m_current < 0 || m_moves || step()->kind.hidesCause)
        return false;
    // Peers learn of a stop before it is complete, and only a complete one is a leftover fault.
    if (const auto& stops = m_evidence.events().of(kind::nodeStopping); !stops.empty()) {
        auto stop = stops.back();
        stop.kind = kind::nodeStopped;
        if (m_evidence.state(stop.node) == NodeState::Stopping && field::isByStudent(stop) && !isWanted(stop))
            return true;
    }
    return !findLeftoverFaults(m_evidence, [this](const Event& command) { return isWanted(command); }).empty();
}

/// Returns true if `command` stops a node that an earlier step has stopped, and that no step has started since.
bool Runner::restoresEarlierStop(const Event& command) const
{
    if (command.kind != kind::nodeStopped && command.kind != kind::nodeKilled)
        return false;
    auto start = command;
    start.kind = kind::nodeStarted;
    for (auto i = static_cast<std::size_t>(m_current) + 1; i-- > 0;) {
        if (isAcceptedByStep(*m_steps[i].step, start, m_evidence))
            return false;
        if (isAcceptedByStep(*m_steps[i].step, command, m_evidence))
            return true;
    }
    return false;
}

std::vector<Obstacle> Runner::obstacles() const
{
    if (m_current < 0)
        return missedNodes();
    auto out = findUnappliedChanges(m_evidence);
    const auto add = [&](std::vector<Obstacle> more) { // retains only the first obstacle of each node
        for (auto& obstacle : more) {
            if (!obstacle.otherNode.empty() || obstacle.node.empty() ||
                !std::ranges::contains(out, obstacle.node, &Obstacle::node))
                out.push_back(std::move(obstacle));
        }
    };
    if (m_moves) // a challenge prescribes only its goal
        return out;
    add(missedNodes());
    add(findLeftoverFaults(m_evidence, [this](const Event& command) { return isWanted(command); }));
    std::ranges::move(findUnintendedSilences(m_evidence), std::back_inserter(out));
    const auto& progress = m_steps[static_cast<std::size_t>(m_current)];
    const auto& stopped = progress.attempt.anchorNode();
    if (progress.attempt.wasStopUndoneSince(progress.seenSince) && !isNodeUnavailable(m_evidence.state(stopped))) {
        const auto text =
            I18n::tr("%1 is running again, so that does not count. Repeat your action, and leave it off.");
        out.push_back({.text = formatText(text, {stopped}), .node = stopped, .repairAction = {}});
    }
    return out;
}

} // namespace halab::lab
