#include "lab/pilot/exercise_setup.h"

#include "cluster/nodes/faults.h"

#include <algorithm>

namespace halab::lab {

Status ExerciseSetup::applyInitialConfiguration()
{
    const auto rest = std::ranges::find_if_not(m_actions, changesConfiguration, &Action::command);
    for (auto action = m_actions.begin(); action != rest; ++action)
        HALAB_TRY(m_solver.perform(*action));
    m_actions.erase(m_actions.begin(), rest);
    return {};
}

bool ExerciseSetup::pollDone()
{
    if (!m_hasStarted && !m_actions.empty())
        m_solver.begin(m_actions);
    m_hasStarted = true;
    m_isBusy = m_solver.isBusy();
    return !m_isBusy && m_solver.error().empty();
}

} // namespace halab::lab
