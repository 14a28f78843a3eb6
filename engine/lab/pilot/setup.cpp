#include "lab/pilot/setup.h"

#include "cluster/nodes/faults.h"

#include <algorithm>

namespace halab::lab {

Status Setup::layOut()
{
    const auto rest = std::ranges::find_if_not(m_actions, changesConfiguration, &Action::command);
    for (auto action = m_actions.begin(); action != rest; ++action)
        HALAB_TRY(m_solver.perform(*action));
    m_actions.erase(m_actions.begin(), rest);
    return {};
}

bool Setup::isDone()
{
    if (!m_hasBegun && !m_actions.empty())
        m_solver.begin(m_actions);
    m_hasBegun = true;
    m_isBusy = m_solver.isBusy();
    return !m_isBusy && m_solver.error().empty();
}

} // namespace halab::lab
