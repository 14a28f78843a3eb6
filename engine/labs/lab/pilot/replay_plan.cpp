#include "lab/pilot/replay_plan.h"

#include "cluster/nodes/faults.h"
#include "lab/journal/edit_log.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace halab::lab {

namespace {

Action makeReplayAction(Action::Kind kind, const LabCommand& command)
{
    Action out;
    out.kind = kind;
    out.command = command;
    return out;
}

bool isLoadAction(const Action& action)
{
    return action.when.empty() && configurationLoadedBy(action.command) != FaultDefinition::Loads::Nothing;
}

bool editsNode(const std::vector<Action>& actions, const std::string& node)
{
    return std::ranges::any_of(
        actions, [&](const Action& action) { return isEditAction(action) && action.command.node == node; });
}

/// Plans a step as release 1.5 did. Its links and recordings hold only the edits, and replay only with these actions.
std::vector<Action> planStepWithoutLoads(std::vector<Action> solution, const std::vector<LabCommand>& edits)
{
    const auto firstEdit = std::ranges::find_if(solution, isEditAction);
    const auto position = firstEdit == solution.end() ? 0 : firstEdit - solution.begin();
    std::erase_if(solution, isEditAction);
    std::vector<Action> own;
    std::map<std::string, LabCommand> strongestEdits; // by node; flags need a restart
    for (const auto& edit : edits) {
        if (!changesConfiguration(edit))
            continue; // a link can list any command here
        own.push_back(makeReplayAction(Action::Kind::Fault, edit));
        if (!strongestEdits.contains(edit.node) || !edit.flags.empty())
            strongestEdits[edit.node] = edit;
    }
    for (const auto& entry : strongestEdits) {
        const auto& edit = entry.second;
        const auto loads = [&](const Action& action) {
            return action.when.empty() && journal::loadsEdit(action.command, edit);
        };
        if (std::none_of(solution.begin() + position, solution.end(), loads))
            own.push_back(makeReplayAction(Action::Kind::Fault, makeLoadCommand(edit.node, !edit.flags.empty())));
    }
    solution.insert(solution.begin() + position, own.begin(), own.end());
    return solution;
}

/// Plans one step after the other, and carries the edits that no node has loaded from step to step.
class ReplayPlanner {
public:
    /// Plans a step that the student did.
    std::vector<Action> planOwnStep(std::vector<Action> solution, const std::vector<LabCommand>& commands)
    {
        std::vector<Action> own;
        std::map<std::string, FaultDefinition::Loads> loadsByNode; // the most that each node has loaded
        for (const auto& command : commands) {
            const auto loads = configurationLoadedBy(command);
            if (changesConfiguration(command))
                m_drafts.push_back(command);
            if (loads == FaultDefinition::Loads::Nothing)
                continue;
            writeDrafts(own, [&](const LabCommand& edit) { return journal::loadsEdit(command, edit); });
            own.push_back(makeReplayAction(
                Action::Kind::Load, makeLoadCommand(command.node, loads == FaultDefinition::Loads::FilesAndFlags)));
            loadsByNode[command.node] = std::max(loadsByNode[command.node], loads);
            m_nodesWithDraft.erase(command.node);
        }
        // The step has passed without a load of such a node, so its checks may read the draft itself.
        writeDrafts(own, [&](const LabCommand& edit) {
            if (loadsByNode.contains(edit.node) || !editsNode(solution, edit.node))
                return false;
            m_nodesWithDraft.insert(edit.node);
            return true;
        });
        const auto isReplaced = [&](const Action& action) {
            return isEditAction(action) || (isLoadAction(action) && loadsByNode.contains(action.command.node));
        };
        const auto first = std::ranges::find_if(solution, isReplaced);
        const auto position = first == solution.end() ? 0 : first - solution.begin();
        std::vector<Action> out;
        for (auto action = solution.begin(); action != solution.end(); ++action) {
            if (action - solution.begin() == position)
                out.append_range(own);
            if (!isEditAction(*action) && !dropsLoad(*action, solution, loadsByNode))
                out.push_back(*action);
        }
        return solution.empty() ? own : out;
    }

    /// Plans a step that the lab solved, or that the student skipped.
    std::vector<Action> planSolvedStep(const std::vector<Action>& solution, bool isSkipped)
    {
        std::vector<Action> out;
        const auto isEdited = [&](const LabCommand& edit) { return editsNode(solution, edit.node); };
        if (isSkipped) // the solution replaces the student's attempt
            std::erase_if(m_drafts, isEdited);
        else // "Solve it" has edited and loaded the files as the student had left them
            writeDrafts(out, [&](const LabCommand& edit) {
                const auto loads = [&](const Action& action) { return journal::loadsEdit(action.command, edit); };
                return isEdited(edit) || std::ranges::any_of(solution, loads);
            });
        out.append_range(solution);
        return out;
    }

    /// Appends the drafts that `isDue` selects to `out`, in their order.
    template <class Predicate> void writeDrafts(std::vector<Action>& out, const Predicate& isDue)
    {
        std::vector<LabCommand> kept;
        for (const auto& edit : m_drafts) {
            if (isDue(edit))
                out.push_back(makeReplayAction(Action::Kind::Fault, edit));
            else
                kept.push_back(edit);
        }
        m_drafts = std::move(kept);
    }

private:
    /// Returns true if `action` is a load that would read a draft, or that one of `ownLoads` replaces. Each of those
    /// replaces only one. A start always stays, because later steps need the node.
    bool dropsLoad(const Action& action, const std::vector<Action>& solution,
        std::map<std::string, FaultDefinition::Loads>& ownLoads) const
    {
        if (!isLoadAction(action) || faultNamed(action.command.fault)->startsStoppedNode())
            return false;
        const auto& node = action.command.node;
        const auto loads = configurationLoadedBy(action.command);
        if (m_nodesWithDraft.contains(node))
            return loads == FaultDefinition::Loads::Files || editsNode(solution, node);
        const auto own = ownLoads.find(node);
        if (own == ownLoads.end() || own->second < loads)
            return false;
        ownLoads.erase(own);
        return true;
    }

    std::vector<LabCommand> m_drafts; ///< The edits that are not written yet.
    std::set<std::string> m_nodesWithDraft; ///< The nodes with an edit that is written, but not loaded.
};

} // namespace

bool isEditAction(const Action& action)
{
    return action.kind == Action::Kind::Fault && changesConfiguration(action.command);
}

bool replaysOwnEdits(std::span<const SavedStep> steps)
{
    // A student who has made a repair ahead of its step has no edits in that step.
    const auto hasEdits = [](const SavedStep& saved) { return !saved.edits.empty(); };
    return !steps.back().solved && !steps.back().skipped && std::ranges::any_of(steps, hasEdits);
}

std::vector<std::vector<Action>> planReplay(
    const Exercise& exercise, std::span<const SavedStep> steps, bool editsIncludeLoads)
{
    std::vector<std::vector<Action>> out;
    ReplayPlanner planner;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const auto& solution = exercise.steps[i].solve;
        if (!replaysOwnEdits(steps.first(i + 1)))
            out.push_back(planner.planSolvedStep(solution, steps[i].skipped));
        else if (editsIncludeLoads)
            out.push_back(planner.planOwnStep(solution, steps[i].edits));
        else
            out.push_back(planStepWithoutLoads(solution, steps[i].edits));
    }
    if (!out.empty())
        planner.writeDrafts(out.back(), [](const LabCommand& /*edit*/) { return true; });
    return out;
}

} // namespace halab::lab
