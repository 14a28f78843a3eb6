#include "lab/live/design_history.h"

namespace halab::lab {

namespace {

bool isSameChangeOfOtherNode(const DesignAction& first, const DesignAction& second)
{
    const auto *a = std::get_if<LabCommand>(&first), *b = std::get_if<LabCommand>(&second);
    return a && b && a->node != b->node &&
        std::tie(a->fault, a->file, a->path, a->text, a->flags) ==
        std::tie(b->fault, b->file, b->path, b->text, b->flags);
}

} // namespace

void DesignHistory::recordEdit(const DesignAction& action, const ClusterDesign& before, const ClusterDesign& after)
{
    const auto* last = m_done.empty() || !m_undone.empty() ? nullptr : std::get_if<DesignChange>(&m_done.back().change);
    if (last && isSameChangeOfOtherNode(m_done.back().action, action))
        m_done.back().change = DesignChange(after, last->applyTo(before));
    else
        push({.action = action, .change = DesignChange(after, before)});
}

void DesignHistory::recordFault(const LabCommand& command, FaultState before, FaultState after)
{
    if (before != after)
        push({.action = command, .change = FaultChange{.before = std::move(after), .after = std::move(before)}});
}

void DesignHistory::push(Step undoStep)
{
    constexpr std::size_t depthMax = 100;
    m_undone.clear();
    m_done.push_back(std::move(undoStep));
    if (m_done.size() > depthMax)
        m_done.erase(m_done.begin());
}

std::optional<DesignHistory::Step> DesignHistory::move(std::vector<Step>& from, std::vector<Step>& to)
{
    if (from.empty())
        return std::nullopt;
    Step step = std::move(from.back());
    from.pop_back();
    if (const auto* faults = std::get_if<FaultChange>(&step.change))
        to.push_back({.action = step.action, .change = FaultChange{.before = faults->after, .after = faults->before}});
    else
        to.push_back({.action = step.action, .change = std::get<DesignChange>(step.change).reversed()});
    return step;
}

void DesignHistory::fillState(DesignState& state) const
{
    state.undoCount = m_done.size();
    if (!m_done.empty())
        state.nextUndo = m_done.back().action;
    if (!m_undone.empty())
        state.nextRedo = m_undone.back().action;
}

} // namespace halab::lab
